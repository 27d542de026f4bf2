"""Evaluate each alert from the received notifications. Pure, except for reading the kit's rule files."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace

import yaml

from langflow_ha import ROOT
from langflow_ha.drills.alerts.alertmanager import seconds
from langflow_ha.drills.alerts.model import (
    Cause,
    Expected,
    Notification,
    Pace,
    Result,
    Rule,
)
from langflow_ha.drills.model import Outcome

RULES = ROOT / "roles/prometheus/files/rules"
NOT_DRILLED = ("sites", "pools", "tenants")
"""Rule files of optional features, for whose alerts the drill has no faults."""
MARGIN_S = 20.0
"""Allows for the next rule evaluation (15 s) and the delivery of the notification."""


def rules() -> dict[str, Rule]:
    """Return the kit's alert rules by name; if several share a name, the drill expects the first."""
    found: dict[str, Rule] = {}
    for file in sorted(file for file in RULES.glob("*.yml") if file.stem not in NOT_DRILLED):
        for group in yaml.safe_load(file.read_text("utf-8"))["groups"]:
            for rule in group["rules"]:
                if "alert" in rule:
                    for_s = seconds(rule["for"]) if "for" in rule else 0.0
                    found.setdefault(rule["alert"], Rule(rule["labels"]["level"], for_s))
    return found


def limit_s(expected: Expected, rule: Rule, pace: Pace) -> float:
    """Return the longest allowed time from the cause to the firing notification."""
    return expected.seen_s + rule.lasts_s + pace.wait_s + MARGIN_S


def end_limit_s(expected: Expected, pace: Pace) -> float | None:
    """Return the longest allowed time from the undo to the resolved notification; None if the alert never resolves."""
    if expected.ends_s is None:
        return None
    return expected.ends_s + pace.again_s + MARGIN_S


def _matches(notification: Notification, name: str, nodes: Collection[str]) -> bool:
    """Tell whether the alert has this name and, if it has a node label, concerns one of `nodes`."""
    place = notification.labels.get("node")
    return notification.labels.get("alertname") == name and (
        not nodes or not place or place in nodes
    )


def first_firing(
    notifications: Sequence[Notification], name: str, nodes: Collection[str], since: float
) -> Notification | None:
    """Return the first firing notification after `since`."""
    return next(
        (h for h in notifications if h.at >= since and h.firing and _matches(h, name, nodes)), None
    )


def over(
    notifications: Sequence[Notification], name: str, nodes: Collection[str], since: float
) -> float | None:
    """Return the time of the first resolved notification after `since`.

    It need not match the first firing notification, which can be for a real alert of the same name, such as for the site's own outdated
    backups.
    """
    ends = (
        h.at for h in notifications if h.at >= since and not h.firing and _matches(h, name, nodes)
    )
    return next(ends, None)


def fires(notifications: Sequence[Notification], name: str, nodes: Collection[str]) -> bool:
    """Tell whether any matching alert is firing according to its latest notification."""
    last = {
        tuple(sorted(h.labels.items())): h.firing for h in notifications if _matches(h, name, nodes)
    }
    return any(last.values())


def judged(result: Result) -> Result:
    """Set the outcome: passed if the firing notification and any expected resolved notification arrived in time.

    An alert that fires sooner than its rule allows was pending before the cause. It proves nothing and is skipped.
    """
    if result.told_s is not None and result.told_s < result.soonest_s:
        reason = f"another cause triggered it: notified after {result.told_s:.0f} s"
        return replace(result, outcome=Outcome.SKIPPED, reason=reason)
    if result.told_s is None:
        reason = f"no notification within {result.limit_s:.0f} s"
    elif result.told_s > result.limit_s:
        reason = f"notified too late: at most {result.limit_s:.0f} s"
    elif result.end_limit_s is not None and (
        result.ended_s is None or result.ended_s > result.end_limit_s
    ):
        reason = f"no resolution notice within {result.end_limit_s:.0f} s"
    else:
        return replace(result, outcome=Outcome.PASSED)
    return replace(result, outcome=Outcome.FAILED, reason=reason)


def left_out(cause: Cause, alert: str, rule: Rule, reason: str) -> Result:
    """Return the result of an alert whose cause was not injected."""
    return Result(alert, cause.title, rule.level, Outcome.SKIPPED, reason, made_up=cause.made_up)
