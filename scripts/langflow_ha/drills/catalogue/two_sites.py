"""The drills of a pair of sites (X). `drill/sites/` runs them, so their `fault` is not in `faults/`."""

from __future__ import annotations

from langflow_ha.drills.model import Budget, BudgetKind, Drill

PROFILE = "sites"
RPO_S = {"rows": 5.0, "files": 120.0}
"""The RPO budget of a site loss. The other two drills must lose nothing."""


def _drill(id_: str, title: str, fault: str, row: str) -> Drill:
    budget = Budget(BudgetKind.RTO, 120.0)
    classes = ("write", "upload")
    return Drill(id_, title, fault, "writing_site", budget, 3, classes, row, PROFILE)


SWITCHOVER = _drill("site-switchover", "Planned switchover to the standby site", "switchover", "X1")
LOSS = _drill(
    "site-loss", "The writing site loses power, and the failover is confirmed", "loss", "X2"
)
FAILBACK = _drill("site-failback", "The lost site rejoins and writes again", "failback", "X3")
DRILLS: tuple[Drill, ...] = (SWITCHOVER, LOSS, FAILBACK)
"""In execution order: a failback needs a loss before it."""
