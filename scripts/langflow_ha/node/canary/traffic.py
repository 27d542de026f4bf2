"""Summarise a balancer's recent access log per LangFlow.

Argument: seconds. Prints JSON: server -> `requests`, `errors`, and `times`: step -> number of requests, by `step_of`.

HAProxy's counters are unsuitable: a reload resets them, and their only latency is the mean of the last 1024 requests, which one long flow distorts.
"""

from __future__ import annotations

import json
import math
import subprocess
import sys
from collections.abc import Iterable
from typing import Any

STEPS = 4
"""Logarithmic buckets per doubling: latencies within about 20 % of each other count as equal."""


def step_of(milliseconds: float) -> int:
    """Return the bucket of a latency."""
    return round(STEPS * math.log2(milliseconds + 1))


def count(lines: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the statistics described above, skipping lines that are not access log entries."""
    found: dict[str, dict[str, Any]] = {}
    for line in lines:
        try:
            entry = json.loads(line)
            backend, server, status = entry["backend"], entry["server"], int(entry["status"])
            waited = float(entry["ms_response"])
        except (ValueError, KeyError, TypeError):
            continue
        # <NOSRV> and <CACHE>: HAProxy answered by itself. A tenant's backends end in .NAME.
        if not backend.startswith("langflow") or "." in backend or server.startswith("<"):
            continue
        of_server = found.setdefault(server, {"requests": 0, "errors": 0, "times": {}})
        of_server["requests"] += 1
        # -1 means no response. Clients abort on every node, but more often where LangFlow hangs.
        failed = status >= 500 or waited < 0
        of_server["errors"] += failed
        # Errors are either immediate or timeouts, so they say nothing about the node's latency.
        if not failed:
            step = str(step_of(waited))
            of_server["times"][step] = of_server["times"].get(step, 0) + 1
    return found


def main(seconds: str) -> None:
    """Read the journal and print."""
    since = f"--since=-{seconds}s"
    command = ("journalctl", "--identifier=haproxy", "--output=cat", "--no-pager", "--quiet", since)
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, errors="replace") as journal:
        print(json.dumps(count(journal.stdout or ())))
    if journal.returncode:
        sys.exit(f"journalctl ended with {journal.returncode}")


if __name__ == "__main__":
    main(sys.argv[1])
