"""The changes to LangFlow for which it has no settings. Each module is one change, declared as PATCHES.

The controller imports these modules too, so at their top level they import only the standard library.
"""
