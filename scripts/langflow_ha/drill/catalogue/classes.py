"""The usual choices of client requests that run during a drill."""

from __future__ import annotations

FREQUENT = ("ui", "api", "write", "upload", "run")
"""Sent at least once a second. A measured gap includes the interval, so only these can have a gap budget."""
ALL = (*FREQUENT, "editor", "model")
WIDE = (*ALL, "update", "stream", "background", "webhook")
DATABASE = ("sql",)
"""Where there is no LangFlow, whatever a drill says."""
QUEUE = ("ui", "api", "write", "build", "background")
