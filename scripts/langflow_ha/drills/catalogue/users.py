"""What the site's own users can do to it."""

from __future__ import annotations

from langflow_ha.drills.model import Budget, BudgetKind, Drill

DRILLS: tuple[Drill, ...] = (
    Drill(
        "careless-flow",
        "Three webhooks make a user's regular expression spin",
        "careless_flow",
        "nobody",
        Budget(BudgetKind.GAP, 5.0, ("ui", "run")),
        1,
        ("ui", "run"),
        profile="full",
        hold_s=45,
        hold_max_s=135,
        steady_s=0,
        no_restart=True,
    ),
)
