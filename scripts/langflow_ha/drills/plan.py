"""Dry run of a drill: targets, commands and duration. Pure except for `gathered`, which only reads."""

from __future__ import annotations

import math
import textwrap
from collections.abc import Sequence
from dataclasses import dataclass
from random import Random

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote
from langflow_ha.controller.status.gather import gather
from langflow_ha.drills.engine import WARM_UP_MAX_S, WARM_UP_S
from langflow_ha.drills.faults import FAULTS, PREPARATIONS
from langflow_ha.drills.measure import quantile
from langflow_ha.drills.model import Drill, Outcome
from langflow_ha.drills.orders import phases, undo_after_s
from langflow_ha.drills.select import NoTarget, not_now, suited, targets
from langflow_ha.drills.series import TimedRecord
from langflow_ha.drills.traces import active_faults
from langflow_ha.node.cluster_status.model import ClusterView
from langflow_ha.node.cluster_status.words import figure


@dataclass(frozen=True, slots=True)
class Command:
    """A command or power action that the drill would run on one node."""

    node: str
    inject: str
    undo: str


@dataclass(frozen=True, slots=True)
class Plan:
    """One drill as it would run at this moment."""

    drill: Drill
    repetitions: int
    refused: str
    """Why it would be skipped now; "" when it would run."""
    targets: tuple[str, ...]
    commands: tuple[Command, ...]
    usual_s: float
    """Median time of earlier repetitions; NaN when there were none."""
    most_s: float
    """Upper bound for one repetition, from the start of the load to the steady state."""


def planned(
    site: Site,
    drill: Drill,
    repetitions: int,
    view: ClusterView,
    active: list[str],
    past: Sequence[TimedRecord],
) -> Plan:
    """Return what `drill` would do on a cluster in the state `view`.

    `active` lists signs of other faults, and `past` holds all records of the site. `select.targets` chooses the nodes. If their order is
    random (`everybody`), it may differ in the real run.
    """
    drill = suited(drill, site.nodes)
    refused = not_now(drill, view, active)
    names: tuple[str, ...] = ()
    try:
        names = targets(drill.target, view, Random(0))  # noqa: S311 - an order of nodes, no secret
    except NoTarget as none:
        refused = refused or str(none)
    took = [
        r.undo_at + r.steady_s - r.started
        for r in past
        if r.drill == drill.id and r.steady_s is not None and r.outcome is not Outcome.SKIPPED
    ]
    return Plan(
        drill=drill,
        repetitions=repetitions,
        refused=refused,
        targets=names,
        commands=_commands(site, drill, names),
        usual_s=quantile(took, 0.5),
        most_s=WARM_UP_MAX_S + drill.hold_max_s + drill.steady_s,
    )


def _commands(site: Site, drill: Drill, names: Sequence[str]) -> tuple[Command, ...]:
    found_phases = phases(site, FAULTS[drill.fault], names, undo_after_s(drill))
    orders = (order for phase in found_phases for order in phase)
    found = [Command(order.node.name, order.inject, order.undo) for order in orders]
    if FAULTS[drill.fault].power:
        found += [_power(drill, site.node(name)) for name in names]
    return tuple(found)


def _power(drill: Drill, node: Node) -> Command:
    if node.container:
        start = f"docker start {node.container}"
        guard = f"(after {undo_after_s(drill)} s even if the controller dies)"
        return Command(node.name, f"docker kill {node.container}", f"{start}  {guard}")
    return Command(node.name, "echo b > /proc/sysrq-trigger", "nothing: the node reboots by itself")


def limit(drill: Drill) -> str:
    """Format a drill's budget, as in "gap ui <= 1.50 s"."""
    budget = drill.budget
    words = (str(budget.kind), ",".join(budget.classes), "<=")
    return " ".join(filter(None, (*words, figure(budget.limit, str(budget.kind)))))


def duration(seconds: float) -> str:
    """Format a duration, as in "25 s" or "7 min"."""
    return f"{seconds:.0f} s" if seconds < 120 else f"{math.ceil(seconds / 60)} min"


def text(plan: Plan) -> str:
    """Return the plan as lines for the terminal."""
    drill = plan.drill
    at_most = f"at most {duration(plan.most_s)}"
    usual = at_most if math.isnan(plan.usual_s) else f"usually {duration(plan.usual_s)}, {at_most}"
    lines = [
        f"{drill.id}: {drill.title}",
        f"  now      {'would be SKIPPED: ' + plan.refused if plan.refused else 'would run'}",
        f"  target   {drill.target.replace('_', ' ')}: {', '.join(plan.targets) or 'no node'}",
        f"  load     {', '.join(drill.classes)} through the VIP, {WARM_UP_S:g} s before the fault",
        f"  fault    {drill.fault}, held for {'a random time from ' if drill.hold_drawn else ''}"
        f"{drill.hold_s:g} to {drill.hold_max_s:g} s",
        f"  budget   {limit(drill)}",
        f"  time     {plan.repetitions} times {usual}, and the verification",
    ]
    for node in plan.targets if drill.prepare else ():
        script = PREPARATIONS[drill.prepare].rstrip()
        lines += [f"  prepare on {node}:", textwrap.indent(script, "    ")]
    for command in plan.commands:
        for name, script in (("inject", command.inject), ("undo", command.undo)):
            lines += [f"  {name} on {command.node}:", textwrap.indent(script.rstrip(), "    ")]
    return "\n".join(lines)


async def gathered(
    site: Site,
    remote: Remote,
    drills: Sequence[tuple[Drill, int]],
    past: Sequence[TimedRecord],
) -> list[Plan]:
    """Ask the nodes for their state, change nothing, and return the plans of (drill, repetitions)."""
    view, active = await gather(site, remote), await active_faults(site, remote)
    return [planned(site, drill, count, view, active, past) for drill, count in drills]
