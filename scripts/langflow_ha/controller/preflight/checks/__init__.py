"""Inventory checks, one module per subject. Each check is a pure function from a site to problems."""
