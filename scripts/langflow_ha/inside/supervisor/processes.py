"""What the master reads from a worker's process, and does to it."""

import ctypes
import os
import socket
from contextlib import suppress
from pathlib import Path

from langflow_ha.inside.supervisor.accounting import Sample, Thread
from langflow_ha.inside.supervisor.scoreboard import Activity, Entry, Scoreboard

NICENESS = 10
_TICKS, _PAGE = os.sysconf("SC_CLK_TCK"), os.sysconf("SC_PAGE_SIZE")
# Not every build of Python has os.pidfd_open.
_PIDFD_OPEN, _PIDFD_GETFD = 434, 438


def _stat(path: str) -> tuple[str, float, int]:
    """Return the state, the CPU time and the resident memory: proc_pid_stat(5)."""
    fields = Path(path).read_bytes().rpartition(b")")[2].split()
    return fields[0].decode(), (int(fields[11]) + int(fields[12])) / _TICKS, int(fields[21]) * _PAGE


def sample(pid: int, scoreboard: Scoreboard) -> Sample:
    """Raises OSError if the process has just ended."""
    activities: dict[int, Activity | None] = {pid: None, **dict(scoreboard.activities())}
    threads = {}
    for id_, activity in activities.items():
        # The thread has just ended, or belongs to a process that a run has forked.
        with suppress(OSError):
            state, cpu, _ = _stat(f"/proc/{pid}/task/{id_}/stat")
            threads[id_] = Thread(activity, cpu, state)
    _, cpu, memory = _stat(f"/proc/{pid}/stat")
    if pid not in threads:
        raise ProcessLookupError(pid)
    return Sample(
        pid, scoreboard.from_worker.callbacks, scoreboard.from_worker.imports, cpu, memory, threads
    )


def mark_expendable(pid: int) -> None:
    """Make a worker the first that the kernel kills for want of memory."""
    with suppress(OSError):
        Path(f"/proc/{pid}/oom_score_adj").write_text("1000")


def demote(pid: int) -> None:
    """Make a worker yield the CPU. That cannot be undone."""
    with suppress(OSError):
        for thread in Path(f"/proc/{pid}/task").iterdir():
            with suppress(OSError):
                os.setpriority(os.PRIO_PROCESS, int(thread.name), NICENESS)


def kill(pid: int) -> None:
    """Kill a worker and the processes that its runs have started."""
    import psutil

    with suppress(psutil.Error):
        worker = psutil.Process(pid)
        for process in [worker, *worker.children(recursive=True)]:
            with suppress(psutil.Error):
                process.kill()


def answer(client: socket.socket, text: bytes) -> None:
    """Send the rest of an answer, and end the connection."""
    with client, suppress(OSError):
        client.send(text, socket.MSG_DONTWAIT)
        client.shutdown(socket.SHUT_WR)


def client_of(pid: int, entry: Entry) -> socket.socket | None:
    """Borrow the socket on which a client waits, because a frozen worker cannot say why it is killed."""
    syscall = ctypes.CDLL(None).syscall
    with suppress(OSError):
        process = syscall(_PIDFD_OPEN, pid, 0)
        descriptor = syscall(_PIDFD_GETFD, process, entry.client, 0)
        os.close(process)
        # The client may have left, and another may have its descriptor.
        if os.fstat(descriptor).st_ino == entry.inode:
            return socket.socket(fileno=descriptor)
        os.close(descriptor)
    return None
