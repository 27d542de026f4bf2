"""Per-flow metrics, because LangFlow 1.13 exports only process and queue metrics.

They come from the tables `trace` (one row per finished run) and `job` (background runs). The API has the same data, but only per user and flow, and
each call costs LangFlow 0.1 s of its single CPU.
"""
