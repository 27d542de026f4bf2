"""Adopt an existing LangFlow. These programs run with LangFlow's interpreter."""
