"""What the role `node_daemon` does for the roles that import it, for tests that read tasks."""

from __future__ import annotations

import re
from pathlib import PurePath
from typing import Any

import yaml
from jinja2 import Environment, StrictUndefined
from langflow_ha import ROOT


def _load(path: str) -> Any:
    return yaml.safe_load((ROOT / "roles" / path).read_text("utf-8"))


def imports(role: str) -> list[dict[str, Any]]:
    """Return the role's tasks that import `node_daemon`."""
    return [
        task
        for task in _load(f"{role}/tasks/main.yml") or []
        if task.get("ansible.builtin.import_role", {}).get("name") == "node_daemon"
    ]


def writes(role: str) -> list[dict[str, Any]]:
    """Return the tasks that write the role's files, with the real template, path and handler."""
    environment = Environment(undefined=StrictUndefined)
    environment.filters["basename"] = lambda path: PurePath(path).name
    environment.filters["regex_replace"] = lambda text, old, new: re.sub(old, new, text)
    found = []
    for call in imports(role):
        if "tasks_from" in call["ansible.builtin.import_role"]:
            continue
        values = _load("node_daemon/defaults/main.yml") | call["vars"]
        for task in _load("node_daemon/tasks/configure.yml"):
            arguments = task.get("service_file") or task["ansible.builtin.template"]
            for holder, key in ((arguments, "src"), (arguments, "dest"), (task, "notify")):
                holder[key] = environment.from_string(holder[key]).render(values)
            if arguments["dest"]:
                found.append(task)
    return found
