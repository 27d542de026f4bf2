"""`langflow-ha init`: create the directory of a site."""
