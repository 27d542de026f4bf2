"""Print the commands and options of `langflow-ha`, and its exit codes and JSON keys against a stub of ssh.

interface.py runs this in an empty directory that is first on PATH.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from langflow_ha.cli import app
from typer.main import get_command
from typer.testing import CliRunner

NODES = ("n1", "n2", "n3")
SSH = '#!/bin/sh\nfor word; do [ -f "$word.json" ] && exec cat "$word.json"; done\nexit 255\n'
BAD_INPUT = (
    "no-such-command",
    "status --lab absent",
    "status --inventory absent",
    "backup list --lab absent",
    "canary --lab absent",
    "cost --lab absent",
    "drill run --lab absent",
    "drill soak --lab absent",
    "lab info --name absent",
    "bundle build --only absent",
    "bundle migrations 0 --bundle absent",
    "bundle open absent --key absent",
    "secrets show superuser -i absent --vault-password-file absent",
    "overload serve --config absent",
)


def options(path: str, command: Any) -> Iterator[str]:
    yield path
    arguments = [p for p in command.params if p.param_type_name == "argument"]
    yield from (f"{path} <argument {number}>" for number, _ in enumerate(arguments, 1))
    for option in (p for p in command.params if p not in arguments):
        for flag in option.opts + option.secondary_opts:
            yield f"{path} {flag}{'' if option.is_flag else ' VALUE'}"
            if option.multiple:
                yield f"{path} {flag} is repeatable"
        if option.envvar:
            yield f"{path} reads {option.envvar}"
    # A new required parameter would break every existing call.
    required = sum(p.required for p in command.params)
    yield from (f"{path} requires at most {count}" for count in range(required, 4))
    if hasattr(command, "list_commands"):
        for name in command.list_commands(None):
            yield from options(f"{path} {name}", command.get_command(None, name))


def keys(value: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, dict):
        for key, inner in value.items():
            yield f"{path}.{key}"
            yield from keys(inner, f"{path}.{key}")
    elif isinstance(value, list):
        for inner in value:
            yield from keys(inner, f"{path}[]")


def report(node: str) -> dict[str, Any]:
    """Return what a healthy node of release 0.1.0 reports."""
    running = {"active": "active", "sub": "running", "restarts": "0"}
    return {
        "node": node,
        "units": {"haproxy.service": running, "keepalived.service": running},
        "versions": {"haproxy": "3.0.11"},
        "agent": {"standing": "fit", "weight": 40, "vip_held": node == "n1"},
        "vip": {"held": node == "n1"},
        "langflow": {"ready": True, "version": "1.13.0"},
        "etcd": {"health": "true"},
        "haproxy": [{"pxname": "langflow", "svname": name, "status": "UP"} for name in NODES],
    }


def call(line: str, case: str = "") -> Iterator[str]:
    result = CliRunner().invoke(app, line.split())
    crashed = not isinstance(result.exception, SystemExit | None)
    yield f"langflow-ha {line}{case}: {repr(result.exception) if crashed else f'exit {result.exit_code}'}"
    if result.stdout.startswith("{"):
        yield from (f"langflow-ha {line}: key {key}" for key in keys(json.loads(result.stdout)))


def against(line: str, groups: str, cases: dict[str, dict[str, Any]]) -> Iterator[str]:
    children = {group: {"hosts": dict.fromkeys(NODES)} for group in ["cluster", *groups.split()]}
    site = {"all": {"vars": {"vip_ipv4": "127.0.0.1/8"}, "children": children}}
    inventory = Path(f"{line.split()[0]}.yml")
    inventory.write_text(json.dumps(site))
    for case, answers in cases.items():
        for node in NODES:
            Path(f"{node}.json").unlink(missing_ok=True)
        for node, answer in answers.items():
            Path(f"{node}.json").write_text(json.dumps(answer))
        yield from call(f"{line} -i {inventory}", f" ({case})")


def facts() -> Iterator[str]:
    yield from options("langflow-ha", get_command(app))
    for line in BAD_INPUT:
        yield from call(line)
    states = {"healthy": NODES, "a node is down": NODES[:2], "no answer": ()}
    reports = {case: {node: report(node) for node in nodes} for case, nodes in states.items()}
    yield from against("status --json", "balancer langflow etcd", reports)
    listed = {"at": 0, "states": [], "problems": [], "complaints": [], "backups": [], "proof": {}}
    backups = {
        "healthy": dict.fromkeys(NODES, listed),
        "damaged": dict.fromkeys(NODES, listed | {"problems": ["a WAL segment is missing"]}),
        "no answer": {},
    }
    yield from against("backup list --json", "postgresql", backups)


if __name__ == "__main__":
    Path("ssh").write_text(SSH)
    Path("ssh").chmod(0o755)
    print(*facts(), sep="\n")
