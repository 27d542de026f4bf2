"""The scripts that a fault runs on each node, and the dead-man switches that revert it without the controller."""

from __future__ import annotations

import shlex
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from random import Random

from langflow_ha.controller.containers.engine import Engine as ContainerEngine
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.drills.faults import Around, Fault, injection_script, undo_script
from langflow_ha.drills.model import Drill


@dataclass(frozen=True, slots=True)
class Order:
    """The scripts, run as root, that inject and revert a fault on one node."""

    node: Node
    fault: Fault
    inject: str
    undo: str


@dataclass
class Undo:
    """The faults that are injected and not yet reverted."""

    broken: list[Order] = field(default_factory=list)
    """In injection order; reverted in reverse order."""
    without_power: list[Node] = field(default_factory=list)
    guards: list[subprocess.Popen[bytes]] = field(default_factory=list)
    done: bool = False


def undo_after_s(drill: Drill) -> int:
    """Return the seconds after which the fault is reverted automatically if the controller is gone."""
    return int(drill.hold_max_s + 60)


def phases(site: Site, fault: Fault, names: Sequence[str], undo_after: int) -> list[list[Order]]:
    """Return the orders grouped into phases that each run concurrently; power is cut after the last phase.

    `undo_after` is the number of seconds after which a node reverts the fault itself.
    """

    def order(fault: Fault, node: Node) -> Order:
        others = [other for other in site.nodes if other is not node]
        return Order(
            node,
            fault,
            injection_script(
                fault,
                Around(
                    peers4=[other.cluster_address for other in others],
                    peers6=[other.address6 for other in others if other.address6],
                    vips4=[site.vip4],
                    vips6=[site.vip6] if site.vip6 else [],
                    targets=names,
                ),
                undo_after,
            ),
            undo_script(fault, names),
        )

    targets = [] if fault.power else [[order(fault, site.node(name)) for name in names]]
    if not fault.first:
        return targets
    other_nodes = [
        node
        for node in site.nodes
        if fault.first_group in node.groups and (fault.first_on_targets or node.name not in names)
    ]
    return [[order(fault.first, node) for node in other_nodes], *targets]


def drawn(drill: Drill, seed: int, repetition: int) -> Drill:
    """Return the drill with this repetition's fault duration, derived from the seed."""
    if not drill.hold_drawn:
        return drill
    hold = round(randomness(drill, seed, repetition).uniform(drill.hold_s, drill.hold_max_s), 2)
    return replace(drill, hold_s=hold, hold_max_s=hold)


def randomness(drill: Drill, seed: int, repetition: int) -> Random:
    """Return a random generator for one repetition, independent of the other drills in the run."""
    return Random(f"{seed} {drill.id} {repetition}")  # noqa: S311 - times and orders, no secret


def power_guard(node: Node, seconds: int) -> subprocess.Popen[bytes] | None:
    """Start a detached process that restarts the node's container after `seconds`; return None for a real machine."""
    if not node.container:
        return None
    start = shlex.join([*ContainerEngine().prefix, "start", node.container])
    command = f"sleep {seconds}; {start}"
    return subprocess.Popen(
        ["/bin/sh", "-c", command],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
