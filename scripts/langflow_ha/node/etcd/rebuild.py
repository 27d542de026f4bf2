"""Replace an etcd member whose data is damaged by an empty one, which copies the data from the others.

etcd.service runs this as root after etcd has ended. A member must not return with less than it acknowledged, so it gets a new identity.
The data is moved last: after an interruption, it has a removed identity and cannot do harm.
A marker in it lets the next run tell its own removal of the member from an operator's, and resume.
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
MARKER = "rebuilding"
"""Holds the IDs of all members before the removal, this member's first."""
TRIES, TRY_S = 15, 2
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


def write(file: Path, text: str) -> None:
    """Replace a file atomically and durably, without following a link in its place."""
    new = file.with_name(f"{file.name}.new")
    new.unlink(missing_ok=True)
    with new.open("x") as stream:
        stream.write(text)
        stream.flush()
        os.fchmod(stream.fileno(), 0o644)
        os.fsync(stream.fileno())
    new.replace(file)
    directory = os.open(file.parent, os.O_RDONLY)
    os.fsync(directory)
    os.close(directory)


def list_members(client: Mapping[str, str]) -> list[dict[str, Any]]:
    """Return the cluster's members."""
    listed = json.loads(output("etcdctl", "member", "list", "--write-out=json", env=client))
    return list(listed["members"])


def is_added(member: Mapping[str, Any], peer_url: str) -> bool:
    """Tell whether this is the new identity, which has no name until it has started."""
    return not member.get("name") and member["peerURLs"] == [peer_url]


def add(client: Mapping[str, str], name: str, peer_url: str) -> None:
    """Add the member unless that is done. etcd refuses until the others have been connected for five seconds."""
    for tries_left in reversed(range(TRIES)):
        try:
            if not any(is_added(member, peer_url) for member in list_members(client)):
                output("etcdctl", "member", "add", name, f"--peer-urls={peer_url}", env=client)
            return
        except subprocess.CalledProcessError:
            if not tries_left:
                raise
            time.sleep(TRY_S)


def rebuild(own: Mapping[str, str], settings: Path, *, damaged: bool = True) -> str:
    """Rebuild the member if that is safe, and return what happened. `own` has the member's settings."""
    data = Path(own["ETCD_DATA_DIR"], "member")
    kept, marker = data.with_suffix(".damaged"), data / MARKER
    before = marker.read_text().split() if marker.exists() else []
    if not before and kept.exists() and time.time() - kept.stat().st_ctime < PAUSE_S:
        return f"not rebuilding etcd twice in a day; check the disk, then remove {kept}"
    name, peer_url = own["ETCD_NAME"], own["ETCD_INITIAL_ADVERTISE_PEER_URLS"]
    client = dict(re.findall(r"^(\w+)=(.*)$", (settings / "etcdctl.env").read_text(), re.M))
    others = set(client["ETCDCTL_ENDPOINTS"].split(",")) - {own["ETCD_ADVERTISE_CLIENT_URLS"]}
    if not others:
        return "not rebuilding etcd, because no other member has its data"
    client |= {"ETCDCTL_ENDPOINTS": ",".join(sorted(others)), "PATH": own["PATH"]}

    output("etcdctl", "endpoint", "health", env=client)
    listed = {f"{m['ID']:x}": m for m in list_members(client) if not is_added(m, peer_url)}
    member = own_id(list(listed.values()), name, peer_url)
    if member and before[:1] in ([], [member]):
        if not damaged:
            return "not rebuilding etcd, because it has not crashed on damaged data again"
        del listed[member]
        write(marker, " ".join([member, *listed]))
        output("etcdctl", "member", "remove", member, env=client)
    elif set(before[1:]) != set(listed):
        return f"not rebuilding etcd, because the cluster has no member {name} at {peer_url} with this data"
    add(client, name, peer_url)
    peers = [f"{m['name']}={url}" for m in listed.values() for url in m["peerURLs"]]
    cluster = ",".join([*peers, f"{name}={peer_url}"])
    joining = f'ETCD_INITIAL_CLUSTER="{cluster}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n'
    write(settings / "bootstrap.env", joining)
    shutil.rmtree(kept, ignore_errors=True)
    data.rename(kept)
    return f"etcd's data was damaged and is kept as {kept}; {name} joins as a new member"


def main(own: Mapping[str, str]) -> None:
    """Start a rebuild after repeated crashes, or resume one unless etcd was stopped by a signal."""
    damaged = own.get("SERVICE_RESULT") == "exit-code" and crashes(read_journal()) >= CRASHES
    exited = own.get("EXIT_CODE") == "exited"
    if damaged or (exited and Path(own["ETCD_DATA_DIR"], "member", MARKER).exists()):
        print(rebuild(own, SETTINGS, damaged=damaged))


if __name__ == "__main__":
    try:
        main(os.environ)
    except subprocess.CalledProcessError as error:
        sys.exit(f"could not rebuild etcd: `{' '.join(error.cmd)}` failed")
