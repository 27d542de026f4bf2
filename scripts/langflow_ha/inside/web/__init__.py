"""What happens to an HTTP request before LangFlow's routes get it."""
