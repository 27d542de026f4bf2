"""Common sets of request classes for drills."""

from __future__ import annotations

FREQUENT = ("ui", "api", "write", "upload", "run")
"""Sent at least once a second. A measured gap includes the interval, so only these can have a gap budget."""
ALL = (*FREQUENT, "editor", "model")
WIDE = (*ALL, "update", "stream", "background", "webhook")
DATABASE = ("sql",)
"""Replaces a drill's classes on a site without LangFlow."""
QUEUE = ("ui", "api", "write", "build", "background")
