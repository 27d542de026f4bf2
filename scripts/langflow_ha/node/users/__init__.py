"""The programs that read and change LangFlow's accounts."""
