"""Let colleagues work on one project. See docs/sharing.md.

- `levels` decides what a share allows, and `graphs` what a flow uses and whether a save changes it. Both are pure.
- `policy` is the authorization service that LangFlow asks, and `directory` turns a login's groups into teams.
- `reach` lets a request see beyond its user's own rows, but only once it has named something that is shared.
- `guests` keeps a user's variables and files from a graph that others have written, and `edits` records who has.
"""
