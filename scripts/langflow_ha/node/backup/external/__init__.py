"""Backups of a site whose PostgreSQL is external. They run on the LangFlow nodes."""
