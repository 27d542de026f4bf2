"""The CPU use of an idle cluster, by unit. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from langflow_ha.controller.cost.decide import Cost
from langflow_ha.dev.bench.targets import Target

NODES, MAX_CORES = 3, 0.35
SECONDS = 120.0


def judge(nodes: Mapping[str, list[Cost]]) -> Target:
    """Compare the sum of all units with the target."""
    cores = sum(cost.core for costs in nodes.values() for cost in costs)
    name = f"the services of {NODES} idle nodes use at most {MAX_CORES:g} of a core"
    return Target(name, f"{cores:.3f} over {SECONDS:g} s", cores <= MAX_CORES)


def table(nodes: Mapping[str, list[Cost]]) -> list[tuple[str, ...]]:
    """Return a head, and each unit's share of a core on each node, the busiest first."""
    units: dict[str, dict[str, float]] = defaultdict(lambda: dict.fromkeys(nodes, 0.0))
    for node, costs in nodes.items():
        for cost in costs:
            units[cost.unit][node] += cost.core
    lines = [("unit", *nodes, "total")]
    for unit, cores in sorted(units.items(), key=lambda item: -sum(item[1].values())):
        if (total := sum(cores.values())) >= 0.001:
            lines.append((unit, *(f"{core:.1%}" for core in (*cores.values(), total))))
    return lines
