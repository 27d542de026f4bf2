"""From what was heard to what became of an alert. Pure, but for the rules, which are read from the kit's own files."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

import yaml

from langflow_ha import ROOT
from langflow_ha.drill.alerts.alertmanager import seconds
from langflow_ha.drill.alerts.model import Cause, Expected, Heard, Pace, Result, Rule
from langflow_ha.drill.model import Outcome

RULES = ROOT / "roles/prometheus/files/rules"
MARGIN_S = 20.0
"""For the evaluation that comes next (15 s), and the way of a message."""


def rules() -> dict[str, Rule]:
    """Return the kit's alerts by name; of several with one name the first, which is the one that is expected."""
    found: dict[str, Rule] = {}
    for file in sorted(RULES.glob("*.yml")):
        for group in yaml.safe_load(file.read_text("utf-8"))["groups"]:
            for rule in group["rules"]:
                if "alert" in rule:
                    lasts = seconds(rule["for"]) if "for" in rule else 0.0
                    found.setdefault(rule["alert"], Rule(rule["labels"]["level"], lasts))
    return found


def limit_s(expected: Expected, rule: Rule, pace: Pace) -> float:
    """Return how long after its cause an alert may be told of at most."""
    return expected.seen_s + rule.lasts_s + pace.wait_s + MARGIN_S


def end_limit_s(expected: Expected, pace: Pace) -> float | None:
    """Return how long after the undo its end may be told of at most; None: it never ends."""
    if expected.ends_s is None:
        return None
    return expected.ends_s + pace.again_s + MARGIN_S


def _about(heard: Heard, name: str, nodes: Collection[str]) -> bool:
    """Whether this is the alert of that name, and of one of these nodes where it is of any."""
    place = heard.labels.get("node")
    return heard.labels.get("alertname") == name and (not nodes or not place or place in nodes)


def told(heard: Sequence[Heard], name: str, nodes: Collection[str], since: float) -> Heard | None:
    """Return the first message after `since` that an alert fires."""
    return next((h for h in heard if h.at >= since and h.firing and _about(h, name, nodes)), None)


def over(heard: Sequence[Heard], name: str, nodes: Collection[str], since: float) -> float | None:
    """Return when the first end was told after `since`.

    Not that of the alert that was told first: on a site whose own backups are too old as well that is one of theirs.
    """
    ends = (h.at for h in heard if h.at >= since and not h.firing and _about(h, name, nodes))
    return next(ends, None)


def fires(heard: Sequence[Heard], name: str, nodes: Collection[str]) -> bool:
    """Whether the last word about any such alert is that it fires."""
    last = {tuple(sorted(h.labels.items())): h.firing for h in heard if _about(h, name, nodes)}
    return any(last.values())


def judged(result: Result) -> Result:
    """Return the result with its outcome: told within its time, and its end too where that was waited for.

    One that is told sooner than its rule allows was on its way before the cause, and proves nothing about it.
    """
    if result.told_s is not None and result.told_s < result.soonest_s:
        reason = f"something else set it off: told after {result.told_s:.0f} s"
        return replace(result, outcome=Outcome.SKIPPED, reason=reason)
    if result.told_s is None:
        reason = f"not told within {result.limit_s:.0f} s"
    elif result.told_s > result.limit_s:
        reason = f"told too late: at most {result.limit_s:.0f} s"
    elif result.end_limit_s is not None and (
        result.ended_s is None or result.ended_s > result.end_limit_s
    ):
        reason = f"its end was not told within {result.end_limit_s:.0f} s"
    else:
        return replace(result, outcome=Outcome.PASSED)
    return replace(result, outcome=Outcome.FAILED, reason=reason)


def left_out(cause: Cause, alert: str, rule: Rule, reason: str) -> Result:
    """Return the result of an alert whose cause was not brought about."""
    return Result(alert, cause.title, rule.level, Outcome.SKIPPED, reason, made_up=cause.made_up)
