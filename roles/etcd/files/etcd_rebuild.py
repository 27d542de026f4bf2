#!/usr/bin/python3
"""Replace an etcd member whose data is damaged by an empty one, which copies the data from the others.

etcd.service runs this as root after etcd has ended. A member must not return with less than it acknowledged, so it gets a new identity.
The data is moved last: after an interruption, it has a removed identity and cannot do harm.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

SETTINGS = Path("/etc/etcd")
CRASHES = 3
"""Within two minutes. A single panic can be a bug of etcd."""
PAUSE_S = 24 * 3600
"""Damage that returns sooner has a cause that a rebuild does not fix."""
DAMAGE = re.compile(
    r"(?!.*(no space left|read-only file system|permission denied))"
    r'(panic: |fatal error: fault|\{"level":"fatal".*"error":"[^"]*(wal|snap|corrupt|inconsistent))'
)


def crashes(journal: Iterable[Mapping[str, Any]]) -> int:
    """Count the starts of etcd that ended on damaged data."""
    damaged = (entry for entry in journal if DAMAGE.match(str(entry["MESSAGE"])))
    return len({entry.get("_SYSTEMD_INVOCATION_ID") for entry in damaged})


def own_id(members: list[dict[str, Any]], name: str, peer_url: str) -> str:
    """Return this member's ID, or "" if an operator has removed or replaced it."""
    own = (m for m in members if (m.get("name"), m["peerURLs"]) == (name, [peer_url]))
    return next((f"{member['ID']:x}" for member in own), "")


def output(*command: str, env: Mapping[str, str] | None = None) -> str:
    """Return a command's output; raises CalledProcessError."""
    return subprocess.run(command, env=env, stdout=subprocess.PIPE, text=True, check=True).stdout


def read_journal() -> list[dict[str, Any]]:
    """Return etcd's messages of the last two minutes."""
    lines = output("journalctl", "--unit=etcd.service", "--since=-2min", "--output=json", "--all")
    return [json.loads(line) for line in lines.splitlines()]


def rebuild(own: Mapping[str, str], settings: Path) -> str:
    """Rebuild the member if that is safe, and return what happened. `own` has the member's settings."""
    data = Path(own["ETCD_DATA_DIR"], "member")
    kept = data.with_suffix(".damaged")
    if kept.exists() and time.time() - kept.stat().st_ctime < PAUSE_S:
        return f"not rebuilding etcd twice in a day; check the disk, then remove {kept}"
    name, peer_url = own["ETCD_NAME"], own["ETCD_INITIAL_ADVERTISE_PEER_URLS"]
    client = dict(re.findall(r"^(\w+)=(.*)$", (settings / "etcdctl.env").read_text(), re.M))
    others = set(client["ETCDCTL_ENDPOINTS"].split(",")) - {own["ETCD_ADVERTISE_CLIENT_URLS"]}
    if not others:
        return "not rebuilding etcd, because no other member has its data"
    client |= {"ETCDCTL_ENDPOINTS": ",".join(sorted(others)), "PATH": own["PATH"]}

    output("etcdctl", "endpoint", "health", env=client)
    listed = json.loads(output("etcdctl", "member", "list", "--write-out=json", env=client))
    if not (member := own_id(listed["members"], name, peer_url)):
        return f"not rebuilding etcd, because the cluster has no member {name} at {peer_url}"
    output("etcdctl", "member", "remove", member, env=client)
    added = output("etcdctl", "member", "add", name, f"--peer-urls={peer_url}", env=client)
    with (settings / "bootstrap.env").open("w") as bootstrap:
        bootstrap.writelines(re.findall(r"^ETCD_INITIAL_CLUSTER\w*=.*\n", added, re.M))
        bootstrap.flush()
        os.fsync(bootstrap.fileno())
    shutil.rmtree(kept, ignore_errors=True)
    data.rename(kept)
    return f"etcd's data was damaged and is kept as {kept}; {name} joins as a new member"


if __name__ == "__main__" and os.environ.get("SERVICE_RESULT") == "exit-code":
    try:
        if crashes(read_journal()) >= CRASHES:
            print(rebuild(os.environ, SETTINGS))
    except subprocess.CalledProcessError as error:
        sys.exit(f"could not rebuild etcd: `{' '.join(error.cmd)}` failed")
