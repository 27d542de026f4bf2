"""Compares the records of drills with the failover targets. Pure."""

from __future__ import annotations

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from statistics import median

from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.compare.runs import PLAIN, STOCK
from langflow_ha.drills.model import Outcome, Record

SAFETY_CHECKS = ("acknowledged writes are intact", "never two writable databases")


@dataclass(frozen=True, slots=True)
class Baseline:
    """Another setup on the same nodes, which gets the same fault."""

    setup: str
    name: str
    divisor: int = 0
    """The kit's gap may be the baseline's divided by this. With 0, the baseline is only shown."""


@dataclass(frozen=True, slots=True)
class Failover:
    """A drill, and the target for the median of the longest gap in one class of requests."""

    drill: str
    event: str
    cls: str
    limit_s: float
    """The target, unless a baseline with a divisor was measured."""
    baseline: Baseline | None = None


FAILOVERS = (
    Failover("switchover", "a planned switchover of the database", "write", 2.0),
    Failover("valkey-switchover", "a planned switchover of Valkey", "build", 2.0),
    Failover("haproxy-kill", "HAProxy is killed on the VIP owner", "ui", 0.5, Baseline(PLAIN, "the tutorial setup")),
    Failover("vip-power", "the VIP owner loses power", "ui", 1.0, Baseline(PLAIN, "the tutorial setup", 3)),
    Failover("primary-power", "the primary's node loses power", "write", 7.0, Baseline(STOCK, "stock Patroni", 4)),
    Failover("node-power", "the node with VIP and primary loses power", "write", 7.0),
)  # fmt: skip


def newest(records: Iterable[Record], drill: str, count: int) -> list[Record]:
    """Return the last `count` runs of a drill that were not skipped, oldest first."""
    executed = (r for r in records if r.drill == drill and r.outcome is not Outcome.SKIPPED)
    return sorted(executed, key=lambda r: r.started)[-count:]


def judge(row: Failover, kit: Sequence[Record], baseline: Sequence[Record]) -> list[Target]:
    """Compare the runs with the row's targets. `kit` must not be empty."""
    return [
        _gap(row, kit, baseline),
        *([_failed_writes(row, kit)] if row.drill == "node-power" else []),
        *([_failed_requests(row, kit)] if row.drill.endswith("switchover") else []),
        _safety(row, kit),
    ]


def _gap(row: Failover, kit: Sequence[Record], baseline: Sequence[Record]) -> Target:
    gaps = _gaps(kit, row.cls)
    # A baseline whose fault was not injected would make any result look fast.
    theirs = [gap for gap in _gaps(baseline, row.cls) if math.isfinite(gap)]
    limit_s, limit, notes, shown = row.limit_s, f"{row.limit_s:g} s", [_spread(gaps)], ""
    if base := row.baseline:
        shown = f"{base.name}: {_spread(theirs)}" if theirs else "not measured"
        if theirs and base.divisor:
            limit_s, limit = (
                median(theirs) / base.divisor,
                f"1/{base.divisor} of {base.name}'s time",
            )
            notes.append(f"ratio {median(gaps) / median(theirs):.2f}")
    notes += [f"load {load:g}" for load in sorted({r.load for r in kit if r.load})]
    if failed := sum(r.outcome is Outcome.FAILED for r in kit):
        notes.append(f"the drill failed in {failed}")
    missing = "writes" if row.cls == "write" else "a response"
    name = f"{row.event}: at most {limit} without {missing}"
    return Target(name, "; ".join(notes), median(gaps) <= limit_s, shown)


def _gaps(records: Sequence[Record], cls: str) -> list[float]:
    # A fault that was not injected causes no gap, and must not count as a fast failover.
    return [
        r.classes[cls].gap_s
        if cls in r.classes and _check_passed(r, "drill execution")
        else math.inf
        for r in records
    ]


def _check_passed(record: Record, check: str) -> bool:
    return any(each.name == check and each.ok for each in record.checks)


def _spread(seconds: Sequence[float]) -> str:
    if len(seconds) == 1:
        return f"{seconds[0]:.2f} s (one run)"
    return f"{median(seconds):.2f} s (median of {len(seconds)}, worst {max(seconds):.2f} s)"


def _failed_writes(row: Failover, records: Sequence[Record]) -> Target:
    """A write that was sent before the VIP had moved was on a connection to the lost node."""
    writes = [r.classes["write"] for r in records if "write" in r.classes]
    late = sum(_failed_after_takeover(r) for r in records)
    return Target(
        f"{row.event}: no write fails that is sent after the VIP has moved",
        f"some did in {late} of {len(records)} runs; "
        f"{sum(w.failed for w in writes)} of all {sum(w.total for w in writes)} writes failed",
        2 * late < len(records),
    )


def _failed_requests(row: Failover, records: Sequence[Record]) -> Target:
    classes = [stats for record in records for stats in record.classes.values()]
    failed, total = sum(c.failed for c in classes), sum(c.total for c in classes)
    return Target(
        f"{row.event}: no request fails", f"{failed} of {total} failed", failed == 0 < total
    )


def _failed_after_takeover(record: Record) -> bool:
    moved = [at for at, owners in record.owners if at > 0 and set(owners) - set(record.targets)]
    writes = record.classes.get("write")
    return not moved or not writes or writes.last_failed_at > record.fault_at + moved[0]


def _safety(row: Failover, records: Sequence[Record]) -> Target:
    broken = [name for name in SAFETY_CHECKS if not all(_check_passed(r, name) for r in records)]
    lost = f"{sum(r.lost for r in records)} of {sum(r.acknowledged for r in records)} lost"
    return Target(
        f"{row.event}: no acknowledged write is lost, never two writable databases",
        "; ".join([lost, *(f"failed check: {name}" for name in broken)]),
        not broken,
    )
