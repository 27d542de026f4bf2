"""Whether monitoring stays within its CPU and memory budget on idle nodes. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from langflow_ha.controller.cost.decide import MAX_CORE_PERCENT, MAX_MIB, Cost, total
from langflow_ha.dev.bench.targets import Target

OPTIONAL = ("metrics", "logs", "traces", "dashboards")
"""Groups that a site can turn off. A result names the absent ones, because they lower it."""


def judge(nodes: Mapping[str, list[Cost]]) -> list[Target]:
    """Compare the highest use on any node with the budget."""
    cores, memory = zip(*(total(costs) for costs in nodes.values()), strict=True)
    running = {cost.group for costs in nodes.values() for cost in costs}
    absent = ", ".join(group for group in OPTIONAL if group not in running)
    scope = f" (without {absent})" if absent else ""
    return [
        Target(
            f"monitoring uses at most {MAX_CORE_PERCENT:g}% of a core on each node",
            f"{min(cores):.1%} to {max(cores):.1%}{scope}",
            max(cores) * 100 <= MAX_CORE_PERCENT,
        ),
        Target(
            f"monitoring uses at most {MAX_MIB:g} MiB on each node",
            f"{min(memory):.0f} to {max(memory):.0f} MiB{scope}",
            max(memory) <= MAX_MIB,
        ),
    ]
