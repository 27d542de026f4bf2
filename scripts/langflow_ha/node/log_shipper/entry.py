"""Pure functions that convert a journal entry to a log store record."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

FIELDS = ("MESSAGE", "PRIORITY", "SYSLOG_IDENTIFIER", "_SYSTEMD_UNIT", "_PID", "UNIT")
"""The fields requested from journalctl. The process's command line is omitted, because it may contain secrets."""

LEVELS = ("emerg", "alert", "critical", "error", "warning", "notice", "info", "debug")
"""By syslog's priority, 0 to 7."""

_TRACE = re.compile(r'trace_id"?\s*[:=]\s*"?([0-9a-f]{32})\b')
_FLOW = re.compile(
    r'flow_id"?\s*[:=]\s*"?([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\b'
    r"|/api/v1/(?:run(?:/advanced|/session)?|webhook|build)/([\w-]{1,128})\b"
)
"""Matches the JSON logs of LangFlow and the kit, and the request path in HAProxy's log."""
_LEVEL = re.compile(r'"level":\s*"(\w{1,16})"')


@dataclass(frozen=True, slots=True)
class Entry:
    """A record and its journal cursor."""

    cursor: str
    at: float
    """Seconds since the epoch."""
    line: bytes
    """JSON, with the newline."""
    masked: bool


def entry(raw: bytes, node: str, mask: Callable[[str], str], longest: int) -> Entry:
    """Convert a line of `journalctl --output=json` to a record, or raise `ValueError` if it is invalid."""
    fields: dict[str, Any] = json.loads(raw)
    if not isinstance(fields, dict):
        raise ValueError("the entry is not a JSON object")
    cursor, micros = fields.get("__CURSOR"), fields.get("__REALTIME_TIMESTAMP")
    if not isinstance(cursor, str) or not isinstance(micros, str) or not micros.isdigit():
        raise ValueError("the entry has no cursor or time")
    text = _text(fields.get("MESSAGE"))
    shown = mask(text)
    line = json.dumps(_record(fields, node, text, _cut(shown, longest), micros))
    return Entry(cursor, int(micros) / 1e6, line.encode() + b"\n", shown != text)


def _record(
    fields: Mapping[str, Any], node: str, text: str, shown: str, micros: str
) -> dict[str, str]:
    priority = _text(fields.get("PRIORITY"))
    trace, flow = _TRACE.search(text), _FLOW.search(text)
    # Trust the UNIT field only in systemd's own messages, because any process can set it.
    subject_unit = fields.get("UNIT") if fields.get("_PID") == "1" else None
    found = {
        "_time": f"{micros}000",
        "_msg": shown or " ",
        "node": node,
        "unit": _text(subject_unit or fields.get("_SYSTEMD_UNIT")),
        "identifier": _text(fields.get("SYSLOG_IDENTIFIER")),
        "pid": _text(fields.get("_PID")),
        "priority": priority,
        "level": _level(priority, text),
        "trace_id": trace[1] if trace else "",
        "flow": (flow[1] or flow[2]) if flow else "",
    }
    return {name: value for name, value in found.items() if value}


def _level(priority: str, text: str) -> str:
    """Return the log level, preferring the one in a JSON message because the priority is the same for all of a daemon's output."""
    if text.startswith("{") and (own := _LEVEL.search(text)):
        return own[1].lower()
    return LEVELS[int(priority)] if len(priority) == 1 and priority in "01234567" else ""


def _text(value: Any) -> str:
    """Decode a journal field: a string, a list of bytes if it is not UTF-8, or a list of values if it is repeated."""
    if value is None:
        return ""
    if isinstance(value, str):
        return value
    if isinstance(value, list) and all(isinstance(item, int) for item in value):
        return bytes(item & 255 for item in value).decode("utf-8", "replace")
    if isinstance(value, list):
        return "\n".join(_text(item) for item in value)
    return str(value)


def _cut(text: str, longest: int) -> str:
    """Truncate text that is too long, and append a note saying so."""
    encoded = text.encode("utf-8", "replace")
    if len(encoded) <= longest:
        return text
    return f"{encoded[:longest].decode('utf-8', 'ignore')} [{len(encoded) - longest} bytes cut]"
