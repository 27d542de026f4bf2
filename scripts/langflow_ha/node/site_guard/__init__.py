"""The site guard: it lets only one of two sites write. See docs/sites.md."""
