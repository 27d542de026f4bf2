"""`langflow-ha-node flows VERB`. Exit codes: 0 success, 1 refused or failed, 2 usage error.

The output is one JSON object. After a comparison, `different` is the number of flows that a push would change. The password, and optionally a token, are
lines of standard input, because the arguments and environment of a remote command would show in the process list.
"""

from __future__ import annotations

import argparse
import json
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from langflow_ha.node.flows import lfx
from langflow_ha.node.flows.api import Langflow
from langflow_ha.node.flows.documents import text, typed_secrets, without_secrets
from langflow_ha.node.flows.model import Flow, FlowsError, State, Step, Tree
from langflow_ha.node.flows.plan import different, refusals, steps
from langflow_ha.node.flows.push import push
from langflow_ha.node.flows.tree import read
from langflow_ha.node.lib.strict import ConfigError

OK, FAILED, USAGE = 0, 1, 2
VERBS = ("check", "plan", "drift", "push", "pull")
"""`drift` compares like `plan`, but skips the validation because the tree was already pushed."""


def _arguments(argv: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="langflow-ha-node flows", description=__doc__)
    parser.add_argument("verb", choices=VERBS)
    parser.add_argument(
        "--tree", type=Path, required=True, help="directory of <project>/<file>.json"
    )
    parser.add_argument("--lfx", default="/opt/langflow/current/venv/bin/lfx")
    parser.add_argument("--url", help="LangFlow's address, without /api")
    parser.add_argument("--ca-file", default="")
    parser.add_argument("--user", default="")
    parser.add_argument("--project", action="append", default=[], help="pull only these projects")
    parser.add_argument("--canary-project", default="flows canary")
    parser.add_argument(
        "--prune", action="store_true", help="delete flows that are missing from the tree"
    )
    return parser.parse_args(argv)


def judged(tree_path: Path, lfx_path: str) -> tuple[Tree, list[str]]:
    """Read the tree, validate it with `lfx`, and return it with notes on outdated components."""
    tree = read(tree_path)
    problems = lfx.validate(lfx_path, tree_path, tree.flows)
    if problems:
        raise FlowsError("\n".join(problems))
    notes = [
        f"{flow.path}: {line}"
        for flow in tree.flows
        for line in lfx.outdated(lfx_path, tree_path, flow)
    ]
    return tree, notes


def shown(step: Step) -> dict[str, Any]:
    """Return a step as data for the JSON output."""
    return {
        "state": step.state.value,
        "project": step.flow.project,
        "name": step.flow.name,
        "id": step.flow.id,
        "differences": list(step.differences),
    }


def _log_in(arguments: argparse.Namespace) -> Langflow:
    langflow = Langflow(arguments.url, arguments.user, arguments.ca_file)
    password, token = (sys.stdin.readline().rstrip("\n") for _ in range(2))
    langflow.log_in(password, token)
    return langflow


def _pull(langflow: Langflow, arguments: argparse.Namespace) -> dict[str, Any]:
    """Return LangFlow's flows as text by file path, with secrets cleared and existing file names kept."""
    existing = {}
    for file in sorted(arguments.tree.glob("*/*.json")):
        path = file.relative_to(arguments.tree)
        try:
            existing[path.parts[0], str(json.loads(file.read_text("utf-8"))["id"])] = path
        except (ValueError, TypeError, KeyError) as error:
            raise FlowsError(f"{path}: is not a flow with an id: {error!r}") from error
    live = langflow.flows()
    written, notes = {}, []
    for (project, identity), path in existing.items():
        if identity not in live:
            notes.append(f"{path}: is not in LangFlow: git rm it, or a push creates it")
        elif live[identity].project != project:
            notes.append(f"{path}: is in project {live[identity].project} now: git rm this file")
    for flow in live.values():
        if flow.project.startswith(arguments.canary_project) or (
            arguments.project and flow.project not in arguments.project
        ):
            continue
        path = str(existing.get((flow.project, flow.id)) or _file(flow))
        notes += [
            f"{path}: node {field.node}, field {field.name}: the secret typed into it was left out"
            for field in typed_secrets(flow.document)
        ]
        written[path] = text(without_secrets(flow.document))
    return {"written": dict(sorted(written.items())), "notes": notes}


def _file(flow: Flow) -> Path:
    if not flow.project or "/" in flow.project or flow.project.startswith("."):
        raise FlowsError(
            f"project {flow.project!r} of flow {flow.name!r} cannot be a directory: rename it"
        )
    words = "".join(letter if letter.isalnum() else "-" for letter in flow.name).strip("-").lower()
    # The id keeps file names unique when two names give the same slug.
    return Path(flow.project) / f"{words[:60]}-{flow.id[:8]}.json"


def work(arguments: argparse.Namespace, lines: list[str]) -> dict[str, Any]:
    """Run the requested verb, append progress to `lines`, and return the rest of the output."""
    if arguments.verb == "pull":
        return _pull(_log_in(arguments), arguments)
    notes: list[str] = []
    if arguments.verb == "drift":
        tree = read(arguments.tree)
    else:
        tree, notes = judged(arguments.tree, arguments.lfx)
    result: dict[str, Any] = {"flows": len(tree.flows), "notes": notes}
    if arguments.verb == "check":
        return result
    langflow = _log_in(arguments)
    live = langflow.flows()
    planned = steps(tree, live)
    result["steps"] = [shown(step) for step in planned if step.state is not State.SAME]
    result["different"] = different(planned, prune=arguments.prune)
    if arguments.verb == "drift":
        return result
    no = refusals(planned, live, langflow.variables(), arguments.user, prune=arguments.prune)
    if no:
        raise FlowsError("\n".join(no))
    if arguments.verb == "push":
        push(
            langflow, tree, planned, arguments.canary_project, prune=arguments.prune, log=lines.append
        )  # fmt: skip
    return result


def main(argv: Sequence[str] | None = None) -> int:
    """Run a verb; returns the exit code."""
    arguments = _arguments(argv)
    if arguments.verb != "check" and not (arguments.url and arguments.user):
        print(json.dumps({"refused": [f"{arguments.verb} needs --url and --user"]}))
        return USAGE
    lines: list[str] = []
    try:
        result = work(arguments, lines)
    except (FlowsError, ConfigError, OSError) as error:
        print(json.dumps({"refused": str(error).splitlines(), "lines": lines}))
        return FAILED
    print(json.dumps(result | {"lines": lines}))
    return OK


if __name__ == "__main__":
    raise SystemExit(main())
