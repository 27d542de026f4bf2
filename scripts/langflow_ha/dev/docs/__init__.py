"""MkDocs extensions that build the manual from docs/."""
