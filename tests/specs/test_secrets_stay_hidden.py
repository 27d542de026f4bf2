"""No task exposes a secret in its output, on a command line or in a world-readable file.

`environment` counts as a command line, because Ansible starts the module through a shell with the variables in its arguments.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.preflight.specs import load_specs, wiring

from tests.support import node_daemon

SPECS = load_specs()
ROLES = sorted(SPECS.roles)
SECRET = re.compile(r"^secret_|_(password|passphrase|secret_key|private_key|signing_key)$")
EXPRESSION = re.compile(r"{{.*?}}|{%.*?%}", re.S)
COMMANDS = ("ansible.builtin.command", "ansible.builtin.shell", "ansible.builtin.raw")
TEMPLATES = ("ansible.builtin.template", "service_file")
WRITERS = (*TEMPLATES, "ansible.builtin.copy", "ansible.builtin.lineinfile")
# These modules print only conditions and messages, or nothing. Included tasks are checked separately.
SHOW_NO_VALUES = re.compile(r"ansible\.builtin\.(assert|(include|import)_\w+|meta|group_by)$")
# Not secret: the names in a list of buckets or roles, and lengths.
PUBLIC_PART = re.compile(
    r"\w+(\s*\|\s*(select|reject)attr\([^()]*\))*\s*\|\s*(map\(attribute='(name|alias)'\)|length)"
)
HIDES_ITSELF = "patroni_dynamic_config"
"""The kit's module whose own argument spec hides the password."""
KEYWORDS = {
    *(
        "name",
        "when",
        "register",
        "no_log",
        "notify",
        "changed_when",
        "failed_when",
        "until",
        "tags",
    ),
    *("vars", "become", "become_user", "loop_control", "environment", "loop", "delegate_to"),
    *("block", "rescue", "always", "check_mode", "diff", "run_once", "retries", "delay", "listen"),
    *("ignore_unreachable", "any_errors_fatal", "throttle", "async", "poll", "args", "timeout"),
}


def load(path: Path) -> Any:
    return yaml.safe_load(path.read_text("utf-8")) if path.exists() else None


def mentioned(value: Any) -> set[str]:
    """Return the variables in the expressions of a value, keys included."""
    text = value if isinstance(value, str) else yaml.safe_dump(value, width=1 << 16)
    found = PUBLIC_PART.sub("", " ".join(EXPRESSION.findall(text)))
    return set(re.findall(r"\b[A-Za-z_]\w*", re.sub(r"'[^']*'|\"[^\"]*\"", "", found)))


def marked(option: Mapping[str, Any]) -> bool:
    """Return whether the argument spec hides a variable or a part of it."""
    return bool(option.get("no_log")) or any(map(marked, option.get("options", {}).values()))


def with_derived(secret: set[str], definitions: Mapping[str, Any]) -> set[str]:
    """Return the secrets and all variables whose values mention them."""
    found, size = set(secret), -1
    while size != len(found):
        size = len(found)
        found |= {name for name, value in definitions.items() if mentioned(value) & found}
    return {name for name in found if not name.endswith(("_file", "_no_log"))}


def secrets_of(role: str) -> set[str]:
    """Return the role's variables that hold a secret or are derived from one."""
    directory = ROOT / "roles" / role
    entries = load(directory / "meta/argument_specs.yml")["argument_specs"].values()
    options = {n: option for entry in entries for n, option in entry.get("options", {}).items()}
    definitions = (load(directory / "defaults/main.yml") or {}) | (
        load(directory / "vars/main.yml") or {}
    )
    return with_derived(
        {name for name, option in options.items() if SECRET.search(name) or marked(option)},
        definitions,
    )


def secrets_of_playbooks() -> set[str]:
    """Return the variables of a play that hold a secret: the vault's, and those of every role."""
    known = {name for role in ROLES for name in secrets_of(role)}
    return with_derived(known, wiring())


Task = Mapping[str, Any]


Found = Iterator[tuple[str, Task, bool, Mapping[str, Any]]]
"""For each task: its location, the task, whether no_log hides it, and the variables in scope."""


def walk(where: str, items: Any, hidden: bool, around: Mapping[str, Any]) -> Found:
    for task in items or []:
        inner = hidden or bool(task.get("no_log", False))
        known = {**around, **task.get("vars", {})}
        yield f"{where}: {task.get('name')}", task, inner, known
        for part in ("block", "rescue", "always"):
            yield from walk(where, task.get(part), inner, known)


def tasks(role: str) -> Found:
    for path in sorted((ROOT / "roles" / role).glob("*/*.yml")):
        if path.parent.name in ("tasks", "handlers"):
            yield from walk(str(path.relative_to(ROOT)), load(path), False, {})
    yield from walk(f"node_daemon in {role}", node_daemon.writes(role), False, {})


def tasks_of_playbooks() -> Found:
    for path in sorted((ROOT / "playbooks").glob("*.yml")):
        for play in load(path):
            for part in ("pre_tasks", "tasks", "post_tasks", "handlers"):
                hidden, around = bool(play.get("no_log", False)), play.get("vars", {})
                yield from walk(f"playbooks/{path.name}", play.get(part), hidden, around)
    for path in sorted((ROOT / "playbooks/tasks").glob("*.yml")):
        yield from walk(f"playbooks/tasks/{path.name}", load(path), False, {})


def module_of(task: Task) -> tuple[str, Any]:
    names = [key for key in task if key not in KEYWORDS]
    return (names[0], task[names[0]]) if names else ("", None)


def templates_of(directory: Path, task: Task) -> list[Path]:
    """Return the templates that a task may write: the one that it names, or those in its loop."""
    text = yaml.safe_dump(dict(task), width=1 << 16)
    source = str(module_of(task)[1].get("src", ""))
    if "node_file" in source or "runtime_file" in source:
        return []
    if "{{" not in source:
        return [directory / source]
    # Use the templates that a literal loop names, and otherwise all of them.
    named = [
        path for path in directory.glob("*") if re.search(rf"\b{re.escape(path.stem)}\b", text)
    ]
    return named or list(directory.glob("*"))


def findings(scanned: Found, secret: set[str], templates: Path) -> list[str]:
    found = []
    for where, task, hidden, around in scanned:
        known = secret | {n for n, value in around.items() if mentioned(value) & secret}
        if mentioned(task.get("environment", "")) & known:
            found.append(f"{where}: environment")
        module, arguments = module_of(task)
        if not module or module == HIDES_ITSELF:
            continue
        loops_over_secret = bool(mentioned(task.get("loop", "")) & known)
        if SHOW_NO_VALUES.match(module):
            # With -v, an include prints its loop items.
            if "include" in module and loops_over_secret and not hidden:
                found.append(f"{where}: output")
            continue
        if module in COMMANDS:
            shown = (
                {k: v for k, v in arguments.items() if k != "stdin"}
                if isinstance(arguments, dict)
                else arguments
            )
            if mentioned(shown) & known:
                found.append(f"{where}: command line")
        has_secret = loops_over_secret or bool(mentioned(arguments) & known)
        if module in TEMPLATES:
            texts = [
                path.read_text("utf-8") for path in templates_of(templates, task) if path.is_file()
            ]
            has_secret = has_secret or any(mentioned(text) & known for text in texts)
        if has_secret and not hidden:
            found.append(f"{where}: output")
        if (
            has_secret
            and module in WRITERS
            and not str(arguments.get("mode", "0")).endswith(("0", "}}"))
        ):
            found.append(f"{where}: a file of mode {arguments['mode']}")
    return found


@pytest.mark.parametrize("role", ROLES)
def test_no_task_shows_a_secret(role: str) -> None:
    assert findings(tasks(role), secrets_of(role), ROOT / "roles" / role / "templates") == []


def test_no_task_of_a_playbook_shows_a_secret() -> None:
    found = findings(tasks_of_playbooks(), secrets_of_playbooks(), ROOT / "playbooks/templates")
    assert found == []


def test_scanner_recognizes_known_secrets_and_hidden_tasks() -> None:
    assert {"valkey_password", "valkey_former_password"} <= secrets_of("valkey")
    assert "__langflow_environment" in secrets_of("langflow")
    assert "alertmanager_slack_url" in secrets_of("alertmanager")
    assert {"secret_tls_ca_key", "backup_target_s3"} <= secrets_of_playbooks()
    hidden = [r for r in ROLES for _, t, h, _ in tasks(r) if h and module_of(t)[0] in WRITERS]
    assert len(hidden) > 15
    module = (ROOT / f"roles/postgresql/library/{HIDES_ITSELF}.py").read_text("utf-8")
    assert re.search(r'"password": .*"no_log": True', module)


def test_scanner_reads_playbooks_and_detects_a_printed_secret() -> None:
    shown = {"name": "Show", "ansible.builtin.debug": {"msg": "{{ secret_valkey_password }}"}}
    assert len(list(tasks_of_playbooks())) > 100
    assert findings(walk("x.yml", [shown], False, {}), secrets_of_playbooks(), ROOT) == [
        "x.yml: Show: output"
    ]
