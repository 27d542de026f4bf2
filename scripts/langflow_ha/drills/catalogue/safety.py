"""Safety drills for fast failover: the primary's host disappears and returns at arbitrary times.

The timing varies between repetitions. Freezes and partitions count only databases that would *acknowledge* a write. Two may be writable for
a few seconds (docs/fast-failover.md), provided that one of them acknowledges nothing.
"""

from __future__ import annotations

from langflow_ha.drills.catalogue.classes import ALL
from langflow_ha.drills.model import Budget, BudgetKind, Drill


def _host_frozen(seconds: int, shortest: float, longest: float, repetitions: int) -> Drill:
    """Return a drill that pauses the primary's host like a VM for about `seconds`."""
    return Drill(
        f"host-freeze-{seconds}",
        f"The primary's host frozen for about {seconds} s",
        "host_frozen",
        "primary",
        Budget(BudgetKind.GAP, 25.0, ("write",)),
        repetitions,
        (*ALL, "update"),
        row="D7",
        profile="full",
        hold_s=shortest,
        hold_max_s=longest,
        hold_drawn=True,
        return_s=3,
        may_linger=True,
    )


def _cut(id_: str, title: str, fault: str, shortest: float, longest: float) -> Drill:
    return Drill(
        id_,
        title,
        fault,
        "primary",
        Budget(BudgetKind.GAP, 30.0, ("write",)),
        5,
        (*ALL, "update"),
        row="D5",
        profile="full",
        hold_s=shortest,
        hold_max_s=longest,
        hold_drawn=True,
        return_s=2,
        may_linger=True,
    )


DRILLS: tuple[Drill, ...] = (
    # These resume before, around and after the revocation of the leader lease. The last is longer than any ttl.
    _host_frozen(3, 2.0, 4.0, 5),
    _host_frozen(5, 4.0, 6.0, 5),
    _host_frozen(10, 8.0, 12.0, 5),
    _host_frozen(60, 50.0, 70.0, 3),
    _cut("primary-cut-brief", "The primary cut off from its peers briefly", "cut_off", 1, 12),
    _cut(
        "primary-deaf", "One-way partition: the primary sends but receives nothing", "deaf", 8, 40
    ),
    _cut("primary-mute", "One-way partition: the primary receives but cannot send", "mute", 8, 40),
    # Commits block until the standby is dropped (10 s). If the standby's node is the etcd leader, the primary loses etcd too, and the other
    # nodes elect a new primary when its lease expires.
    _cut("link-cut", "The primary cut off from its synchronous standby only", "link_cut", 15, 40),
    Drill(
        "etcd-leader-power",
        "The primary's host, with etcd's leader on it, loses power",
        "power",
        "primary",
        Budget(BudgetKind.GAP, 13.0, ("write",)),
        3,
        (*ALL, "update"),
        row="D3",
        profile="full",
        hold_max_s=90,
        prepare="etcd_leader_here",
    ),
    # Longer than Patroni's ttl: neither fast failover nor Patroni may promote a new primary.
    Drill(
        "paused-power",
        "The primary's host loses power while Patroni is paused",
        "power_while_paused",
        "primary",
        Budget(BudgetKind.RECOVERY, 300.0),
        3,
        ALL,
        row="D3",
        profile="full",
        hold_s=30,
        hold_max_s=40,
        hold_drawn=True,
        no_successor="pg",
    ),
)
