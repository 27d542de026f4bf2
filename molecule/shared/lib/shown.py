"""Run a command, and record what it exposes: Ansible's most verbose output, and the command line of every process.

    shown.py DIRECTORY COMMAND…

A lab's nodes are containers, so their processes are visible here too.
molecule/shared/tests/test_shown.py searches the record for the lab's secrets. They are generated
for each lab, so every match is a leak.
"""

from __future__ import annotations

import configparser
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from langflow_ha import ROOT

DIRECTORY = "SHOWN_DIRECTORY"
"""The environment variable that gives the command the directory of the record."""
OUTPUT, RESULTS, COMMAND_LINES = "output", "results", "command-lines"
PAUSE_S = 0.05
LOOKS = 3
"""How many times each command line is read. A new process has its parent's command line until it calls exec."""
BEFORE_EXEC = (b"(", b"/usr/lib/systemd/systemd-executor")
"""How a service's command line starts while systemd sets it up, which can outlast those reads."""


def environment(directory: Path) -> dict[str, str]:
    """Return the environment that makes Ansible log its output with diffs, and each result at the highest verbosity."""
    settings = configparser.ConfigParser(interpolation=None)
    settings.read(ROOT / "ansible.cfg")
    callbacks = settings["defaults"]["callbacks_enabled"]
    return {
        DIRECTORY: str(directory),
        "ANSIBLE_DIFF_ALWAYS": "1",
        "ANSIBLE_LOG_PATH": str(directory / OUTPUT),
        "ANSIBLE_CALLBACKS_ENABLED": f"{callbacks}, ansible.posix.profile_tasks, community.general.log_plays",
        "ANSIBLE_LOG_FOLDER": str(directory / RESULTS),
    }


def command_lines(looks: dict[str, int]) -> set[bytes]:
    """Return the command lines of new processes. `looks` counts the reads of each process between calls."""
    running = {entry.name for entry in os.scandir("/proc") if entry.name.isdigit()}
    for gone in looks.keys() - running:
        del looks[gone]
    found = set()
    for process in running:
        if looks.get(process, 0) < LOOKS:
            looks[process] = looks.get(process, 0) + 1
            # The process may have exited meanwhile.
            with suppress(OSError):
                line = Path("/proc", process, "cmdline").read_bytes()
                if line.startswith(BEFORE_EXEC):
                    looks[process] = 0
                found.add(line.replace(b"\0", b" ").replace(b"\n", b" ") + b"\n")
    return found


def watch(directory: Path, command: list[str]) -> int:
    """Run the command, watch it until it ends, and return its exit code."""
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    looks: dict[str, int] = {}
    seen: set[bytes] = set()
    running = subprocess.Popen(command, env={**os.environ, **environment(directory)})
    # Leave the handling of Ctrl-C to the command.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    with (directory / COMMAND_LINES).open("wb", buffering=0) as file:
        while running.poll() is None:
            new = command_lines(looks) - seen
            seen |= new
            file.write(b"".join(new))
            time.sleep(PAUSE_S)
    return running.returncode


def findings(directory: Path, secrets: Mapping[str, str]) -> list[str]:
    """Return which secret is in which file, with the beginning of the first line that has it."""
    found = []
    for file in sorted(path for path in directory.rglob("*") if path.is_file()):
        text = file.read_text("utf-8", errors="replace")
        for name, value in secrets.items():
            before, shown, _ = text.partition(value)
            if shown:
                found.append(f"{file.name}: {name}: {before.rpartition(chr(10))[2][:200]}")
    return found


if __name__ == "__main__":
    sys.exit(watch(Path(sys.argv[1]).resolve(), sys.argv[2:]))
