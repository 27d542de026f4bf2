"""Format the results as a terminal table or Markdown, and save them as JSON lines. Pure except for `keep`."""

from __future__ import annotations

import json
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from rich.table import Table

from langflow_ha.drills.alerts.model import Result
from langflow_ha.drills.model import Outcome

LEVELS = ("seconds", "minutes", "hours")
FILE = "alerts.jsonl"


def in_order(results: Sequence[Result]) -> list[Result]:
    """Sort by level, then by time to notification; alerts without a notification come last in their level."""

    def key(result: Result) -> tuple[int, bool, float, str]:
        notified_s = result.told_s
        return LEVELS.index(result.level), notified_s is None, notified_s or 0.0, result.alert

    return sorted(results, key=key)


def _time(seconds: float | None) -> str:
    """Format a duration, as in "8 s" or "12 min 5 s"."""
    if seconds is None:
        return "-"
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes} min {rest} s" if minutes else f"{rest} s"


def cells(result: Result) -> tuple[str, str, str, str, str]:
    """Return the alert, the cause, the time to the firing notification, its limit and the time to the resolved notification."""
    cause = f"{result.cause} (synthetic metric)" if result.made_up else result.cause
    if result.outcome is Outcome.SKIPPED:
        return result.alert, cause, f"not injected: {result.reason}", "-", "-"
    notified = _time(result.told_s) if result.told_s is not None else "never"
    ended = "not waited for" if result.end_limit_s is None else _time(result.ended_s)
    if result.outcome is Outcome.FAILED:
        notified = f"{notified}; FAILED: {result.reason}"
    return result.alert, cause, notified, _time(result.limit_s), ended


HEAD = ("alert", "cause", "notified after", "deadline", "resolved after")


def table(results: Sequence[Result]) -> Table:
    """Return the table for the terminal."""
    result_table = Table(pad_edge=False)
    for name in HEAD:
        result_table.add_column(name, overflow="fold")
    colours = {Outcome.PASSED: "green", Outcome.FAILED: "bold red", Outcome.SKIPPED: "yellow"}
    for result in in_order(results):
        result_table.add_row(*cells(result), style=colours[result.outcome])
    return result_table


def markdown(results: Sequence[Result]) -> str:
    """Return the table as Markdown."""
    rows = [HEAD, ("---",) * len(HEAD), *(cells(result) for result in in_order(results))]
    return "".join(f"| {' | '.join(row)} |\n" for row in rows).replace("| --- ", "|---")


def summary(results: Sequence[Result]) -> str:
    """Return one line with the number of alerts per outcome."""
    counts = Counter(result.outcome for result in results)
    return (
        f"{counts[Outcome.PASSED]} alerts delivered in time, {counts[Outcome.FAILED]} failed, "
        f"{counts[Outcome.SKIPPED]} not injected"
    )


def keep(directory: Path, site: str, result: Result) -> None:
    """Add a result to `<directory>/alerts.jsonl`; raises OSError."""
    directory.mkdir(parents=True, exist_ok=True)
    with (directory / FILE).open("a", encoding="utf-8") as stream:
        stream.write(json.dumps({"at": time.time(), "site": site, **asdict(result)}) + "\n")
