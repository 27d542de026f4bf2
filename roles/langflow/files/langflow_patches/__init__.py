"""The kit's changes inside LangFlow's process, for which LangFlow has no settings. See docs/patches.md.

Each module of this directory is one change, declared as PATCHES. The controller imports these modules too, so at their
top level they import only the standard library. Subpackages hold the code that patches use, and are not searched.
"""
