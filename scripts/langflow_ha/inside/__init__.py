"""The kit's code inside LangFlow's processes, and the run state that they share. See docs/patches.md.

It imports nothing else of the kit. `archive.py` packs it, and `sitecustomize.py` loads that archive.

A package imports only those before it: core, config, logs, state, database, web, components, storage, queue, documents,
sharing, supervisor, patches.
"""
