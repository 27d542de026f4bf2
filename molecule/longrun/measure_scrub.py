"""Measure MinIO's scrub and heal on generated files. A benchmark, not a test.

    python3 molecule/longrun/measure_scrub.py .artefacts/MINIO_BINARY --files 100000 --directory /dev/shm

It needs `minio-client`. One MinIO on the loopback address has all six drives, and the files have 1 KB of random bytes each.
CPU time and peak memory are given for MinIO, and for the job with its client.
"""

from __future__ import annotations

import argparse
import contextlib
import os
import resource
import secrets
import shutil
import socket
import subprocess
import tempfile
import threading
from collections.abc import Callable
from pathlib import Path

from langflow_ha.node.minio import store_heal


def cpu_seconds(server: int) -> tuple[float, float]:
    """Return the CPU time of MinIO, and of this process with the clients that have ended."""
    ticks = Path(f"/proc/{server}/stat").read_text().rpartition(")")[2].split()[11:13]
    own = (resource.getrusage(who) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK"), sum(u[0] + u[1] for u in own)


def anonymous_mib(pid: int | str) -> int:
    with contextlib.suppress(OSError, IndexError):
        return int(Path(f"/proc/{pid}/status").read_text().split("RssAnon:")[1].split()[0]) >> 10
    return 0


def measure(name: str, server: int, job: Callable[[], None]) -> None:
    """Run the job, and print its row of the table."""
    peaks, done = [0, 0], threading.Event()

    def sample() -> None:
        children = Path(f"/proc/self/task/{os.getpid()}/children")
        while not done.wait(0.2):
            own = {"self", *children.read_text().split()} - {str(server)}
            peaks[:] = map(max, peaks, (anonymous_mib(server), sum(map(anonymous_mib, own))))

    before = cpu_seconds(server)
    threading.Thread(target=sample, daemon=True).start()
    with open(os.devnull, "w") as quiet, contextlib.redirect_stdout(quiet):  # noqa: PTH123
        job()
    done.set()
    used = zip(before, cpu_seconds(server), peaks, strict=True)
    cells = (f"{end - start:.0f} s, {peak} MiB" for start, end, peak in used)
    print("|", " | ".join([name, *cells]), "|", flush=True)


def populate(base: Path, files: int) -> None:
    for number in range(files):
        file = base / f"files/{number // 100}/{number}"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(os.urandom(1000))
    for command in (("mb", "--with-versioning"), ("mirror", f"{base}/files")):
        subprocess.run(
            [*store_heal.CLIENT, *command, "ha/data"], stdout=subprocess.DEVNULL, check=True
        )
    shutil.rmtree(base / "files")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("minio")
    parser.add_argument("--files", type=int, default=10_000)
    parser.add_argument("--directory")
    given = parser.parse_args()
    with socket.create_server(("127.0.0.1", 0)) as free:
        address, password = f"127.0.0.1:{free.getsockname()[1]}", secrets.token_hex(16)
    os.environ |= {"MINIO_ROOT_USER": "measure", "MINIO_ROOT_PASSWORD": password}
    os.environ |= {"MINIO_CI_CD": "on", "MINIO_UPDATE": "off", "MINIO_BROWSER": "off"}
    os.environ["MC_HOST_ha"] = f"http://measure:{password}@{address}"  # noqa: SIM112
    with tempfile.TemporaryDirectory(dir=given.directory) as name:
        base, store_heal.CLIENT_DIRECTORY = Path(name), name
        store_heal.CLIENT = ["minio-client", "--config-dir", name, "--json", "--no-color"]
        command = [given.minio, "server", "--quiet", f"--address={address}", f"{base}/d{{1...6}}"]
        with subprocess.Popen(command) as server:
            try:
                subprocess.run([*store_heal.CLIENT, "ready", "ha"], capture_output=True, check=True)
                populate(base, given.files)
                measure("scrub", server.pid, lambda: store_heal.scrub([], "deep"))
                for directory in base.glob("d[56]/data/*"):
                    shutil.rmtree(directory)
                measure(
                    "heal of all files", server.pid, lambda: store_heal.heal_since(0, lambda: True)
                )
                assert sum(1 for _ in base.glob("d6/data/*/*/xl.meta")) == given.files
            finally:
                server.terminate()


if __name__ == "__main__":
    main()
