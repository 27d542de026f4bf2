"""langflow-ha-backup: create, list, check and restore backups on a database node.

Exit codes:
0 success, or nothing to do because this node is not the primary
1 refused or failed; the reason is on standard error
2 usage or configuration error
3 the backups have a problem (check, verify, prove, rehearse), the repository was locked (run), or uploads were not saved (run uploads)
"""

from __future__ import annotations

import argparse
import json
import re
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any
from uuid import UUID

from langflow_ha.node.backup import (
    checksums,
    config,
    missing,
    promotion,
    restore,
    restore_test,
    staging,
    tenant_restore,
)
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.create import JOBS, bridge_gap, make, save_uploads
from langflow_ha.node.backup.external import commands as external
from langflow_ha.node.backup.model import (
    CHECK_FAILED,
    FAILED,
    OK,
    USAGE,
    BackupError,
    Kind,
    LockedError,
)
from langflow_ha.node.backup.postgres import is_primary, is_standby, is_standby_leader, live
from langflow_ha.node.backup.repository import STANZA_MISSING, Target, explained
from langflow_ha.node.backup.shell import run
from langflow_ha.node.lib.strict import ConfigError

NOT_HERE = "this node is not the primary: nothing to do here"
TARGETS = ("default", "immediate", "time", "xid", "name")


def _make(catalog: Catalog, arguments: argparse.Namespace) -> int:
    if not is_primary(catalog.config.database):
        print(NOT_HERE)
        return OK
    if arguments.job == Kind.UPLOADS:
        return save_uploads(catalog)
    # Write the status and metrics even after a failure, so that the backup age stays current.
    try:
        print(make(catalog, arguments.job))
    except LockedError as error:
        # `verify` can hold the lock for hours. The next hourly run catches up, and an alert watches the backup age.
        print(error, file=sys.stderr)
        return CHECK_FAILED
    finally:
        catalog.publish()
    return OK


def _list(catalog: Catalog, _: argparse.Namespace) -> int:
    print(json.dumps(catalog.publish()))
    return OK


def _check(catalog: Catalog, _: argparse.Namespace) -> int:
    """Archive one WAL segment to test the path from the primary to the target, and report backup problems."""
    code = OK
    primary = is_primary(catalog.config.database)
    if primary:
        done = catalog.repository.call("check")
        if done.code:
            print(explained(done, "checking the archive"), file=sys.stderr)
            code = CHECK_FAILED
    status = catalog.publish()
    problems = status["problems"] + status["complaints"]
    for problem in problems:
        print(problem, file=sys.stderr)
    if primary and code == OK and status["problems"]:
        try:
            if bridge_gap(catalog):
                print("started a differential backup, so that later changes can be restored")
        except BackupError as error:
            print(error, file=sys.stderr)
    return CHECK_FAILED if problems else code


def _verify(catalog: Catalog, _: argparse.Namespace) -> int:
    if not is_primary(catalog.config.database):
        if is_standby(catalog.config.database):
            catalog.forget_damage()
            catalog.publish()
        print(NOT_HERE)
        return OK
    found = catalog.read_everything()
    catalog.publish()
    for line in found:
        print(line, file=sys.stderr)
    return CHECK_FAILED if found else OK


def _init(catalog: Catalog, arguments: argparse.Namespace) -> int:
    """Create missing repositories, and print `changed` if any was created (with --check: would be)."""
    create = not arguments.check
    changed = False
    primary = is_primary(catalog.config.database)
    # A standby site needs its repositories in advance: PostgreSQL archives from the moment of a promotion.
    if primary or is_standby_leader(catalog.config.database):
        info = catalog.repository.info()
        changed = not info or all(s["status"]["code"] in STANZA_MISSING for s in info)
        if changed and create:
            catalog.repository.create(*([] if primary else ["--no-online"]))
        elif not changed:
            owner = live(catalog.config.database, run).lines(
                "SELECT system_identifier FROM pg_control_system()"
            )
            catalog.repository.refuse_foreign(info, int(owner[0]))
        changed |= catalog.snapshots.ensure(create=create)
    print("changed" if changed else "nothing to do")
    return OK


def _resume(catalog: Catalog, _: argparse.Namespace) -> int:
    for line in promotion.resume(catalog):
        print(line, flush=True)
    return OK


def _target(arguments: argparse.Namespace) -> Target:
    if arguments.type in ("time", "xid", "name") and not arguments.target:
        raise BackupError(f"--type {arguments.type} needs --target")
    return Target(arguments.type, arguments.target)


def _planned(catalog: Catalog, arguments: argparse.Namespace) -> restore.Plan:
    if arguments.tenant:
        catalog.config.find_tenant(arguments.tenant)
    return restore.plan(catalog, _target(arguments), arguments.label, arguments.timeline)


def _plan(catalog: Catalog, arguments: argparse.Namespace) -> int:
    print(json.dumps(_planned(catalog, arguments).as_data()))
    return OK


def _stage(catalog: Catalog, arguments: argparse.Namespace) -> int:
    checksums.catch_up(live(catalog.config.database, catalog.run))
    chosen = _planned(catalog, arguments)
    if arguments.tenant:
        staged = tenant_restore.stage(catalog, catalog.config.find_tenant(arguments.tenant), chosen)
    else:
        staged = restore.stage(catalog, chosen)
    print(json.dumps(chosen.as_data() | asdict(staged)))
    return OK


def _swap(catalog: Catalog, arguments: argparse.Namespace) -> int:
    tenant = catalog.config.find_tenant(arguments.tenant)
    kept = tenant_restore.swap(live(catalog.config.database, catalog.run), tenant)
    print(json.dumps({"kept_aside": kept}))
    return OK


def _copy(catalog: Catalog, arguments: argparse.Namespace) -> int:
    steps: dict[str, Callable[[], object]] = {
        "offer": lambda: staging.offer(catalog) | {"primary": is_primary(catalog.config.database)},
        "accept": lambda: staging.accept(catalog, json.load(sys.stdin)),
        "receive": lambda: staging.receive(catalog, arguments.tenants),
        "swap": lambda: staging.swap(catalog, arguments.tenants),
    }
    if arguments.step == "send":
        staging.send(catalog, arguments.tenants)
    else:
        print(json.dumps(steps[arguments.step]()))
    return OK


def _load(_catalog: Catalog, _: argparse.Namespace) -> int:
    raise BackupError("`load` is only for an external database: run playbooks/restore.yml")


def _query(catalog: Catalog, _: argparse.Namespace) -> int:
    database = catalog.config.database
    print(*live(database, catalog.run).lines(sys.stdin.read(), database.application), sep="\n")
    return OK


def _fits(catalog: Catalog, _: argparse.Namespace) -> int:
    restore.refuse_timeline_conflict(catalog)
    return OK


def _moment(text: str) -> float | None:
    return restore.parsed_time(text) if text else None


def _selected_catalog(catalog: Catalog, arguments: argparse.Namespace) -> Catalog:
    return catalog.of(catalog.config.find_tenant(arguments.tenant)) if arguments.tenant else catalog


def _files(catalog: Catalog, arguments: argparse.Namespace) -> int:
    rows_at = _moment(arguments.rows_at)

    def act(one: Catalog) -> dict[str, Any]:
        at = restore.within_snapshots(one, rows_at) if rows_at else _moment(arguments.at)
        if arguments.plan:
            return {"backup": asdict(restore.planned_files(one, at, arguments.label))}
        return restore.files(one, at, arguments.label)

    catalog = _selected_catalog(catalog, arguments)
    # A label names the snapshot of one LangFlow.
    print(json.dumps(act(catalog) if arguments.label else restore.site_files(catalog, act)))
    return OK


def _missing(catalog: Catalog, arguments: argparse.Namespace) -> int:
    print(*missing.report(_selected_catalog(catalog, arguments)), sep="\n")
    return OK


def _flow(catalog: Catalog, arguments: argparse.Namespace) -> int:
    report = restore.flow(
        _selected_catalog(catalog, arguments),
        str(arguments.id),
        _moment(arguments.at),
        arguments.label,
        write=not arguments.plan,
    )
    print(json.dumps(report))
    return OK


def _point(catalog: Catalog, arguments: argparse.Namespace) -> int:
    """Create a named restore point, and print the backup that a restore to it starts from."""
    if not is_primary(catalog.config.database):
        print(json.dumps({"point": "", "reason": NOT_HERE}))
        return OK
    start = restore.plan(catalog, Target("default", ""), "")
    if start.refusals:
        raise BackupError("; ".join(start.refusals))
    checksums.mark(live(catalog.config.database, run), arguments.name)
    print(json.dumps({"point": arguments.name, "backup": start.backup.label}))
    return OK


def _restore_point_name(text: str) -> str:
    """Validate a restore point name, which PostgreSQL limits to 63 characters."""
    if not re.fullmatch(r"[A-Za-z0-9._-]{1,63}", text):
        raise argparse.ArgumentTypeError("use up to 63 of letters, digits, dot, hyphen, underscore")
    return text


def _checksums(catalog: Catalog, arguments: argparse.Namespace) -> int:
    server = live(catalog.config.database, run)
    print(json.dumps(checksums.at_restore_point(server, arguments.point)))
    return OK


def _restore_test(catalog: Catalog, arguments: argparse.Namespace) -> int:
    return _run_restore_test(catalog, arguments.point, json.load(sys.stdin))


def _rehearse(catalog: Catalog, _: argparse.Namespace) -> int:
    """Run the whole restore test on the primary, for the timer (the playbook restores on a standby)."""
    if not is_primary(catalog.config.database):
        print(NOT_HERE)
        return OK
    point = f"proof-{time.time():.0f}"
    server = live(catalog.config.database, run)
    return _run_restore_test(catalog, point, checksums.at_restore_point(server, point))


def _run_restore_test(catalog: Catalog, point: str, claimed: checksums.Checksums) -> int:
    # Write the metrics even after a failure, because the alert depends on them.
    try:
        data = restore_test.judge(catalog, point, claimed)
    finally:
        catalog.publish()
    print(json.dumps(data))
    return OK if data["passed"] else CHECK_FAILED


def _check_reachable(catalog: Catalog, _: argparse.Namespace) -> int:
    """Fail if this node sees no repository in the target."""
    if all(stanza["status"]["code"] in STANZA_MISSING for stanza in catalog.repository.info()):
        raise BackupError(
            "this node finds no repository in the target: mount backup_directory here as on the "
            "other database nodes"
        )
    return OK


def _arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        prog="langflow-ha-backup",
        description=__doc__,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("--config", type=Path, default=config.DEFAULT_PATH)
    parser.add_argument("--check-config", action="store_true", help="validate the file and exit")
    commands = parser.add_subparsers(dest="command")

    def command(
        name: str, act: Callable[[Catalog, argparse.Namespace], int], text: str
    ) -> argparse.ArgumentParser:
        subparser = commands.add_parser(name, help=text)
        subparser.set_defaults(act=act)
        return subparser

    make_ = command("run", _make, "make a backup, if this node is the primary")
    make_.add_argument("job", choices=[str(job) for job in JOBS])
    command("list", _list, "list the target's contents as JSON; also writes the metrics")
    command("check", _check, "test archiving, look for old backups and gaps; back up after a gap")
    command("verify", _verify, "read and check every byte of the target")
    init = command("init", _init, "create the repositories in the target")
    init.add_argument(
        "--check", action="store_true", help="only report whether anything would change"
    )
    command("reach", _check_reachable, "see whether this node reads the same target as the primary")
    command("resume", _resume, "after the promotion of this site: make a backup of every kind")
    command("rehearse", _rehearse, "on the primary: run a restore test (`figures`, then `prove`)")
    for name, act, text in (
        ("plan", _plan, "print the plan of a database restore as JSON"),
        (
            "stage",
            _stage,
            "restore and recover the database beside the running one, without replacing it",
        ),
    ):
        subparser = command(name, act, text)
        subparser.add_argument("--tenant", default="", help="only this tenant's databases")
        subparser.add_argument("--type", choices=TARGETS, default="default")
        subparser.add_argument(
            "--target", default="", help="time (with offset), transaction id or name"
        )
        subparser.add_argument("--label", default="", help="backup to use")
        subparser.add_argument(
            "--timeline",
            type=int,
            default=0,
            help="timeline to follow; default: the one active at the target time, or the current one",
        )
    copy = command("copy", _copy, "one step of staging_copy.yml")
    copy.add_argument("step", choices=("offer", "accept", "send", "receive", "swap"))
    copy.add_argument("tenants", nargs="*")
    command("load", _load, "replace an external database's contents with the staged dump")
    command("query", _query, "run the psql script on standard input in LangFlow's database")
    command("fits", _fits, "check that the staged database can still replace the current one")
    command(
        "swap", _swap, "replace a stopped tenant's databases with the staged ones"
    ).add_argument("--tenant", required=True)
    files = command("files", _files, "restore LangFlow's missing or changed files")
    files.add_argument(
        "--rows-at", default="", help="like --at, but a time before the first snapshot selects that"
    )
    command("missing", _missing, "name the rows whose files are not in the storage").add_argument(
        "--tenant", default="", help="only this tenant's"
    )
    flow = command("flow", _flow, "restore one flow")
    flow.add_argument("id", type=UUID)
    for subparser in (files, flow):
        subparser.add_argument("--tenant", default="", help="only this tenant's data")
        subparser.add_argument("--at", default="", help="restore the state of this time")
        subparser.add_argument("--label", default="", help="backup to use")
        subparser.add_argument("--plan", action="store_true", help="only print the plan")
    command(
        "point", _point, "on the primary: write a named restore point and wait until it is archived"
    ).add_argument("name", type=_restore_point_name)
    marked = command(
        "figures",
        _checksums,
        "write a restore point and print each table's row count and checksum at that point",
    )
    prove_parser = command(
        "prove",
        _restore_test,
        "restore to the point that `figures` wrote, and compare with its output on standard input",
    )
    for subparser in (marked, prove_parser):
        subparser.add_argument("--point", required=True, type=_restore_point_name)
    return parser


def main(argv: Sequence[str] | None = None) -> int:
    """Run one command; returns the exit code."""
    parser = _arguments()
    arguments = parser.parse_args(argv)
    try:
        settings = config.load(arguments.config)
    except (ConfigError, OSError) as error:
        print(f"langflow-ha-backup: {error}", file=sys.stderr)
        return USAGE
    if arguments.check_config:
        return OK
    if arguments.command is None:
        parser.print_help()
        return USAGE
    try:
        if settings.database.external:
            return external.dispatch(settings, run, arguments)
        code: int = arguments.act(Catalog(settings, run), arguments)
    except BackupError as error:
        print(f"langflow-ha-backup: {error}", file=sys.stderr)
        return FAILED
    return code


if __name__ == "__main__":
    raise SystemExit(main())
