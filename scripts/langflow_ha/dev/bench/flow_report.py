"""How the flow report's CPU time and memory grow with the number of flows."""

from __future__ import annotations

import base64
import io
import json
import tarfile
from pathlib import Path
from typing import NamedTuple

from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.dev.bench.targets import Target

SIZES = (1_000, 10_000)
MAX_MEMORY_GROWTH = 1.1
FILES = (
    Path(__file__).parents[2] / "drills/data/echo_flow.json",
    Path(__file__).with_name("flow_report_node.py"),
)
SCRIPT = """set -e
work=$(mktemp -d -p /run)
trap 'rm -r "$work"' EXIT
echo {archive} | base64 -d | tar -xzo -C "$work"
chmod -R a+rX "$work"
/usr/local/lib/langflow-ha/langflow-admin --low-priority script \
    "$work/flow_report_node.py" "$work/echo_flow.json" {count} </dev/null
"""


class Cost(NamedTuple):
    """One run of the report."""

    flows: int
    cpu_seconds: float
    mebibytes: float
    summary: str


async def measure(node: Node, remote: Remote, count: int) -> Cost:
    """Run the report on a LangFlow node, without the site's database."""
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for path in FILES:
            archive.add(path, path.name)
    script = SCRIPT.format(archive=base64.b64encode(packed.getvalue()).decode(), count=count)
    done = await remote.run(node, script, timeout=3600)
    if done.code:
        raise RemoteError(f"{node.name}: the flow report failed: {done.stderr[-2000:]}")
    return Cost(*json.loads(done.stdout))


def judge(small: Cost, large: Cost) -> Target:
    """A run that could not check its flows misses the target."""
    costs = (small, large)
    return Target(
        "the flow report's CPU time grows at most linearly, and its peak memory by at most 10 %",
        "; ".join(
            f"{c.flows:,} flows: {c.cpu_seconds:.0f} s, {c.mebibytes:.0f} MiB" for c in costs
        ),
        large.cpu_seconds / large.flows <= small.cpu_seconds / small.flows
        and large.mebibytes <= small.mebibytes * MAX_MEMORY_GROWTH
        and not any("not checked" in cost.summary for cost in costs),
    )
