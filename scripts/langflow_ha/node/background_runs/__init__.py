"""The authority for lost runs: fails or repeats the jobs whose LangFlow process is gone.

It also tells the local LangFlow when to take no work and when to give up its runs (`orders.py`).
"""
