"""Copies LangFlow's files from the writing site to the standby site."""
