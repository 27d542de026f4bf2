"""The one reader of users' documents. See docs/documents.md.

`reader` gives each document a turn, looks into the `cache`, and starts a `child` process, which calls `formats`.
`flows` and `knowledge` put it in the place of LangFlow's readers.
"""
