"""The commands of langflow-ha-backup for an external database. A lock in it takes the place of Patroni's leader."""

from __future__ import annotations

import json
import os
import sys
import time
from argparse import Namespace
from collections.abc import Callable, Sequence
from dataclasses import asdict
from datetime import UTC, datetime

from langflow_ha.node.backup import create, decide, disk_space, metrics
from langflow_ha.node.backup.config import Config
from langflow_ha.node.backup.external.dumps import Dumps, chosen
from langflow_ha.node.backup.external.session import locked
from langflow_ha.node.backup.model import (
    CHECK_FAILED,
    OK,
    REPLACED,
    Backup,
    BackupError,
    Kind,
    LockedError,
    Staged,
)
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.shell import Run

SAME_ROUND_S = 90.0
"""systemd starts the nodes' timers up to a minute apart."""
ELSEWHERE = "another node has taken this job: nothing to do here"
NO_DUMPS = (
    "external_database_dumps is false, so the kit neither dumps nor restores the database: ask the database team. "
    "To load an earlier dump, set it to true and run site.yml first"
)


def _report(problems: Sequence[str]) -> int:
    for problem in problems:
        print(problem, file=sys.stderr)
    return CHECK_FAILED if problems else OK


def _uploads(dumps: Dumps) -> int:
    """Each node keeps a log of its own, so it does not matter which of them makes a pass."""
    try:
        with locked(dumps.config.database, Kind.UPLOADS, wait=False) as held:
            return create.save_uploads(dumps) if held else OK
    except BackupError as error:
        return _report([str(error)])


def _run(dumps: Dumps, arguments: Namespace) -> int:
    kind = Kind.DATABASE if arguments.job in create.DATABASE_TYPES else Kind(arguments.job)
    if kind is Kind.UPLOADS:
        return _uploads(dumps)
    since = time.time() - SAME_ROUND_S
    try:
        # The other nodes wait, so that the next one takes over if this one fails.
        with locked(dumps.config.database, kind):
            if "LANGFLOW_HA_SCHEDULED" in os.environ and any(
                b.kind is kind and b.type != REPLACED and b.at > since
                for b in dumps.snapshots.saved()
            ):
                print(ELSEWHERE)
            elif kind is Kind.DATABASE:
                print(f"made dump {dumps.take().label}")
                dumps.expire()
            else:
                print(create.make(dumps, kind))
    except LockedError as error:
        return _report([str(error)])
    finally:
        dumps.publish()
    return OK


def _check(dumps: Dumps, _: Namespace) -> int:
    status = dumps.publish()
    return _report(status["problems"] + status["complaints"])


def _verify(dumps: Dumps, _: Namespace) -> int:
    with locked(dumps.config.database, "verify", wait=False) as held:
        if not held:
            print(ELSEWHERE)
        found = dumps.record_damage(dumps.snapshots.verify() if held else [])
    dumps.publish()
    return _report(found)


def _init(dumps: Dumps, arguments: Namespace) -> int:
    with locked(dumps.config.database, "init"):
        print("changed" if dumps.snapshots.ensure(create=not arguments.check) else "nothing to do")
    return OK


def _reach(dumps: Dumps, _: Namespace) -> int:
    """Print the repository's ID, which must be the same on all nodes."""
    print(dumps.snapshots.identity())
    return OK


def _point(dumps: Dumps, arguments: Namespace) -> int:
    with locked(dumps.config.database, Kind.DATABASE):
        backup = dumps.take(f"point={arguments.name}")
    print(json.dumps({"point": arguments.name, "backup": backup.label}))
    return OK


def _planned(dumps: Dumps, arguments: Namespace) -> tuple[Backup, list[str]]:
    config, found = dumps.config, dumps.saved()
    if arguments.tenant:
        config.find_tenant(arguments.tenant)
    target = Target(arguments.type, arguments.target, str(arguments.timeline or ""))
    backup = chosen(found, target, arguments.label)
    return backup, [
        *decide.version_mismatches(backup, backup.database, config.langflow_version, found),
        *decide.lacking(
            backup.size + dumps.size(), disk_space.spare(config.work), str(config.work)
        ),
    ]


def _plan(dumps: Dumps, arguments: Namespace) -> int:
    backup, refusals = _planned(dumps, arguments)
    description = [
        f"Database: dump {backup.label} ({backup.size / 2**20:.1f} MiB, complete at "
        f"{datetime.fromtimestamp(backup.at, UTC):%Y-%m-%d %H:%M:%S%z}). Changes since that dump began are lost.",
        "LangFlow stops, the current contents are kept as another dump, and the external databases are overwritten.",
    ]
    print(json.dumps({"backup": asdict(backup), "refusals": refusals, "description": description}))
    return OK


def _stage(dumps: Dumps, arguments: Namespace) -> int:
    backup, refusals = _planned(dumps, arguments)
    if refusals:
        raise BackupError("; ".join(refusals))
    with metrics.stopwatch() as watch:
        dumps.stage(backup)
    moment = datetime.fromtimestamp(float(backup.notes.get("rows-at", backup.at)), UTC)
    staged = Staged(round(watch.seconds, 1), str(moment))
    print(json.dumps({"backup": asdict(backup)} | asdict(staged)))
    return OK


def _load(dumps: Dumps, _: Namespace) -> int:
    kept, output = dumps.load(sys.stdin.read())
    print(json.dumps({"kept_aside": kept.label, "output": output}))
    return OK


def dispatch(config: Config, run: Run, arguments: Namespace) -> int:
    """Run a command and return its exit code."""
    commands: dict[str, Callable[[Dumps, Namespace], int]] = {
        **dict.fromkeys(("list", "files", "flow", "missing", "query"), arguments.act),
        "run": _run,
        "check": _check,
        "verify": _verify,
        "init": _init,
        "reach": _reach,
        "point": _point,
        "plan": _plan,
        "stage": _stage,
        "load": _load,
    }
    if arguments.command not in commands:
        raise BackupError(
            f"`{arguments.command}` needs the kit's own PostgreSQL, and this site's is external"
        )
    dumps = Dumps(config, run)
    work = arguments.job if arguments.command == "run" else arguments.command
    # A load begins with a dump, which would fail only after LangFlow has stopped.
    needs_dumps = work in (*create.DATABASE_TYPES, "point", "plan", "stage", "load")
    if needs_dumps and not dumps.external.dumps:
        raise BackupError(NO_DUMPS)
    return commands[arguments.command](dumps, arguments)
