"""Pure decisions: whether a pass may run, and which deleted files have expired."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from typing import Any

FRESH_SECONDS = 10.0
MAX_DELETED_SHARE = 0.25
ALERT_FILES = 10
"""LangflowSiteFilesHeld fires from this many held files on."""


def refusal(status: Mapping[str, Any], now: float, *, leader_only: bool) -> str:
    """Return why the site guard's status forbids a change to this site's files, or an empty string."""
    if abs(now - status.get("at", 0)) > FRESH_SECONDS:
        return "the site guard has no current status"
    if status["mode"] != "following" or status["writer"] != status["peer"]:
        return f"this site does not follow the other one (mode {status['mode']}, writer {status['writer']})"
    if leader_only and status["database_role"] != "standby_leader":
        return "this node is not the standby leader"
    return ""


def looks_emptied(present: int, lacking: int, held_before: int) -> bool:
    """Tell whether the source lacks so many files that it may have lost them.

    New uploads lower the share, so a hold that was reported lasts until most of the files are back.
    """
    still_lacking = held_before >= ALERT_FILES and 2 * lacking > held_before
    return not present or still_lacking or lacking > MAX_DELETED_SHARE * (present + lacking)


def expired(names: Iterable[str], today: date, days: int) -> list[str]:
    """Return the names that are dates more than `days` ago."""
    oldest = (today - timedelta(days)).isoformat()
    return [name for name in names if re.fullmatch(r"\d{4}-\d\d-\d\d", name) and name < oldest]
