"""Run shell scripts on nodes over SSH, and power nodes off and on."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import time
from collections.abc import AsyncIterator
from dataclasses import dataclass
from tempfile import TemporaryDirectory
from typing import Protocol

from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.containers.model import LabError
from langflow_ha.controller.site.inventory import Node

# An SSH command gets no login shell, so its PATH may lack the sbin directories.
SEARCH_PATH = "export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


class RemoteError(Exception):
    """A command on a node failed or timed out. The message names the node, the command and its output."""


@dataclass(frozen=True, slots=True)
class Completed:
    """The exit code and output of a command."""

    code: int
    stdout: str
    stderr: str


class Remote(Protocol):
    """The node operations that the drills need. Tests replace them with a fake."""

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        """Run a shell script as root. Never raises for an exit code; raises RemoteError on a time-out."""

    def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        """Feed `stdin` to a command and yield its output lines until it exits or the connection breaks."""

    async def power_off(self, node: Node) -> float:
        """Cut the node's power and return the time of the power loss (seconds since the epoch)."""

    async def power_on(self, node: Node) -> None:
        """Power the node on, unless it is already on."""


async def execute(argv: list[str], stdin: str = "", timeout: float = 20.0) -> Completed:
    """Run a local program without a shell; kills it and raises RemoteError after `timeout` seconds."""
    process = await asyncio.create_subprocess_exec(
        *argv,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
    )
    try:
        out, error = await asyncio.wait_for(process.communicate(stdin.encode()), timeout)
    except TimeoutError:
        raise RemoteError(f"{' '.join(argv[-2:])}: no answer within {timeout:g} s") from None
    finally:
        await _end(process)
    return Completed(
        process.returncode or 0, out.decode(errors="replace"), error.decode(errors="replace")
    )


async def _end(process: asyncio.subprocess.Process) -> None:
    """Kill a process and wait until asyncio has its exit status.

    `process.kill()` polls first (bpo-38630), which can reap a process that has just exited before asyncio's watcher does: "Unknown child
    process pid …, returncode 255". `os.kill` is safe, because the PID stays reserved until the watcher reaps the process.
    """
    if process.returncode is None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(process.pid, signal.SIGKILL)
        await process.wait()


def _engine(*arguments: str) -> None:
    try:
        Engine().run(*arguments)
    except LabError as error:
        raise RemoteError(str(error)) from error


class SshRemote:
    """`Remote` over SSH. Power control uses the container engine in a lab, and SysRq on a real machine."""

    def __init__(self) -> None:
        # Keep the prefix short: a socket path is limited to 107 characters.
        self._sockets = TemporaryDirectory(prefix="lfha-")

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        """See `Remote.run`. The script is sent on standard input, so it does not appear in process lists.

        Calls to a node share one connection, because on a small machine a login costs more than most scripts.
        """
        ssh, *rest = node.command("/bin/bash -s")
        shared = ("ControlMaster=auto", f"ControlPath={self._sockets.name}/%C", "ControlPersist=20")
        options = [argument for option in shared for argument in ("-o", option)]
        return await execute(
            [ssh, *options, *rest], node.stdin(f"{SEARCH_PATH}\n{script}"), timeout
        )

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        """See `Remote.stream`."""
        process = await asyncio.create_subprocess_exec(
            *node.command(command),
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.DEVNULL,
        )
        try:
            if process.stdin is None or process.stdout is None:  # pragma: no cover
                raise RemoteError("no pipe to ssh")
            process.stdin.write(node.stdin(stdin).encode())
            process.stdin.close()
            while line := await process.stdout.readline():
                yield line.decode(errors="replace")
        finally:
            await _end(process)

    async def power_off(self, node: Node) -> float:
        """See `Remote.power_off`.

        SIGKILL to a container's init kills all its processes and removes its network namespace, so peers see no connection close, as in a
        power loss. A real machine is reset through SysRq and reboots by itself.
        """
        if node.container:
            await asyncio.to_thread(_engine, "kill", node.container)
            return time.time()
        guard = "systemd-detect-virt -q --container && { echo 'a container: SysRq would reset its host' >&2; exit 9; }"
        reset = "date +%s.%N; (sleep 0.3; echo b > /proc/sysrq-trigger) >/dev/null 2>&1 &"
        done = await self.run(node, f"{guard}\necho 1 > /proc/sys/kernel/sysrq\n{reset}\n")
        if done.code:
            raise RemoteError(f"{node.name}: {done.stderr.strip()}")
        return float(done.stdout.split()[0]) + 0.3

    async def power_on(self, node: Node) -> None:
        """See `Remote.power_on`."""
        if node.container:
            await asyncio.to_thread(_engine, "start", node.container)
