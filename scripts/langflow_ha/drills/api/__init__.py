"""Requests to LangFlow, which the load and the counted runs share."""
