"""Controller commands that query the nodes about backups."""
