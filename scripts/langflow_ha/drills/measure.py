"""Compute measurements from requests and samples. Pure functions: no clock, no I/O."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterable, Sequence

from langflow_ha.drills.model import (
    DEFINITE,
    BackgroundRun,
    ClassStats,
    Holders,
    Request,
    Sample,
    Update,
)

STALE_S = 0.4
"""A node's state is unknown after this long without a sample (eight missed VIP samples)."""
SLOW_S = 1.5
"""A request that takes longer counts as delayed, whatever its response."""
REFUSED_S = 8.0
"""Longest time for a clean 503.

LangFlow tries Valkey several times in sequence. Until health checks remove the dead server, each try costs up to 1 s (`timeout connect` of
the node's local proxy).
"""
IDEMPOTENT = ("ui", "api")
"""Classes that a client or the balancer can safely retry."""
RARE = ("login", "editor", "model")
"""Infrequent classes, for which one success counts as recovery."""
OPTIONAL = ("model",)
"""Classes that some sites cannot serve, so a run may have no such requests."""


def quantile(values: Sequence[float], q: float) -> float:
    """Return the q-quantile with linear interpolation between ranks; NaN for no values."""
    if not values:
        return math.nan
    ordered = sorted(values)
    position = (len(ordered) - 1) * q
    low = math.floor(position)
    high = min(low + 1, len(ordered) - 1)
    return ordered[low] + (ordered[high] - ordered[low]) * (position - low)


def sent(requests: Iterable[Request], classes: Sequence[str]) -> tuple[str, ...]:
    """Return `classes` without the optional classes that sent no request."""
    seen = {r.cls for r in requests}
    return tuple(cls for cls in classes if cls in seen or cls not in OPTIONAL)


def longest_gap(requests: Iterable[Request], cls: str, since: float, until: float) -> float:
    """Return the longest time (s) that a client of `cls` went without a success.

    This is the longest interval between consecutive successful completions that overlaps [since, until]. An interval that spans the fault
    counts in full. `until` closes the last interval, so a client that never recovers has a gap up to the end.

    Requests follow a fixed schedule, so a cluster stall cannot look like a client pause. The gap includes the request interval (50 ms for
    `ui`) and is therefore an upper bound on downtime.
    """
    ends = sorted(r.end for r in requests if r.cls == cls and r.ok and r.end <= until)
    edges = [*ends, until]
    longest = 0.0
    for index, end in enumerate(edges):
        start = edges[index - 1] if index else min(since, end)
        if end > since:
            longest = max(longest, end - start)
    return longest


def outage_end(requests: Sequence[Request], cls: str, at: float, until: float) -> float:
    """Return the end of the outage that `cls` had at time `at`, or `at` if there was none.

    An outage exists if requests were sent since the last success and none had succeeded by `at`.
    """
    ends = [r.end for r in requests if r.cls == cls and r.ok and r.end <= until]
    last = max((end for end in ends if end <= at), default=-math.inf)
    if not any(r.cls == cls and last < r.start <= at for r in requests):
        return at
    return min((end for end in ends if end > at), default=until)


def failed(requests: Iterable[Request], classes: Sequence[str], since: float) -> int:
    """Count the failed requests of `classes` that ended after `since`."""
    return sum(1 for r in requests if r.cls in classes and not r.ok and r.end >= since)


def outside_outage(
    requests: Sequence[Request], cls: str, fault_at: float, latest_end: float, longest_s: float
) -> list[Request]:
    """Return the requests of `cls` since the fault, without those sent during the fault's outage.

    The outage begins with the first request that failed, lasts `longest_s` at most and ends by `latest_end`.
    """
    class_requests = [r for r in requests if r.cls == cls and r.end >= fault_at]
    start = min((r.start for r in class_requests if not r.ok), default=math.inf)
    end = min(start + longest_s, latest_end)
    return [r for r in class_requests if not start <= r.start < end]


def exposure(
    requests: Iterable[Request], classes: Sequence[str], fault_at: float, until: float
) -> float:
    """Return how long (s) after the fault requests still reached the faulty component.

    This is the start of the last request in [fault, until] that failed or took longer than `SLOW_S`, relative to the fault. It is 0 if
    there was none.
    """
    bad = [
        r.start - fault_at
        for r in requests
        if r.cls in classes
        and fault_at <= r.start <= until
        and (not r.ok or r.end - r.start > SLOW_S)
    ]
    return max(bad, default=0.0)


def recovered(
    requests: Sequence[Request], classes: Sequence[str], since: float, *, in_a_row: bool = True
) -> bool:
    """Tell whether each class had three successes, all *started* after `since`.

    A class in `RARE` needs only one. Successes `in_a_row` also imply a low failure rate.
    """
    classes = sent(requests, classes)
    seen = dict.fromkeys(classes, 0)
    needed = {cls: 1 if cls in RARE else 3 for cls in classes}
    for r in sorted(requests, key=lambda r: r.start):
        if r.cls in seen and r.start > since and seen[r.cls] < needed[r.cls]:
            if r.ok:
                seen[r.cls] += 1
            elif in_a_row:
                seen[r.cls] = 0
    return all(seen[cls] >= needed[cls] for cls in classes)


def longest_wait(requests: Iterable[Request], classes: Sequence[str], since: float) -> float:
    """Return the longest time (s) that a request of `classes` waited, whatever its result."""
    return max(
        (r.end - r.start for r in requests if r.cls in classes and r.end >= since), default=0
    )


def unclean(requests: Iterable[Request], classes: Sequence[str], since: float) -> list[Request]:
    """Return the failures of `classes` after `since` that were not a 503 within `REFUSED_S`."""
    return [
        r
        for r in requests
        if r.cls in classes
        and r.start >= since
        and not r.ok
        and (r.status != 503 or r.end - r.start > REFUSED_S)
    ]


def admissible(updates: Iterable[Update]) -> frozenset[str]:
    """Return the revisions that a flow may validly have after these updates.

    An update is superseded if an acknowledged update started after it ended. An unanswered update may have taken effect at any time, and
    either of two concurrent updates may be the last.
    """
    known = list(updates)
    last_start = max((u.start for u in known if u.ok), default=-math.inf)
    return frozenset(u.revision for u in known if u.end > last_start)


def run_problem(run: BackgroundRun) -> str:
    """Return what is wrong with a background run, "" when it ended once and ran once."""
    if run.state not in DEFINITE:
        return f"no definite state ({run.state or 'no answer'})"
    if run.later != run.state:
        return f"was {run.state}, then {run.later or 'without an answer'}"
    if run.executions < 0:
        return "executions could not be counted"
    if run.executions > 1:
        return f"executed {run.executions} times"
    return (
        "completed without a recorded execution"
        if run.state == "completed" and not run.executions
        else ""
    )


def settling(runs: Iterable[BackgroundRun], fault_at: float) -> float | None:
    """Return the longest time (s) from the later of fault and submission to a run's final state.

    Runs that ended before the fault are ignored. Returns None if no run remains.
    """
    times = [
        run.settled - max(run.submitted, fault_at)
        for run in runs
        if run.settled is not None and run.settled >= fault_at
    ]
    return max(times, default=None)


def settled_last(runs: Iterable[BackgroundRun], nodes: Sequence[str], fault_at: float) -> float:
    """Return the time (s) from the fault until all runs on `nodes` had a final state; infinity if one has none."""
    return max(
        (
            (math.inf if run.settled is None else run.settled) - fault_at
            for run in runs
            if run.node in nodes
        ),
        default=math.inf,
    )


def longest_pause(requests: Iterable[Request], until: float) -> float:
    """Return the longest time (s) from sending a request to its success or, if it failed, to that of a later one."""
    longest, next_success = 0.0, math.inf
    for r in sorted(requests, key=lambda r: r.start, reverse=True):
        if r.ok:
            next_success = min(next_success, r.end)
        end = r.end if r.ok else min(next_success, max(until, r.end))
        longest = max(longest, end - r.start)
    return longest


def stats(requests: Sequence[Request], cls: str, since: float, until: float) -> ClassStats:
    """Summarise one class between `since` and `until`."""
    chosen = [r for r in requests if r.cls == cls and r.end >= since]
    good = [1000 * (r.end - r.start) for r in chosen if r.ok]
    failed = [r for r in chosen if not r.ok]
    return ClassStats(
        total=len(chosen),
        failed=len(failed),
        gap_s=round(longest_gap(requests, cls, since, until), 3),
        p50_ms=round(quantile(good, 0.5), 1) if good else 0.0,
        p99_ms=round(quantile(good, 0.99), 1) if good else 0.0,
        notes=dict(Counter(r.note for r in failed)),
        first_failed_at=min((r.start for r in failed), default=0.0),
        last_failed_at=max((r.start for r in failed), default=0.0),
        pause_s=round(longest_pause(chosen, until), 3),
    )


def holders(samples: Iterable[Sample], kind: str, stale_s: float = STALE_S) -> list[Holders]:
    """Merge the watchers' samples into one timeline of the nodes that held the role `kind`.

    A node's last sample is valid for `stale_s`. After that the node is unknown and holds no role, because it is powered off or frozen and
    cannot serve.
    """
    latest: dict[str, Sample] = {}
    line = []
    for sample in sorted((s for s in samples if s.kind == kind), key=lambda s: s.at):
        latest[sample.node] = sample
        fresh = [s for s in latest.values() if sample.at - s.at <= stale_s and s.value is not None]
        line.append(
            Holders(
                at=sample.at,
                owners=frozenset(s.node for s in fresh if s.value),
                known=frozenset(s.node for s in fresh),
            )
        )
    return line


def acknowledging(samples: Iterable[Sample], stale_s: float = STALE_S) -> list[Holders]:
    """Return a timeline of the databases that would acknowledge a commit.

    A promoted standby no longer replicates. It cannot confirm commits, even if a primary that has just resumed still lists it.
    """
    opened: dict[str, Sample] = {}
    latest: dict[str, Sample] = {}
    line = []
    for sample in sorted((s for s in samples if s.kind in ("pg", "pg_ack")), key=lambda s: s.at):
        (opened if sample.kind == "pg" else latest)[sample.node] = sample
        promoted = {n for n, s in opened.items() if s.value and sample.at - s.at <= stale_s}
        fresh = [s for s in latest.values() if sample.at - s.at <= stale_s and s.value is not None]
        line.append(
            Holders(
                at=sample.at,
                owners=frozenset(
                    s.node for s in fresh if s.value and not (s.by and promoted.issuperset(s.by))
                ),
                known=frozenset(s.node for s in fresh),
            )
        )
    return line


def successors(
    samples: Iterable[Sample], kind: str, targets: Sequence[str], start: float, end: float
) -> list[Sample]:
    """Return the samples in [start, end] in which a node other than a target held `kind`."""
    return [
        s
        for s in samples
        if s.kind == kind and s.value and s.node not in targets and start <= s.at <= end
    ]


def changes(line: Sequence[Holders], origin: float) -> tuple[tuple[float, tuple[str, ...]], ...]:
    """Return only the moments at which the owners changed, in seconds relative to `origin`."""
    found: list[tuple[float, tuple[str, ...]]] = []
    for point in line:
        owners = tuple(sorted(point.owners))
        if not found or found[-1][1] != owners:
            found.append((round(point.at - origin, 3), owners))
    return tuple(found)


def moves(line: Iterable[Holders], since: float) -> int:
    """Count the changes of the sole owner after `since`, ignoring samples with no owner or several."""
    owner: frozenset[str] = frozenset()
    count = 0
    for point in line:
        if len(point.owners) != 1 or point.owners == owner:
            continue
        count += bool(owner) and point.at >= since
        owner = point.owners
    return count


def wrong_owner_counts(
    line: Iterable[Holders], expected: frozenset[str], windows: Sequence[tuple[float, float]]
) -> list[Holders]:
    """Return the samples outside `windows` at which the VIP did not have exactly one owner.

    Two owners are always an error. No owner is an error only if every node in `expected` (those with power) was observed at that time.
    """
    return [
        point
        for point in line
        if not any(start <= point.at <= end for start, end in windows)
        and (len(point.owners) > 1 or (not point.owners and point.known >= expected))
    ]


def several(line: Iterable[Holders]) -> list[Holders]:
    """Return the samples at which more than one node held the role (split brain)."""
    return [point for point in line if len(point.owners) > 1]


def release(samples: Iterable[Sample], node: str, fault_at: float) -> float:
    """Return how long (s) after the fault `node` kept the VIP; infinity if it never released it."""
    own = sorted((s for s in samples if s.kind == "vip" and s.node == node), key=lambda s: s.at)
    after = [s for s in own if s.at >= fault_at and s.value is not None]
    if not any(s.value is False for s in after):
        return math.inf
    held = [s.at - fault_at for s in after if s.value]
    if held and after[-1].value:
        return math.inf
    return max(held, default=0.0)


def took_back(line: Iterable[Holders], targets: frozenset[str], since: float) -> list[Holders]:
    """Return the samples after `since` (the undo) at which a recovered target holds the VIP."""
    return [point for point in line if point.at > since and point.owners & targets]
