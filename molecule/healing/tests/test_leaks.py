"""Two LangFlows leak memory outside their workers. Each is restarted gracefully, never both at once, and no request fails."""

from __future__ import annotations

import json
import math
from collections.abc import Callable
from datetime import datetime
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.api import flows

from ..lib import clients

NODES = ("n1", "n2")
HEAD = "    async def message_response(self) -> Message:\n"
KEPT = 200 << 20
"""Bytes that each run of the flow leaves in a child process. A leak in a worker would only get that worker replaced."""
CHILD = f"import signal; kept = b'x' * {KEPT}; signal.pause()"
KEEPS = f"""        import subprocess, sys
        subprocess.Popen([sys.executable, "-I", "-c", {CHILD!r}])
"""
WAIT_S = 1800
"""Covers the agent's five-minute delay and the restarts of both nodes."""


def leaky() -> dict[str, Any]:
    """Return the echo flow with a leak in its first component."""
    document = flows.echo()
    (node,) = [n for n in document["data"]["nodes"] if n["data"]["type"] == "ChatInput"]
    code = node["data"]["node"]["template"]["code"]
    assert HEAD in code["value"]
    code["value"] = code["value"].replace(HEAD, HEAD + KEEPS)
    return document


def test_leaking_langflows_take_turns(
    lab: Lab,
    site: Site,
    on: Callable[..., str],
    until: Callable[..., float],
    figure: Callable[[str, float], None],
) -> None:
    def metric(node: str, name: str) -> float:
        text = on(node, "curl", "-s", f"http://{lab.node(node).address}:7950/metrics")
        (line,) = [line for line in text.splitlines() if line.startswith(f"langflow_ha_{name} ")]
        return float(line.split()[1])

    def events(node: str) -> dict[str, float]:
        lines = on(node, "cat", "/var/lib/langflow-ha/events.jsonl").splitlines()
        found = [json.loads(line) for line in lines]
        return {
            event["event"]: datetime.fromisoformat(event["time"]).timestamp()
            for event in found
            if event["event"].startswith("recycle_")
        }

    def leak(node: str, flow: str, key: str) -> None:
        bound = metric(node, "langflow_memory_bound_bytes")
        over = bound + KEPT / 2 - metric(node, "langflow_memory_bytes")
        url = f"http://{lab.node(node).address}:7860/api/v1/run/{flow}?stream=false"
        ask = ["curl", "-sS", "--fail-with-body", "-H", f"x-api-key: {key}", "--json"]
        for _ in range(math.ceil(over / KEPT)):
            on(node, *ask, '{"input_value": "x"}', url)
        until(
            20, f"{node} is over its bound", lambda: metric(node, "langflow_memory_bytes") > bound
        )

    def both_leak(flow: str, key: str) -> None:
        for node in NODES:
            leak(node, flow, key)
        until(WAIT_S, "both are back", lambda: all("recycle_done" in events(n) for n in NODES))

    requests = clients.during(site, both_leak, leaky())
    out = {node: events(node) for node in NODES}
    first, second = sorted(out.values(), key=lambda one: one["recycle_begun"])
    assert first["recycle_done"] < second["recycle_begun"], out
    for node, seen in out.items():
        asked = seen["recycle_restart_requested"]
        figure(f"{node}: seconds for its work to end", asked - seen["recycle_begun"])
        figure(f"{node}: seconds until it was back", seen["recycle_done"] - asked)
        assert (
            metric(node, "langflow_recycles_total"),
            metric(node, "langflow_restarts_total"),
        ) == (1, 0)
        assert metric(node, "langflow_memory_bytes") < metric(node, "langflow_memory_bound_bytes")
    figure("requests while both were restarted", len(requests))
    assert clients.failed(requests) == []
