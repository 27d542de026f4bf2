"""The node's side of `langflow-ha runs`: run one command on lost runs or on a flow, and print the result as JSON."""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from langflow_ha.inside.state import commands
from langflow_ha.inside.state import lost as sql
from langflow_ha.node.background_runs import config, contained
from langflow_ha.node.lib import operators
from langflow_ha.node.lib.database import Connection
from langflow_ha.node.lib.strict import ConfigError

_TIMEOUT = 30.0
_CHANGES = {"retry": "retried", "dismiss": "dismissed"}
_FLOW_NAMES = "SELECT name, id FROM flow WHERE id = ANY (%s::uuid[])"


def _record(cursor: Any, verb: str, subjects: list[str]) -> None:
    commands.record(cursor, operators.current(), f"runs {verb}", subjects)


def execute(url: str, verb: str, jobs: Sequence[str] | None) -> dict[str, Any]:
    """List the lost runs, or change `jobs`, or for None all of them. Raises OSError.

    For a verb on flows, `jobs` holds the flow's ID.
    """
    with Connection(url, _TIMEOUT).cursor() as cursor:
        if verb in contained.VERBS and jobs:
            answer = contained.change(cursor, verb, jobs[0])
            cursor.execute(_FLOW_NAMES, (answer["done"],))
            _record(cursor, verb, [f"flow {name} ({id_})" for name, id_ in cursor])
            return answer
        cursor.execute(sql.HAS_TRIGGERS)
        (triggers,) = cursor.fetchone()
        cursor.execute(sql.listing(triggers))
        lost = [run for (run,) in cursor.fetchall()]
        if verb == "list":
            return {"lost": lost, "contained_flows": contained.listed(cursor)}
        blocked = {run["job"]: run["blocked"] for run in lost}
        wanted = list(blocked if jobs is None else jobs)
        statement = sql.retrying(triggers) if verb == "retry" else sql.DISMISS
        cursor.execute(statement, {"jobs": wanted, "event": _CHANGES[verb]})
        done = {job for (job,) in cursor.fetchall()}
        _record(cursor, verb, [f"run {job}" for job in sorted(done)])
    refused = {job: blocked.get(job) or "it is not a lost run" for job in wanted if job not in done}
    return {"done": sorted(done), "refused": refused}


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command and return the exit code."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("secrets", type=Path)
    parser.add_argument("verb", choices=["list", *_CHANGES, *contained.VERBS])
    parser.add_argument("jobs", nargs="*")
    parser.add_argument("--all", action="store_true")
    arguments = parser.parse_args(argv)
    if arguments.verb in contained.VERBS and (arguments.all or len(arguments.jobs) != 1):
        parser.error(f"{arguments.verb} takes one flow ID")
    try:
        url = config.load_secrets(arguments.secrets).database
        print(json.dumps(execute(url, arguments.verb, None if arguments.all else arguments.jobs)))
    except (ConfigError, OSError) as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    raise SystemExit(main())
