"""The programs of the role verify."""
