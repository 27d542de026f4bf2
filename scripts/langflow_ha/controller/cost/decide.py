"""Compute each daemon's resource use, and the monitoring total, from two samples of a node. Pure."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from fnmatch import fnmatch

from langflow_ha.node.cost.sample import AGENT
from langflow_ha.node.health_agent.server import AGENT_CHECK
from langflow_ha.node.lib.probing.checks import HAPROXY, PEER, TIE_BREAKER, USABLE

ROUTING = "(threads of the health agent)"
ROUTING_THREADS = (HAPROXY, USABLE, PEER, TIE_BREAKER, AGENT_CHECK)
"""Name prefixes of the agent threads that serve the VIP and the balancers. They would exist without monitoring or self-healing."""
GROUPS = {
    # Self-healing and VIP reporting. The agent's decisions and responses also serve failover, but are counted here.
    "health agent": (AGENT,),
    "metrics": (
        "prometheus-*-exporter.service",
        "langflow-ha-exporter.service",
        "langflow-ha-gpu.service",
    ),
    "alerts": ("prometheus-alertmanager.service",),
    "status page": ("langflow-ha-page.service", "langflow-ha-report.service"),
    "dashboards": ("grafana-server.service",),
    "logs": ("langflow-ha-ship.service", "langflow-ha-log-*.service"),
    "traces": ("langflow-ha-traces.service",),
    "Prometheus": ("prometheus.service", "langflow-ha-prometheus-long.service"),
    "failover": (
        "langflow-ha-failover.service",
        "langflow-ha-runs*.service",
        "keepalived.service",
        "haproxy.service",
        "backend-proxy.service",
        ROUTING,
    ),
    # Catch-all, so that a new unit counts towards the limits.
    "rest": ("langflow-ha-*.service",),
}
"""Units by purpose; the first match wins. Other units, such as LangFlow and its backends, are not shown."""
BESIDES = ("Prometheus", "failover")
"""Groups that the limits do not apply to."""
MAX_CORE_PERCENT = 5.0
MAX_MIB = 300.0
JOBS = "(jobs that ended)"


@dataclass(frozen=True, slots=True)
class Sample:
    """One sample of a node, as `node/cost/sample.py` prints it."""

    at: float
    units: dict[str, tuple[float, float]]
    """Unit -> (CPU seconds since its start, KiB of memory)."""
    ended: float
    children: dict[str, float] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Cost:
    """The resource use of one unit on one node."""

    node: str
    group: str
    unit: str
    core: float
    """Fraction of one core; 0.01 is 1 %."""
    megabytes: float
    """MiB, with shared memory counted once."""


def parsed(text: str) -> Sample:
    """Parse the output of `node/cost/sample.py`, with the agent's failover threads as a separate unit. Raises ValueError for invalid output."""
    try:
        found = json.loads(text)
        units = {name: (float(cpu), float(kib)) for name, (cpu, kib) in found["units"].items()}
        if AGENT in units:
            threads = found["threads"].items()
            routing_cpu = sum(cpu for name, cpu in threads if name.startswith(ROUTING_THREADS))
            cpu, kib = units[AGENT]
            units |= {AGENT: (cpu - routing_cpu, kib), ROUTING: (routing_cpu, 0.0)}
        children = {name: float(cpu) for name, cpu in found["children"].items()}
        return Sample(float(found["at"]), units, float(found["ended"]), children)
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError(f"unexpected output from a node: {text[:200]}") from error


def group_of(unit: str) -> str:
    """Return a unit's group; empty if the unit is not one of the kit's."""
    return next(
        (group for group, names in GROUPS.items() if any(fnmatch(unit, name) for name in names)), ""
    )


def costs(node: str, before: Sample, after: Sample, *, every_unit: bool = False) -> list[Cost]:
    """Return the resource use of each of the kit's units between two samples, ordered by group.

    For a unit that was started or restarted in between, only the use since that start counts.
    With `every_unit`, LangFlow, its backends and the system's units are in the group `rest`.
    """
    seconds = after.at - before.at
    # systemd is charged a child's whole CPU time when it exits, so subtract what was used before the first sample.
    earlier = sum(cpu for name, cpu in before.children.items() if name not in after.children)
    ended = max(0.0, after.ended - before.ended - earlier)
    found = [Cost(node, "rest", JOBS, ended / seconds, 0.0)]
    for unit, (cpu, kib) in after.units.items():
        if group := group_of(unit) or ("rest" if every_unit else ""):
            cpu_before = before.units.get(unit, (0.0, 0.0))[0]
            used = cpu - cpu_before if cpu >= cpu_before else cpu
            found.append(Cost(node, group, unit, used / seconds, kib / 1024))
    order = list(GROUPS)
    return sorted(found, key=lambda cost: (order.index(cost.group), cost.unit))


def watching(found: list[Cost]) -> dict[str, tuple[float, float]]:
    """Return (fraction of a core, MiB) for each group that the limits apply to."""
    groups: dict[str, tuple[float, float]] = {}
    for cost in found:
        if cost.group not in BESIDES:
            core, megabytes = groups.get(cost.group, (0.0, 0.0))
            groups[cost.group] = core + cost.core, megabytes + cost.megabytes
    return groups


def total(found: list[Cost]) -> tuple[float, float]:
    """Return (fraction of a core, MiB) of everything on a node that the limits apply to."""
    groups = watching(found).values()
    return sum(core for core, _ in groups), sum(megabytes for _, megabytes in groups)
