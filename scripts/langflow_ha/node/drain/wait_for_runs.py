"""Wait until the drained LangFlow processes of this node execute no run, and print what is left at the timeout.

This runs as root, and flow code can write the workers' files. A bad file can prolong the wait to its timeout, but
cannot fail it, expose another file or put free text into the output.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import stat
import time
from collections.abc import Iterator
from itertools import islice
from pathlib import Path

MAX_BYTES = 1 << 20
MAX_FILES = 1000
MAX_LINES = 20


def running_instances(runtime: Path, tenant: str) -> list[str]:
    """Return the names of the running units without their suffix, such as `langflow@acme`."""
    patterns = [f"langflow@{tenant}"] if tenant else ["langflow", "langflow@*"]
    return sorted(
        link.stem.removeprefix("invocation:")
        for link in (runtime / "systemd/units").glob("invocation:langflow*.service")
        if any(link.match(f"invocation:{pattern}.service") for pattern in patterns)
    )


def worker_files(directory: Path) -> Iterator[Path]:
    """Yield the files of live workers. A killed worker leaves its file behind."""
    with os.scandir(directory) as entries:
        for entry in islice(entries, MAX_FILES):
            named = re.fullmatch(r"runs-([0-9]{1,9})\.json", entry.name)
            if named and Path("/proc", named[1]).exists():
                yield Path(entry.path)


def read_document(path: Path) -> object:
    """Return the JSON in a regular file, or None."""
    try:
        descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
        try:
            regular = stat.S_ISREG(os.fstat(descriptor).st_mode)
            return json.loads(os.read(descriptor, MAX_BYTES)) if regular else None
        finally:
            os.close(descriptor)
    except (OSError, ValueError, RecursionError):
        return None


def describe_run(run: object, now: float) -> str:
    """Return one line about a run. Pure."""
    fields = run if isinstance(run, dict) else {}
    kind, job, flow = (
        value if isinstance(value, str) and re.fullmatch(r"[\w-]{1,40}", value, re.ASCII) else "?"
        for value in map(fields.get, ("kind", "job", "flow"))
    )
    since = fields.get("since")
    age = f"{now - since:.0f}" if isinstance(since, int | float) and 0 < since <= now else "?"
    return f"{kind} run {job} of flow {flow}, started {age} s ago"


def describe_worker(name: str, document: object, now: float) -> Iterator[str]:
    """Yield the reasons to wait for the worker that wrote the file `name`. Pure."""
    match document:
        case {"draining": bool(draining), "runs": list(runs)}:
            yield from (describe_run(run, now) for run in runs)
            if not draining:
                yield f"the worker of {name} has not stopped claiming runs"
        case _:
            yield f"{name} is unreadable"


def pending(runtime: Path, tenant: str, now: float) -> Iterator[str]:
    """Yield the reasons to keep waiting."""
    for instance in running_instances(runtime, tenant):
        try:
            files = sorted(worker_files(runtime / instance))
        except OSError:  # The unit has just stopped.
            continue
        for file in files:
            for reason in describe_worker(file.name, read_document(file), now):
                yield f"{instance}: {reason}"


def wait(runtime: Path, tenant: str, seconds: float) -> list[str]:
    """Return no lines as soon as nothing is pending, or what is pending after `seconds`."""
    started = time.monotonic()
    while True:
        waited = time.monotonic() - started
        lines = list(islice(pending(runtime, tenant, time.time()), MAX_LINES + 1))
        if not lines or waited >= seconds:
            return [*lines[:MAX_LINES], "and more"] if len(lines) > MAX_LINES else lines
        time.sleep(0.25)


def main() -> None:
    """Run the command."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--tenant", default="", help="default: the node with all its tenants")
    parser.add_argument("--seconds", type=float, required=True)
    parser.add_argument("--runtime", type=Path, default=Path("/run"))
    options = parser.parse_args()
    for line in wait(options.runtime, options.tenant, options.seconds):
        print(line)


if __name__ == "__main__":
    main()
