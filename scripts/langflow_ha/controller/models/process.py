"""A server process that outlives the command that started it, tracked by a pid file."""

from __future__ import annotations

import contextlib
import fcntl
import os
import signal
import subprocess
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

import httpx

from langflow_ha.controller.models.server import ModelError

START_S = 60.0
STOP_S = 5.0


def start(
    pid_file: Path, argv: Sequence[str], ready_url: str, environment: Mapping[str, str]
) -> None:
    """Start the server unless it runs, and wait until `ready_url` answers. Its log is beside the pid file."""
    pid_file.parent.mkdir(parents=True, exist_ok=True)
    log = pid_file.with_suffix(".log")
    with log.open("a") as output:
        # Two commands may want the server at the same moment.
        fcntl.flock(output, fcntl.LOCK_EX)
        try:
            if not running(pid_file):
                if _answers(ready_url):
                    raise ModelError(f"another server already answers at {ready_url}; stop it")
                child = subprocess.Popen(
                    argv,
                    env={**os.environ, **environment},
                    stdin=subprocess.DEVNULL,
                    stdout=output,
                    stderr=subprocess.STDOUT,
                    start_new_session=True,
                )
                pid_file.write_text(f"{child.pid} {_identity(child.pid)}", "ascii")
        except OSError as error:
            raise ModelError(f"cannot run {argv[0]}: {error}") from error
        finally:
            # The child inherits the descriptor, so closing it would not release the lock.
            fcntl.flock(output, fcntl.LOCK_UN)
    deadline = time.monotonic() + START_S
    while not _answers(ready_url):
        if not running(pid_file) or time.monotonic() > deadline:
            stop(pid_file)
            last = log.read_text("utf-8", "replace").strip().rpartition("\n")[2]
            raise ModelError(f"{ready_url} does not answer: {last} (see {log})")
        time.sleep(0.1)


def running(pid_file: Path) -> int:
    """Return the server's pid, or 0 if it has ended or another process now has that pid."""
    try:
        pid, _, identity = pid_file.read_text("ascii").partition(" ")
    except FileNotFoundError:
        return 0
    return int(pid) if identity and _identity(int(pid)) == identity else 0


def stop(pid_file: Path) -> None:
    """Stop the server and its children, if it runs."""
    if pid := running(pid_file):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(pid, signal.SIGTERM)
            deadline = time.monotonic() + STOP_S
            while running(pid_file) and time.monotonic() < deadline:
                time.sleep(0.05)
            if running(pid_file):
                os.killpg(pid, signal.SIGKILL)
    pid_file.unlink(missing_ok=True)


def _identity(pid: int) -> str:
    """Return boot id and start time of a live process (proc_pid_stat(5)), else ""."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text("utf-8").rpartition(")")[2].split()
    except (FileNotFoundError, ProcessLookupError):
        return ""
    boot = Path("/proc/sys/kernel/random/boot_id").read_text("ascii").strip()
    return "" if fields[0] == "Z" else f"{boot} {fields[19]}"


def _answers(url: str) -> bool:
    try:
        return httpx.get(url, timeout=2, trust_env=False).is_success
    except httpx.HTTPError:
        return False
