"""Turn verdicts into the report's lines."""

from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import groupby

from langflow_ha.node.flow_report.model import Flow, Status, Verdict

LABELS: dict[Status, str] = {
    "stops": "will stop",
    "unchecked": "not checked",
    "broken": "already broken",
    "updated": "updated",
    "fine": "fine",
}
BLOCKING = ("stops", "unchecked")


def printable(text: str) -> str:
    """Escape control characters, so that a name cannot add lines or control the terminal."""
    return "".join(each if each.isprintable() else ascii(each)[1:-1] for each in text)


def summary(verdicts: Iterable[Verdict]) -> str:
    """Count the flows by status."""
    counts = Counter(verdict.status for verdict in verdicts)
    parts = [f"{counts[status]} {label}" for status, label in LABELS.items() if counts[status]]
    return ", ".join(parts) or "no flows"


def lines(verdicts: Mapping[Flow, Verdict], limit: int) -> list[str]:
    """List by owner every blocking flow, and `limit` flows of each other status (0: all)."""
    rank = list(LABELS).index
    ordered = sorted(verdicts, key=lambda f: (f.owner, rank(verdicts[f].status), f.name, f.id))
    found, omitted = [], 0
    for owner, group in groupby(ordered, key=lambda flow: flow.owner):
        flows = list(group)
        kind = "Superuser" if flows[0].superuser else "User"
        found.append(f"{kind} {owner}: {summary(verdicts[flow] for flow in flows)}")
        seen: Counter[Status] = Counter()
        for flow in flows:
            status, reason = verdicts[flow]
            seen[status] += 1
            if status not in BLOCKING and 0 < limit < seen[status]:
                omitted += 1
                continue
            line = f"  {LABELS[status]}: {flow.name} ({flow.id})"
            found.append(f"{line}: {reason}" if reason else line)
    if omitted:
        found.append(f"To list the other {omitted} flows, set flow_report_limit=0.")
    return [printable(line) for line in found]
