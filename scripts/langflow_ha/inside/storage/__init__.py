"""Shared storage for the components that use the local disk. The patch `shared_files` installs it."""
