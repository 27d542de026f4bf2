"""Dry run of the alert drill, which queries the nodes and changes nothing."""

from __future__ import annotations

import textwrap
from collections.abc import Sequence
from random import Random

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote
from langflow_ha.controller.status.gather import gather
from langflow_ha.drills.alerts import judge
from langflow_ha.drills.alerts.faults import FAULTS
from langflow_ha.drills.alerts.model import Cause
from langflow_ha.drills.orders import phases
from langflow_ha.drills.select import NoTarget, inapplicable, targets


async def planned(
    site: Site, remote: Remote, causes: Sequence[Cause], *, commands: bool
) -> list[str]:
    """Describe each cause's targets and alerts and, with `commands`, its scripts."""
    view = await gather(site, remote)
    rules = judge.rules()
    lines = []
    for cause in causes:
        try:
            names = targets(cause.target, view, Random(0))  # noqa: S311 - an order of nodes, no secret
            where = ", ".join(names) or cause.traffic.replace("_", " ")
        except NoTarget as none:
            names, where = (), f"not here: {none}"
        if reason := inapplicable(cause.fault, view):
            names, where = (), f"not here: {reason}"
        lines.append(f"{cause.title}{' (synthetic metric)' if cause.made_up else ''}: {where}")
        lines += [
            f"  {expected.name}, {rules[expected.name].level}, seen within {expected.seen_s:g} s"
            f" and notified after it has lasted {rules[expected.name].lasts_s:g} s"
            for expected in cause.alerts
        ]
        for orders in phases(site, FAULTS[cause.fault], names, 0) if commands else ():
            for order in orders:
                lines.append(f"  inject on {order.node.name}:")
                lines.append(textwrap.indent(order.fault.inject, "    "))
                lines.append(f"  undo on {order.node.name}:")
                lines.append(textwrap.indent(order.fault.undo, "    "))
    return lines
