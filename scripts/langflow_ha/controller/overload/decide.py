"""Pure functions that decide whether an Alertmanager notification starts a run.

After a 5xx response, Alertmanager retries and counts a failure, which fires `LangflowAlertsUndelivered`. After a failed run, the receiver therefore
responds with 500 until the cooldown ends.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from langflow_ha.controller.overload.config import Config


class Outcome(StrEnum):
    """The status of a run."""

    RUNNING = "running"
    DONE = "done"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class Run:
    """The last run: its start time (seconds since the epoch), spare and outcome."""

    began: float
    spare: str
    outcome: Outcome


@dataclass(frozen=True, slots=True)
class Verdict:
    """The HTTP response, and the spare to add now (empty for none) with its pool."""

    status: int
    why: str
    spare: str = ""
    pool: str = ""


def judge(
    config: Config, last: Run | None, used: Sequence[str], message: object, now: float
) -> Verdict:
    """Return the verdict on a notification, given the `used` spares that are already in the inventory's groups."""
    if not isinstance(message, dict) or not isinstance(message.get("alerts"), list):
        return Verdict(400, "this is not an Alertmanager notification")
    firing = sorted({name for alert in message["alerts"] if (name := _firing(alert))})
    if not firing:
        return Verdict(200, "no overload alert is firing")
    pool = _full_pool(config.pools, message["alerts"])
    if config.pools and not pool:
        return Verdict(200, "no firing alert names a pool of this site")
    if last and last.outcome is Outcome.RUNNING:
        return Verdict(200, f"{last.spare} is being added")
    if last and now - last.began < config.cooldown_minutes * 60:
        if last.outcome is Outcome.FAILED:
            return Verdict(500, f"adding {last.spare} failed; retrying after the cooldown")
        return Verdict(200, f"{last.spare} was added less than {config.cooldown_minutes} min ago")
    spare = _next(config, last, used)
    if not spare:
        return Verdict(200, "no spare is left")
    return Verdict(202, f"{', '.join(firing)}: adding {spare}", spare, pool)


def _full_pool(pools: Sequence[str], alerts: Sequence[Any]) -> str:
    """Return the first of `pools` that a firing alert is about, or ""."""
    background = "worker" if "worker" in pools else "runner"
    full = [
        background if name == "LangflowQueueGrowing" else alert["labels"].get("pool")
        for alert in alerts
        if (name := _firing(alert))
    ]
    return next((pool for pool in pools if pool in full), "")


def _firing(alert: object) -> str:
    if not isinstance(alert, Mapping) or alert.get("status") != "firing":
        return ""
    labels = alert.get("labels")
    if not isinstance(labels, Mapping) or labels.get("scale") != "out":
        return ""
    return str(labels.get("alertname", "an alert without a name"))


def _next(config: Config, last: Run | None, used: Sequence[str]) -> str:
    spares = config.spares
    if last and last.outcome is Outcome.FAILED and last.spare in spares:
        if last.spare in used:
            # Finish the partly added spare before starting another.
            return last.spare
        # Preflight rejected this spare. It may be dead, so try all others first.
        after = spares.index(last.spare) + 1
        spares = spares[after:] + spares[:after]
    return next((name for name in spares if name not in used), "")
