"""`langflow-ha-site`: the guard, and the steps that `langflow-ha sites` runs on a node.

Exit codes: 0 success, 1 refused or failed, 2 usage or configuration error.
"""

from __future__ import annotations

import argparse
import json
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from langflow_ha.node.lib import strict
from langflow_ha.node.site_guard import commands, config, daemon, database, report
from langflow_ha.node.site_guard.model import Record


def _record(text: str) -> Record:
    record: Record = strict.build(Record, json.loads(text))
    return record


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="langflow-ha-site", description=__doc__)
    parser.add_argument("--config", type=Path, default=config.DEFAULT_PATH)
    parser.add_argument("--check-config", action="store_true", help="validate the file and exit")
    add = parser.add_subparsers(dest="command").add_parser
    add("run", help="run the guard")
    add("init", help="give a new site its first record")
    add("leave", help="unpair this site from the other one").add_argument(
        "--check", action="store_true"
    )
    add("report", help="print this node's state").add_argument("--beyond", action="store_true")
    change = add("change", help="replace the site's record")
    change.add_argument("epoch", type=int)
    change.add_argument("mode")
    change.add_argument("record", type=_record)
    change.add_argument("--clone", action="store_true")
    add("fence", help="tell this node about a newer record").add_argument("record", type=_record)
    add("arm", help="give the witness a record").add_argument("record", type=_record)
    add("disarm", help="delete the witness's record")
    add("end-lease", help="turn automatic failover off at the writer")
    add("detach", help="stop the standby site until its rejoin")
    add("check-source", help="test the replication login at the other site")
    add("clone-replica", help="clone this replica from its own site")
    add("keep", help="keep a former writer's data").add_argument("record", type=_record)
    add("discard", help="remove a former writer's data")
    add("repair-slot", help="drop the other site's slot if it is lost")
    return parser


def _run(settings: config.Config, given: argparse.Namespace) -> None:
    match given.command:
        case "run":
            daemon.run(settings)
        case "init":
            print("created" if commands.initialize(settings) else "unchanged")
        case "leave":
            commands.leave(settings, check=given.check)
        case "report":
            print(json.dumps(asdict(report.report(settings, beyond=given.beyond))))
        case "change":
            commands.change(settings, (given.epoch, given.mode), given.record, clone=given.clone)
        case "fence":
            commands.fence(given.record)
        case "arm":
            commands.arm(settings, given.record)
        case "disarm":
            commands.disarm(settings)
        case "end-lease":
            commands.end_lease(settings)
        case "detach":
            commands.detach(settings)
        case "check-source":
            database.check_source(settings)
        case "clone-replica":
            database.clone_replica(settings)
        case "keep":
            print(commands.keep_once(settings, given.record.epoch, given.record.fork_xid))
        case "discard":
            commands.discard(settings)
        case "repair-slot":
            database.drop_lost_slot(settings)


def main(argv: Sequence[str] | None = None) -> int:
    """Run a command and return the exit code."""
    parser = _parser()
    given = parser.parse_args(argv)
    if not given.command and not given.check_config:
        parser.error("name a command")
    try:
        settings = config.load(given.config)
    except (strict.ConfigError, OSError) as error:
        print(f"langflow-ha-site: {error}", file=sys.stderr)
        return 2
    try:
        _run(settings, given)
    except (commands.Refused, OSError, subprocess.SubprocessError) as error:
        output = getattr(error, "stderr", None) or b""
        print(error, output.decode(errors="replace").strip(), file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
