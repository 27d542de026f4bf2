"""The programs of the role drain."""
