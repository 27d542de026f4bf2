"""Drills that need a separate kernel per node (D7 with a watchdog, D13, D14, N2); skipped in containers."""

from __future__ import annotations

from langflow_ha.drills.catalogue.classes import ALL
from langflow_ha.drills.model import Budget, BudgetKind, Drill

ONE_MOVE = Budget(BudgetKind.MOVES, 1)


def _clock(id_: str, title: str, fault: str) -> Drill:
    return Drill(
        id_,
        title,
        fault,
        "primary",
        ONE_MOVE,
        3,
        ALL,
        row="D13",
        profile="kernel",
        hold_s=40,
        hold_max_s=60,
        # Restoring the clock is a second jump. Its effect shows only after Patroni's ttl and the fencing time.
        watch_s=40,
        prepare="own_clock",
    )


DRILLS: tuple[Drill, ...] = (
    _clock("clock-ahead", "The primary's clock set 60 s ahead, then corrected", "clock_ahead"),
    _clock("clock-behind", "The primary's clock set 60 s back, then corrected", "clock_behind"),
    Drill(
        "etcd-slow",
        "200 ms delay and 5 % loss between the primary and etcd",
        "etcd_slow",
        "primary",
        ONE_MOVE,
        3,
        ALL,
        row="D14",
        profile="kernel",
        hold_s=60,
        hold_max_s=90,
        prepare="netem",
    ),
    Drill(
        "links-poor",
        "100 ms delay and 10 % loss between all nodes",
        "links_poor",
        "everybody",
        ONE_MOVE,
        3,
        ALL,
        row="N2",
        profile="kernel",
        hold_s=300,
        hold_max_s=330,
        prepare="netem",
    ),
    Drill(
        "watchdog",
        "The primary's Patroni frozen on a host with a watchdog",
        "patroni_frozen",
        "primary",
        ONE_MOVE,
        3,
        ALL,
        row="D7",
        profile="kernel",
        # Longer than ttl plus a reboot: the watchdog reset clears the fault, and the host is back before the undo.
        hold_s=120,
        hold_max_s=180,
        steady_s=600,
        handover_s=120,
        prepare="watchdog",
    ),
)
