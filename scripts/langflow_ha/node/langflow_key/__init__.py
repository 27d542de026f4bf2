"""Change LangFlow's secret key."""
