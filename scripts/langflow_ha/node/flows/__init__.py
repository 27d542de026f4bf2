"""Flows as code, run on a LangFlow node: synchronise a directory of flow JSON with a running LangFlow."""
