"""Run the molecule scenarios in turn, and show when and on which commit each last passed.

A scenario that has passed on the checkout as it is does not run again, so the same command resumes after an interruption.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from pathlib import Path

from rich.console import Console
from rich.table import Table

from langflow_ha import ROOT
from langflow_ha.node.lib.files import write_atomically

RESULTS = ".lab/scenarios.json"
VARIANTS = ("KEEP_LAB", "LAB_OS", "OPERATIONS", "ALERT_GROUPS")
"""With these, a pass would not be one of the whole scenario as it is written."""
INTERRUPTED = 128 + signal.SIGINT


@dataclass(frozen=True)
class Run:
    """One finished run of a scenario."""

    scenario: str
    commit: str
    ended: float
    seconds: float
    passed: bool


def state_of(root: Path) -> str:
    """Return the commit, with a digest of the uncommitted changes and of new files' names if there are any."""

    def git(*arguments: str) -> bytes:
        return subprocess.check_output(["git", "-C", str(root), *arguments])

    commit = git("rev-parse", "--short=8", "HEAD").decode().strip()
    changes = git("status", "--porcelain") + git("diff", "HEAD")
    return f"{commit}+{hashlib.sha256(changes).hexdigest()[:4]}" if changes else commit


def read(root: Path) -> list[Run]:
    """Return the finished runs, oldest first."""
    file = root / RESULTS
    return [Run(**run) for run in json.loads(file.read_text("utf-8"))] if file.exists() else []


def due(names: Iterable[str], runs: Sequence[Run], commit: str) -> list[str]:
    """Return those that have yet to pass on `commit`. The longest untried is first, so that short sessions reach all."""
    last = {run.scenario: run for run in runs}
    done = {name for name, run in last.items() if run.passed and run.commit == commit}
    left = (name for name in names if name not in done)
    return sorted(left, key=lambda name: last[name].ended if name in last else 0)


def table(names: Iterable[str], runs: Sequence[Run]) -> Table:
    """Return each scenario's last pass, and a failure that came after it."""

    def when(run: Run) -> str:
        return f"{datetime.fromtimestamp(run.ended, UTC):%Y-%m-%d %H:%M} on {run.commit}"

    last = {run.scenario: run for run in runs}
    passes = {run.scenario: run for run in runs if run.passed}
    result = Table("scenario", "last passed (UTC)", "minutes", "failed since", box=None)
    for name in names:
        good, latest = passes.get(name), last.get(name)
        cells = (when(good), f"{good.seconds / 60:.0f}") if good else ("never", "")
        result.add_row(name, *cells, when(latest) if latest and not latest.passed else "")
    return result


def run_in_turn(root: Path, names: Sequence[str]) -> int:
    """Run each scenario and record its result at once. A failure does not stop the others."""
    environment = {name: value for name, value in os.environ.items() if name not in VARIANTS}
    (root / RESULTS).parent.mkdir(exist_ok=True)
    failed = False
    for number, name in enumerate(names, 1):
        print(f"\n##### scenario {number} of {len(names)}: {name}", flush=True)
        commit, started = state_of(root), time.monotonic()
        command = [str(root / "scripts/run-checks"), "molecule", name]
        try:
            code = subprocess.call(command, env=environment)
        except KeyboardInterrupt:
            code = INTERRUPTED
        # Any other code is a signal's. The scenario is then the first next time, and replaces its lab.
        if code not in (0, 1):
            print(f"{name} was interrupted. The same command resumes with it.", file=sys.stderr)
            return INTERRUPTED
        run = Run(name, commit, time.time(), time.monotonic() - started, code == 0)
        write_atomically(root / RESULTS, json.dumps([*map(asdict, [*read(root), run])], indent=1))
        failed |= not run.passed
    return int(failed)


def main(arguments: Sequence[str] | None = None, root: Path = ROOT) -> int:
    """Return 0 if all passed, 1 if a scenario failed, and 130 after an interruption."""
    known = sorted(file.parent.name for file in root.glob("molecule/*/molecule.yml"))
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="SCENARIO", help="default: all")
    parser.add_argument("--status", action="store_true", help="run nothing")
    options = parser.parse_args(arguments)
    if unknown := sorted(set(options.names) - set(known)):
        parser.error(f"there is no scenario {', '.join(unknown)}; choose from {', '.join(known)}")
    names = list(dict.fromkeys(options.names)) or known
    code = 0 if options.status else run_in_turn(root, due(names, read(root), state_of(root)))
    Console(width=120).print(table(names, read(root)))
    return code


if __name__ == "__main__":
    sys.exit(main())
