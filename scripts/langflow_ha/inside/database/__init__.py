"""Connections to PostgreSQL: the kit's own, and the gate for LangFlow's."""
