"""Probe whether the shared directory is writable, using a worker process that may hang instead of the agent.

A file operation on a hung NFS mount blocks until the server returns. It cannot time out, and the process may be unkillable. A worker
therefore does the write, and the agent waits only for its response, never for its exit.

The worker is reused while it responds, because a new interpreter every second would cost more than the rest of the agent. A worker that
hangs for long is killed and replaced, because the cause may be gone, for example after a forced unmount. The number of unkillable workers
is capped.
"""

from __future__ import annotations

import errno
import os
import socket
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

from langflow_ha.node.lib import launch

_REPLACE_AFTER = 30.0
"""Seconds without an answer after which a worker is replaced."""
_MOST_WORKERS = 3
_LONGEST_ANSWER = 4096


class Worker:
    """A process that writes to the share on request."""

    def __init__(self, command: Sequence[str]) -> None:
        # SOCK_SEQPACKET preserves message boundaries, so responses never split or merge.
        self.link, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        with theirs:
            self.process = subprocess.Popen(command, stdin=theirs.fileno(), stdout=theirs.fileno())
        self.asked_at: float | None = None
        """When the pending request was sent; None if there is none."""

    def alive(self) -> bool:
        """Return whether the process is running, and reap it if it has exited."""
        return self.process.poll() is None

    def ask(self, now: float) -> None:
        """Request a write. If the worker has just died, `answer` reports that."""
        self.asked_at = now
        with suppress(BrokenPipeError):
            self.link.send(b"\n")

    def answer(self, left: float) -> str:
        """Return the response, or "" if the worker is dead. Raises `TimeoutError` after `left` seconds."""
        self.link.settimeout(max(left, 0.001))
        try:
            reply = self.link.recv(_LONGEST_ANSWER)
        except ConnectionResetError:
            reply = b""
        self.asked_at = None
        return reply.decode("utf-8", "replace").strip()

    def give_up(self) -> None:
        """Kill the worker without waiting. A process in uninterruptible sleep dies only when it wakes."""
        self.process.kill()
        self.link.close()


class Writer:
    """Writes to one file on request. Not thread-safe."""

    def __init__(
        self,
        path: str,
        start: Callable[[Sequence[str]], Worker] = Worker,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        self._command = launch.command("share-writer", path)
        self._start = start
        self._clock = clock
        self._worker: Worker | None = None
        self._given_up: list[Worker] = []

    def write(self, timeout: float) -> None:
        """Write, and return when the server has it on disk.

        Raises `OSError` with the cause; `TimeoutError` when there is no answer after `timeout` s.
        """
        end = self._clock() + timeout
        worker = self._ready_worker()
        if worker.asked_at is not None:
            # Discard the late response to an earlier request.
            worker.answer(end - self._clock())
        worker.ask(self._clock())
        code, _, text = worker.answer(end - self._clock()).partition(" ")
        if not code:
            raise ConnectionError("the process that writes to the share has died")
        if code != "0":
            # Not OSError(code, …): ETIMEDOUT from the server would become a TimeoutError, which means no response.
            raise ConnectionError(text)

    def _ready_worker(self) -> Worker:
        self._given_up = [worker for worker in self._given_up if worker.alive()]
        worker = self._worker
        if worker is not None and worker.alive() and not self._should_replace(worker):
            return worker
        if worker is not None:
            worker.give_up()
            self._given_up.append(worker)
        self._worker = self._start(self._command)
        return self._worker

    def _should_replace(self, worker: Worker) -> bool:
        """Return whether the worker has hung for long and the cap allows another one."""
        since = worker.asked_at
        long = since is not None and self._clock() - since >= _REPLACE_AFTER
        return long and len(self._given_up) + 1 < _MOST_WORKERS


def write_through(path: str) -> None:
    """Write the time to the file and wait until the server has it on disk.

    The directory is never created, because a missing directory means that the share is not mounted.
    """
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_CLOEXEC, 0o666)
    try:
        os.pwrite(descriptor, f"{time.time():.3f}\n".encode("ascii"), 0)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def explain(error: OSError) -> str:
    """Explain what a file system error means for the share."""
    meaning = {
        errno.ENOENT: "it is not mounted, or its `health` directory is missing",
        errno.ESTALE: "the mount is stale; mount it again",
        errno.EROFS: "the share is read-only",
        errno.EACCES: "its `health` directory is not writable by all users",
        errno.ENOSPC: "it is full",
    }.get(error.errno or 0)
    return f"{error.strerror}: {meaning}" if meaning else str(error.strerror or error)


def main() -> int:
    """Run the worker: for each input byte, write once and respond with 0, or with an errno and its explanation."""
    # Both the agent and root (in a manual check) write the file, and the server maps root to nobody.
    os.umask(0)
    while os.read(0, 1):
        answer = "0"
        try:
            write_through(sys.argv[1])
        except OSError as error:
            answer = f"{error.errno or errno.EIO} {explain(error)}"
        os.write(1, answer.encode())
    return 0


if __name__ == "__main__":
    sys.exit(main())
