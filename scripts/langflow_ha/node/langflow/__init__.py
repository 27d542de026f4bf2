"""Install LangFlow, and check it around each start."""
