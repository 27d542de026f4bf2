"""Evaluate the drill `careless-flow`. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from langflow_ha.drills import measure
from langflow_ha.drills.careless.flow import COMPONENT
from langflow_ha.drills.judge import Evidence, recorded
from langflow_ha.drills.model import Check, Record
from langflow_ha.node.cluster_status.flows import ContainedFlow

FAILED_SHARE = 0.02
UNSERVED_S = 20.0
"""A gap this long is an outage on any machine."""


@dataclass(frozen=True, slots=True)
class Findings:
    """What became of the careless flow."""

    listed: Sequence[ContainedFlow] = ()
    """Its entry in `langflow-ha runs list`, if any."""
    good_completed: bool = False


def judge(e: Evidence, found: Findings) -> Record:
    """Return the record, whose measurement is the other user's longest gap."""
    classes = e.drill.classes
    gap = max(measure.longest_gap(e.requests, cls, e.fault_at, e.load_end) for cls in classes)
    named = [(flow.state, flow.component) for flow in found.listed] == [("isolated", COMPONENT)]
    entry = "; ".join(f"{flow.state} {flow}" for flow in found.listed) or "not listed"
    checks = [
        Check("the drill ran to its end", not e.execution_error, e.execution_error),
        Check("the other user is served throughout", gap < UNSERVED_S, f"longest gap {gap:.1f} s"),
        Check(
            "a good input completes",
            found.good_completed,
            "" if found.good_completed else "no message was stored",
        ),
        Check(f"the flow is isolated because of {COMPONENT}", named, entry),
        Check("no LangFlow restarted", not e.restarted, ", ".join(e.restarted)),
    ]
    if not e.drill.safety_only:
        total = sum(request.end >= e.fault_at for request in e.requests)
        failed = measure.failed(e.requests, classes, e.fault_at)
        name = f"at most {100 * FAILED_SHARE:g} % of the other user's requests fail"
        checks.append(Check(name, failed <= FAILED_SHARE * total, f"{failed} of {total}"))
    return recorded(e, gap, tuple(checks))
