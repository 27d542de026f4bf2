"""The programs of the role update_packages."""
