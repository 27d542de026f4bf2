"""Compute RTO and RPO from a site drill's observations, and evaluate them. Pure."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from langflow_ha.drills import judge as single_site
from langflow_ha.drills import measure
from langflow_ha.drills.catalogue.two_sites import RPO_S
from langflow_ha.drills.judge import Evidence
from langflow_ha.drills.model import Acknowledged, Check, Record, Rpo

KINDS = {"rows": "flow", "files": "file"}
"""Data type of an RPO -> `Acknowledged.kind`."""


@dataclass(slots=True)
class Course:
    """What happened during a site drill; times are seconds since the epoch."""

    fault_at: float
    undo_at: float = 0.0
    confirmed_at: float = 0.0
    """When the lost site was off and the failover was confirmed; 0 for planned work."""
    answered_at: float = 0.0
    """When the starter flow answered at the new site; 0 if none ran."""
    execution_error: str = ""
    checks: list[Check] = field(default_factory=list)


def rto(e: Evidence, course: Course) -> float | None:
    """Return the downtime of planned work, or the time from a failover's confirmation until rows and the starter flow work."""
    since = course.confirmed_at
    ends = [r.end for r in e.requests if r.cls == "write" and r.ok and r.start >= since]
    if course.execution_error or max(ends, default=0.0) <= e.fault_at:
        return None
    if since:
        return max(min(ends), course.answered_at) - since
    return measure.longest_gap(e.requests, "write", e.fault_at, e.load_end)


def rpo(e: Evidence, kind: str, off_at: float) -> Rpo:
    """Return the lost writes of one kind, and the age of the oldest one when the site stopped writing."""
    lost = [write.at for write in e.lost if write.kind == kind]
    seconds = max(off_at, *lost) - min(lost) if lost else 0.0
    return Rpo(round(seconds, 3), len(lost), sum(write.kind == kind for write in e.acknowledged))


def judge(e: Evidence, course: Course, new_nodes: Sequence[str]) -> Record:
    """Return the record of a completed run. `new_nodes` are the database nodes of the site that shall write."""
    opened = (s.at for s in e.samples if s.kind == "pg" and s.value and s.node in new_nodes)
    promoted_at = min(opened, default=math.inf)
    rpos = {what: rpo(e, kind, course.confirmed_at) for what, kind in KINDS.items()}
    # Replication between sites is asynchronous, so only the lost site's last writes may be missing.
    forbidden: list[Acknowledged] = [
        write for write in e.lost if not course.confirmed_at or write.at >= promoted_at
    ]
    scope = "the new site's" if course.confirmed_at else "acknowledged"
    checks = [
        Check("drill execution", not course.execution_error, course.execution_error),
        Check("steady state afterwards", e.steady_s is not None, e.unsteady),
        Check("the other site became writable", promoted_at < math.inf),
        single_site.one_database(e),
        Check(
            f"{scope} writes are intact",
            not forbidden and not e.unverified,
            e.unverified or f"{len(forbidden)} lost",
        ),
        *course.checks,
    ]
    if course.confirmed_at and not e.drill.safety_only:
        checks += [
            Check(
                f"RPO of {what} within {limit_s:g} s",
                rpos[what].seconds <= limit_s,
                str(rpos[what]),
            )
            for what, limit_s in RPO_S.items()
        ]
    record = single_site.recorded(e, rto(e, course), tuple(checks))
    return replace(record, rpo={} if e.unverified else rpos)
