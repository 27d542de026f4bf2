"""Patroni's pg_rewind. It first copies the WAL that only this member has to DATA.rewound/TIMELINE-POSITION.

If no copy can be made, the rewind goes on: after a failed rewind, Patroni deletes the whole data directory.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

KEPT_COPIES = 3
FORK = re.compile(r"diverged at WAL location (\S+) on timeline (\d+)")
ENDS = ("Latest checkpoint location", "Minimum recovery ending location")
"""The WAL of a stopped primary ends at the first, and that of a stopped standby at the second."""


def output(*command: str) -> str:
    """Return all that a command prints, even if it fails."""
    done = subprocess.run(command, capture_output=True, check=False)
    return (done.stdout + done.stderr).decode(errors="replace")


def position(lsn: str) -> int:
    """Parse a WAL location."""
    high, low = lsn.split("/")
    return (int(high, 16) << 32) + int(low, 16)


def diverged(names: list[str], fork: str, timeline: int, control: dict[str, str]) -> list[str]:
    """Return the segments from the fork to the end of the WAL. Later ones are only preallocated."""
    size, end = int(control["Bytes per WAL segment"]), max(position(control[key]) for key in ENDS)
    return [
        name
        for name in names
        if re.fullmatch("[0-9A-F]{24}", name)
        and int(name[:8], 16) >= timeline
        and position(fork) - size < (int(name[8:16], 16) << 32) + int(name[16:], 16) * size <= end
    ]


def store(files: list[Path], copy: Path) -> None:
    """Create a complete copy or none, and only then delete the oldest."""
    partial = copy.with_name("partial")
    shutil.rmtree(partial, ignore_errors=True)
    partial.mkdir(parents=True)
    if 2 * sum(file.stat().st_size for file in files) > shutil.disk_usage(partial).free:
        raise OSError("it would take over half of the free disk space")
    copied = [shutil.copy(file, partial) for file in files]
    subprocess.run(["/bin/sync", *copied, partial], check=True)
    partial.rename(copy)
    subprocess.run(["/bin/sync", copy.parent, copy.parent.parent], check=True)
    others = sorted(set(copy.parent.iterdir()) - {copy}, key=os.path.getmtime, reverse=True)
    for old in others[KEPT_COPIES - 1 :]:
        shutil.rmtree(old)


def keep(data: Path, arguments: list[str]) -> None:
    """Copy the diverged WAL, unless an interrupted rewind has done so. That one may have overwritten it since."""
    trial = output("pg_rewind", "--dry-run", *arguments)
    if not (fork := FORK.search(trial)) or "no rewind required" in trial:
        return
    copy = Path(f"{data}.rewound", f"{fork[2]}-{fork[1].replace('/', '-')}")
    if not copy.exists():
        control = dict(re.findall(r"(.+?): +(.*)", output("pg_controldata", str(data))))
        files = {file.name: file for file in (data / "pg_wal").iterdir()}
        store([files[name] for name in diverged(list(files), fork[1], int(fork[2]), control)], copy)
    print(f"the WAL from {fork[1]} on is kept in {copy}", flush=True)


def main(arguments: list[str]) -> None:
    """Keep the WAL, and become the pg_rewind of the data directory's version."""
    # Patroni tests for the program with --help.
    if "-D" not in arguments:
        print(__doc__)
        return
    data = Path(arguments[arguments.index("-D") + 1])
    version = (data / "PG_VERSION").read_text().strip()
    os.environ.update(
        PATH=":".join([f"/usr/lib/postgresql/{version}/bin", *os.get_exec_path()]), LC_ALL="C"
    )
    try:
        keep(data, arguments)
    except (OSError, KeyError, ValueError, subprocess.CalledProcessError) as error:
        print(f"the diverged WAL is not kept: {error}", file=sys.stderr, flush=True)
    os.execvp("pg_rewind", ["pg_rewind", *arguments])  # noqa: S606 - PATH is set above


if __name__ == "__main__":
    main(sys.argv[1:])
