"""Run PostgreSQL's own programs on this node, as the user postgres."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from langflow_ha.node.site_guard.config import SLOT, Config

RESERVE_BYTES = 2 << 30
"""Disk space that a second copy of the data must leave free."""
PATRONI = Path("/etc/patroni/config.yml")
PORT = 5432


@dataclass(frozen=True, slots=True)
class Data:
    """The state recorded in a data directory."""

    system: str
    state: str
    """As pg_controldata prints it: `shut down`, `in production`, `shut down in recovery`, …"""
    checkpoint: int
    history: tuple[int, ...]
    """The WAL positions at which its timelines started, oldest first."""


def program(
    config: Config,
    name: str,
    *arguments: str | Path,
    into: IO[bytes] | None = None,
    timeout: float | None = None,
) -> str:
    """Run one of PostgreSQL's programs and return its output, unless that goes `into` a file. Raises `SubprocessError`."""
    done = subprocess.run(
        [Path(config.bin_directory) / name, *arguments],
        stdout=into or subprocess.PIPE,
        stderr=subprocess.PIPE,
        check=True,
        timeout=timeout,
        user="postgres",
        group="postgres",
        extra_groups=[],
        cwd="/",
        env={"LC_ALL": "C", "PGCLIENTENCODING": "UTF8"},
    )
    return (done.stdout or b"").decode().strip()


def _query(config: Config, statement: str) -> str:
    return program(config, "psql", "-XAt", "-d", "postgres", "-c", statement, timeout=5)


def position(text: str) -> int:
    """Convert a WAL position such as `0/3000060` to bytes."""
    high, low = text.split("/")
    return int(high, 16) << 32 | int(low, 16)


def oldest_transaction(config: Config) -> int:
    """Return the oldest transaction whose end this standby has not replayed."""
    return int(_query(config, "SELECT pg_snapshot_xmin(pg_current_snapshot())"))


def drop_lost_slot(config: Config) -> None:
    """Drop the other site's slot if it has exceeded its size. Patroni 4.0 replaces only a missing slot."""
    lost = f"slot_name = '{SLOT}' AND wal_status = 'lost' AND NOT active"
    drop = "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE "
    _query(config, drop + lost)


def check_source(config: Config) -> None:
    """Log in to the other site's primary as a clone would. Raises `OSError` or `SubprocessError`."""
    login = re.search(r'replication:\n +username: (".*")\n +password: (".*")', PATRONI.read_text())
    if login is None:
        raise OSError(f"{PATRONI} has no replication login")
    environment = {
        "PGHOST": ",".join(config.peer.databases),
        "PGPORT": str(PORT),
        "PGUSER": json.loads(login[1]),
        "PGPASSWORD": json.loads(login[2]),
        "PGSSLMODE": "verify-full",
        "PGSSLROOTCERT": config.tls.ca_file,
        "PGTARGETSESSIONATTRS": "primary",
        "PGCONNECT_TIMEOUT": "5",
    }
    psql = [
        f"{config.bin_directory}/psql",
        "-Xw",
        "-d",
        "replication=true",
        "-c",
        "IDENTIFY_SYSTEM",
    ]
    subprocess.run(psql, env=environment, capture_output=True, check=True, timeout=35)


def clone_replica(config: Config) -> None:
    """Let Patroni clone this member from its own site. Patroni refuses that for a leader, and without one."""
    reinit = ["reinit", "--force", "--", config.site.name, config.node]
    patronictl = ["patronictl", "-c", "/etc/patroni/patronictl.yaml"]
    subprocess.run([*patronictl, *reinit], capture_output=True, check=True, timeout=35)


def inspect(config: Config) -> Data | None:
    """Read the data directory's control file and newest timeline history; None if it has no data."""
    directory = Path(config.data_directory)
    if not (directory / "global" / "pg_control").exists():
        return None
    text = program(config, "pg_controldata", directory, timeout=10)
    control = dict(re.findall(r"^([^:]+): +(.*)$", text, re.MULTILINE))
    newest = sorted((directory / "pg_wal").glob("*.history"))[-1:]
    forks = [at for file in newest for at in re.findall(r"^\d+\s+(\S+)", file.read_text(), re.M)]
    return Data(
        system=control["Database system identifier"],
        state=control["Database cluster state"],
        checkpoint=position(control["Latest checkpoint location"]),
        history=tuple(map(position, forks)),
    )


def size(directory: Path) -> int:
    """Return the bytes in a directory tree."""
    return sum((Path(top) / f).lstat().st_size for top, _, fs in os.walk(directory) for f in fs)


def discard(config: Config) -> None:
    """Remove the data directory for a new clone. If there is space, it is kept until the clone streams."""
    directory = Path(config.data_directory)
    if not directory.exists():
        return
    # patroni-stuck-standby deletes this name once the member streams.
    stale = Path(f"{directory}.stale")
    if stale.exists():
        # A clone writes the control file last. An unfinished one must not replace the copy from before it.
        if not (directory / "global" / "pg_control").exists():
            shutil.rmtree(directory)
            return
        shutil.rmtree(stale)
    directory.rename(stale)
    if shutil.disk_usage(stale).free < size(stale) + RESERVE_BYTES:
        shutil.rmtree(stale)
