"""Recover a standby that will never stream again, in two cases that Patroni 4.0 does not handle.

Diverged: after all members lost power, the last primary may have WAL that the new one lacks. It then never
finishes starting, and Patroni rewinds no server that is still starting (patroni/patroni issue 3652).
A restarted Patroni finds the server stopped, and rewinds or clones it.

Left behind: after a long absence, the primary no longer has the WAL that the standby needs. Patroni is
asked for a new clone. That deletes the standby's data first, so unless another standby streams, the data
is kept until the clone streams.

A systemd timer runs this. PostgreSQL logs either error every five seconds.

Exit code: 0; 1 when a command fails, Patroni does not answer, or the disk has no space for a second copy.
"""

from __future__ import annotations

import argparse
import json
import re
import shutil
import ssl
import subprocess
import sys
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from langflow_ha.node.lib.http_client import request

UNIT = "patroni.service"
WINDOW_S = 90
"""How much of the journal is read."""
TIMEOUT_S = 45
"""How long an error must have lasted. Patroni fixes what it can within a few loops of 2 s."""
FRESH_S = 15
"""A server that logged the error this recently is still retrying, so Patroni is not working on it."""
RESERVE_BYTES = 2 << 30
"""Disk space that a second copy must leave free."""

# The primary logs the same errors, but without the words before "ERROR".
DIVERGED = re.compile(
    r"could not start WAL streaming: ERROR: +requested starting point \S+ on timeline \d+ is not in this server's history"
    r"|new timeline \d+ forked off current database system timeline \d+ before current recovery point"
)
LEFT_BEHIND = re.compile(
    r"could not receive data from WAL stream: ERROR: +requested WAL segment \S+ has already been removed"
)

Cluster = Mapping[str, Any]
"""The response to Patroni's `GET /cluster`."""


def persists(error: re.Pattern[str], journal: str, now: float) -> bool:
    """Tell whether an error has lasted until now. `journal` is in the format short-unix."""
    times = [float(line.split()[0]) for line in journal.splitlines() if error.search(line)]
    return bool(times) and now - times[0] >= TIMEOUT_S and now - times[-1] <= FRESH_S


def streaming(cluster: Cluster) -> set[str]:
    """Return the names of the standbys that stream."""
    return {member["name"] for member in cluster["members"] if member["state"] == "streaming"}


def clone_blocker(cluster: Cluster, name: str) -> str:
    """Return why the member must not be cloned now; "" if it may."""
    members = {member["name"]: (member["role"], member["state"]) for member in cluster["members"]}
    if cluster.get("pause"):
        return "Patroni is paused"
    if not {("leader", "running"), ("standby_leader", "streaming")} & set(members.values()):
        return "no primary is running, and no standby leader streams"
    # Never the primary, nor the synchronous standby, which is the candidate for a failover.
    if members.get(name) not in {("replica", "running"), ("replica", "starting")}:
        return f"its role and state are {members.get(name, 'unknown')}"
    if any(state == "creating replica" for _, state in members.values()):
        return "another member is being cloned"
    return ""


def output(*command: str | Path, user: str | None = None) -> str:
    """Return what a command prints. A failure ends this program."""
    return subprocess.run(
        command, stdout=subprocess.PIPE, text=True, check=True, user=user, group=user
    ).stdout.strip()


def read_journal() -> str:
    """Return Patroni's recent journal, since its last start at most."""
    start = output("systemctl", "show", "--property=InvocationID", "--value", UNIT)
    # `--invocation=0` would fail where the journal has no entry.
    only = (f"_SYSTEMD_INVOCATION_ID={start}", f"--since=-{WINDOW_S}s")
    return output("journalctl", *only, "--output=short-unix", "--quiet") if start else ""


def read_cluster(url: str, ca_file: str) -> Cluster:
    """Ask this node's Patroni for the members."""
    context = ssl.create_default_context(cafile=ca_file)
    status, body = request("GET", f"{url}/cluster", 10, tls=context)
    if status != 200:
        raise ConnectionError(f"{url}/cluster: HTTP {status}")
    cluster: Cluster = json.loads(body)
    return cluster


def keep_data(data: Path, stale: Path) -> None:
    """Keep the data through hard links. They take space only once the clone is written."""
    size = int(output("du", "--summarize", "--block-size=1", data, user="postgres").split()[0])
    if shutil.disk_usage(data.parent).free < size + RESERVE_BYTES:
        sys.exit(
            f"No other standby streams, and {data.parent} has no space to keep the old data during a clone."
            " Free some space, or discard the old data with: patronictl reinit SITE NODE"
        )
    output("rm", "-rf", stale, user="postgres")
    output("cp", "--archive", "--link", data, stale, user="postgres")


def main() -> None:
    """Check the standby once, and recover it if it is stuck."""
    parser = argparse.ArgumentParser(description=__doc__)
    for option in ("--scope", "--name", "--url", "--ca"):
        parser.add_argument(option, required=True)
    parser.add_argument("--data", type=Path, required=True)
    options = parser.parse_args()
    stale = Path(f"{options.data}.stale")
    journal, now = read_journal(), time.time()
    if persists(DIVERGED, journal, now):
        print("PostgreSQL cannot start, as it has WAL that the primary lacks: restarting Patroni")
        # try-restart leaves a Patroni alone that an operator has stopped meanwhile.
        output("systemctl", "try-restart", UNIT)
    elif persists(LEFT_BEHIND, journal, now):
        cluster = read_cluster(options.url, options.ca)
        if blocker := clone_blocker(cluster, options.name):
            print(f"The standby needs a new clone, which has to wait: {blocker}")
            return
        if not streaming(cluster):
            keep_data(options.data, stale)
        print("The primary no longer has the WAL that this standby needs: cloning it", flush=True)
        reinit = ("reinit", "--force", "--", options.scope, options.name)
        print(output("patronictl", "-c", "/etc/patroni/patronictl.yaml", *reinit))
    elif stale.exists() and options.name in streaming(read_cluster(options.url, options.ca)):
        print(f"The standby streams again: deleting {stale}")
        output("rm", "-rf", stale, user="postgres")


if __name__ == "__main__":
    main()
