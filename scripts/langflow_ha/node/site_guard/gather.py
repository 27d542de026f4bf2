"""Observe Patroni, LangFlow and the guard's own files on a node."""

from __future__ import annotations

import hashlib
import json
import re
import ssl
import subprocess
from pathlib import Path

from langflow_ha.node.lib import strict
from langflow_ha.node.lib.files import read_state
from langflow_ha.node.lib.http_client import request
from langflow_ha.node.site_guard.config import STATE, Cluster, Config
from langflow_ha.node.site_guard.model import Member, Record, Release
from langflow_ha.node.site_guard.registers import TIMEOUT

SAVED = STATE / "record.json"
_FILES_PASS = Path("/var/lib/langflow-ha-site-files/last.json")


def member(address: str, tls: ssl.SSLContext) -> Member:
    """Ask one Patroni about its server."""
    try:
        status = json.loads(request("GET", f"https://{address}:8008/patroni", TIMEOUT, tls=tls)[1])
    except (OSError, ValueError):
        return Member()
    wal = status.get("xlog") or {}
    return Member(
        role=status.get("role", "") if wal else "",
        state=status.get("state", ""),
        streaming=status.get("replication_state") == "streaming",
        timeline=status.get("timeline") or 0,
        received=wal.get("location") or wal.get("received_location") or 0,
        replayed=wal.get("location") or wal.get("replayed_location") or 0,
        paused=bool(status.get("pause")),
    )


def roles(config: Config, site: Cluster) -> dict[str, str]:
    """Return the role of each running server of a site that answers, by address."""
    tls = ssl.create_default_context(cafile=config.tls.ca_file)
    return {address: role for address in site.databases if (role := member(address, tls).role)}


def saved_record() -> Record | None:
    """Return this node's copy of the record, or None if it has no intact one."""
    try:
        return strict.load(Record, SAVED)
    except (OSError, strict.ConfigError):
        return None


def release() -> Release | None:
    """Return what LangFlow would run on this node, or None before it is installed."""
    try:
        name = Path("/opt/langflow/current").readlink().name
        text = read_state(Path("/etc/langflow/langflow.env"))
    except OSError:
        return None
    values = dict(re.findall(r'^(\w+)="(.*)"$', text, re.MULTILINE))
    key = hashlib.sha256(values.get("LANGFLOW_SECRET_KEY", "").encode()).hexdigest()[:8]
    return Release(name, Path(values.get("LANGFLOW_COMPONENTS_PATH", "")).name, key)


def files_copied_at() -> float | None:
    """Return when this node's last complete copy of the files started."""
    try:
        return float(json.loads(_FILES_PASS.read_bytes())["started"])
    except (OSError, ValueError, KeyError):
        return None


def unit_state(unit: str) -> str:
    """Return systemd's ActiveState of a unit."""
    return subprocess.run(
        ["systemctl", "is-active", unit], capture_output=True, text=True, check=False, timeout=10
    ).stdout.strip()


def langflow_state() -> str:
    """Return the ActiveState of LangFlow, which counts as stopped only when its tenants have stopped too."""
    state, stopped = unit_state("langflow.service"), {"inactive", "failed"}
    if state in stopped and (tenants := set(unit_state("langflow@*.service").split()) - stopped):
        return "deactivating" if "deactivating" in tenants else "only tenants"
    return state


def postgres_runs(config: Config) -> bool:
    """Tell whether a server runs on the data directory, with or without Patroni."""
    try:
        pid = int((Path(config.data_directory) / "postmaster.pid").read_text().split()[0])
        return Path(f"/proc/{abs(pid)}/comm").read_text().strip() == "postgres"
    except (OSError, ValueError, IndexError):
        return False
