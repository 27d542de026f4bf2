"""Flame graphs of a running LangFlow."""
