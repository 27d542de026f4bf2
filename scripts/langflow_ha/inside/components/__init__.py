"""Code that runs as a part of LangFlow's components."""
