"""The receiver's persistent state: the last run, and the inventory file of added spares."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from langflow_ha.controller.overload.decide import Outcome, Run
from langflow_ha.node.lib.files import read_state, write_atomically

NOTE = "Written by the overload hook: spares that it added. The operator's own groups may take them over."


def read_run(file: Path) -> Run | None:
    """Return the last run, which counts as failed if the receiver stopped during it or the file is damaged."""
    if not file.exists():
        return None
    try:
        saved = json.loads(read_state(file))
        done = Outcome(saved["outcome"]) is Outcome.DONE
        outcome = Outcome.DONE if done else Outcome.FAILED
        return Run(float(saved["began"]), str(saved["spare"]), outcome)
    except (ValueError, KeyError, TypeError):
        return Run(file.stat().st_mtime, "a spare", Outcome.FAILED)


def write_run(file: Path, run: Run) -> None:
    """Save a run."""
    data = {"began": run.began, "spare": run.spare, "outcome": run.outcome}
    write_atomically(file, json.dumps(data) + "\n")


def read_groups(file: Path) -> dict[str, tuple[str, ...]]:
    """Return the spares in the inventory file by group, or raise `OSError` or `ValueError`."""
    if not file.exists():
        return {}
    text = read_state(file).removeprefix(f"# {NOTE}\n")
    try:
        groups = json.loads(text)["all"]["children"]
        return {name: tuple(group["hosts"]) for name, group in groups.items()}
    except (ValueError, KeyError, TypeError, AttributeError):
        raise ValueError(
            f"{file} is damaged or was changed by hand: fix it, or move its hosts to your own inventory and delete it"
        ) from None


def read_spares(file: Path) -> tuple[str, ...]:
    """Return the spares in the inventory file, or raise `OSError` or `ValueError`."""
    return tuple(sorted({host for hosts in read_groups(file).values() for host in hosts}))


def write_groups(file: Path, groups: Mapping[str, Sequence[str]]) -> None:
    """Write an inventory of spares by group, as JSON because that is valid YAML and needs no package."""
    children: dict[str, object] = {
        name: {"hosts": {host: {} for host in hosts}} for name, hosts in groups.items()
    }
    text = json.dumps({"all": {"children": children}}, indent=2)
    write_atomically(file, f"# {NOTE}\n{text}\n")
