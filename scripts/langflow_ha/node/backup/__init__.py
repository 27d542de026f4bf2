"""Create, check and restore backups on a database node, using only the standard library."""
