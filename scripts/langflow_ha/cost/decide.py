"""From two looks at a node to what each daemon costs, and whether watching costs too much. Pure."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from fnmatch import fnmatch

from langflow_ha.cost.look import AGENT
from langflow_ha.health.knowledge import HAPROXY, PEER, TIE_BREAKER, USABLE
from langflow_ha.health.server import AGENT_CHECK

STEERING = "(threads of the health agent)"
STEERING_THREADS = (HAPROXY, USABLE, PEER, TIE_BREAKER, AGENT_CHECK)
"""How the names of those begin that are there for the virtual IP and the balancers, and would be without any watching or healing."""
GROUPS = {
    # It heals, and it tells of the virtual IP. Its decisions and its answers are the failover's too, and count all the same.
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
        "langflow-ha-runs.service",
        "keepalived.service",
        "haproxy.service",
        "backend-proxy.service",
        STEERING,
    ),
    # Counts too, so that nothing new escapes the bounds.
    "rest": ("langflow-ha-*.service",),
}
"""What a unit is there for; the first that fits. Anything else is LangFlow or its data, and not shown."""
BESIDES = ("Prometheus", "failover")
"""Groups that the bounds are not for."""
JOBS = "(jobs that ended)"


@dataclass(frozen=True, slots=True)
class Look:
    """A node at one moment, as `look.py` prints it."""

    at: float
    units: dict[str, tuple[float, float]]
    """Unit -> seconds of processor time since it began, KiB."""
    ended: float
    children: dict[str, float] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Cost:
    """What one unit of a node took."""

    node: str
    group: str
    unit: str
    core: float
    """Share of one core, 0.01 for a hundredth."""
    megabytes: float
    """MiB, what processes share counted once."""


def parsed(text: str) -> Look:
    """Read what `look.py` printed, the agent's steering as a unit of its own. Raises ValueError for anything else."""
    try:
        found = json.loads(text)
        units = {name: (float(cpu), float(kib)) for name, (cpu, kib) in found["units"].items()}
        if AGENT in units:
            threads = found["threads"].items()
            steering = sum(cpu for name, cpu in threads if name.startswith(STEERING_THREADS))
            cpu, kib = units[AGENT]
            units |= {AGENT: (cpu - steering, kib), STEERING: (steering, 0.0)}
        children = {name: float(cpu) for name, cpu in found["children"].items()}
        return Look(float(found["at"]), units, float(found["ended"]), children)
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError(f"not a look at a node: {text[:200]}") from error


def group_of(unit: str) -> str:
    """Return what a unit is there for; empty for one that is not the kit's own."""
    return next(
        (group for group, names in GROUPS.items() if any(fnmatch(unit, name) for name in names)), ""
    )


def costs(node: str, before: Look, after: Look) -> list[Cost]:
    """Return what each of the kit's units took between two looks, in the order of groups.

    A unit that was started in between counts from its start; one that was restarted counts what the new one took.
    """
    seconds = after.at - before.at
    # systemd gets the whole life of a process when it ends: of a login or a backup also what was before the first look.
    earlier = sum(cpu for name, cpu in before.children.items() if name not in after.children)
    ended = max(0.0, after.ended - before.ended - earlier)
    found = [Cost(node, "rest", JOBS, ended / seconds, 0.0)]
    for unit, (cpu, kib) in after.units.items():
        if group := group_of(unit):
            began = before.units.get(unit, (0.0, 0.0))[0]
            used = cpu - began if cpu >= began else cpu
            found.append(Cost(node, group, unit, used / seconds, kib / 1024))
    order = list(GROUPS)
    return sorted(found, key=lambda cost: (order.index(cost.group), cost.unit))


def watching(found: list[Cost]) -> dict[str, tuple[float, float]]:
    """Return what each group that the bounds are for takes of a node: share of a core, MiB."""
    groups: dict[str, tuple[float, float]] = {}
    for cost in found:
        if cost.group not in BESIDES:
            core, megabytes = groups.get(cost.group, (0.0, 0.0))
            groups[cost.group] = core + cost.core, megabytes + cost.megabytes
    return groups
