"""If a playbook is interrupted before a restart, the next run performs that restart."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support import node_daemon
from tests.support.playbooks import run_playbook, said


def _load(path: Path) -> list[dict[str, Any]]:
    return yaml.safe_load(path.read_text("utf-8")) or []


def _restart_checks(role: Path) -> list[dict[str, Any]]:
    """Return the variables that the role passes to `unread`, once for each handler."""
    ways = ("ansible.builtin.import_role", "ansible.builtin.include_role")
    tasks = _load(role / "tasks/main.yml")
    return [task["vars"] for task in tasks if {"name": "unread"} in map(task.get, ways)]


def _with_blocks(tasks: list[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    for task in tasks:
        yield task
        yield from _with_blocks(task.get("block", []))


def _destinations(task: dict[str, Any], destination: str) -> Iterator[str]:
    # A loop that is known only at run time stays a template, because the check uses the same loop.
    items = task.get("loop", [""])
    for item in items if isinstance(items, list) else ["{{ item }}"]:
        yield destination.replace("{{ item }}", item)


ROLES = [role for role in sorted((ROOT / "roles").iterdir()) if _restart_checks(role)]


@pytest.mark.parametrize("role", ROLES, ids=lambda role: role.name)
def test_every_file_that_notifies_a_handler_is_checked_for_a_pending_restart(role: Path) -> None:
    # Handlers that a role flushes itself leave almost no time for an interruption. A restart mark
    # does, because the restart comes in a later play.
    at_once = any(
        task.get("ansible.builtin.meta") == "flush_handlers"
        for task in _load(role / "tasks/main.yml")
    )
    marks = {
        handler.get("listen", handler["name"])
        for handler in _load(role / "handlers/main.yml")
        if "ansible.builtin.group_by" in handler
    }
    written: dict[str, set[str]] = {}
    files = [_load(path) for path in sorted((role / "tasks").glob("*.yml"))]
    for tasks in [*files, node_daemon.writes(role.name)]:
        for task in _with_blocks(tasks):
            handler = task.get("notify")
            if handler is None or (at_once and handler not in marks):
                continue
            for module in ("template", "copy", "file", "service_file"):
                if arguments := task.get(f"ansible.builtin.{module}", task.get(module)):
                    written.setdefault(handler, set()).update(
                        _destinations(task, arguments["dest"])
                    )
    checked: dict[str, set[str]] = {}
    for restart_check in _restart_checks(role):
        checked.setdefault(restart_check["unread_notify"], set()).update(
            restart_check["unread_files"]
        )
    assert checked == written


@pytest.mark.parametrize("playbook", ["renew_certificates.yml", "rotate_secrets.yml"])
def test_interrupted_rotation_or_renewal_cannot_lose_a_restart(playbook: str) -> None:
    plays = _load(ROOT / "playbooks" / playbook)
    # The status page reads its password on every request.
    roles = {role["role"] for play in plays for role in play.get("roles", [])} - {"status_page"}
    assert roles
    for role in roles:
        tasks = "".join(
            path.read_text("utf-8") for path in (ROOT / "roles" / role / "tasks").glob("*.yml")
        )
        # This also matches node_daemon_notify.
        assert "notify:" not in tasks or "flush_handlers" in tasks or "name: unread" in tasks, role


def test_running_patroni_is_reloaded_in_every_run() -> None:
    """No file records the time of Patroni's last reload, so there is nothing to compare."""
    tasks = _load(ROOT / "roles/postgresql/tasks/main.yml")
    conditions = {task.get("ansible.builtin.import_tasks"): task.get("when") for task in tasks}
    assert list(conditions).index("configure.yml") < list(conditions).index("reload.yml")
    assert conditions["reload.yml"] == "__postgresql_active.rc == 0"


@pytest.mark.playbooks
@pytest.mark.parametrize("check", [False, True])
def test_file_newer_than_the_service_start_notifies_the_handler(
    tmp_path: Path, check: bool
) -> None:
    (tmp_path / "settings").write_text("")
    os.utime(tmp_path / "settings", (2000, 2000))
    for start, at in {"before": 1000, "after": 3000}.items():
        # Dangling symlinks, like systemd's.
        (tmp_path / start).symlink_to("0123")
        os.utime(tmp_path / start, (at, at), follow_symlinks=False)
    plays = [
        {
            "hosts": "localhost",
            "connection": "local",
            "gather_facts": False,
            "roles": ["unread"],
            "vars": {
                "unread_files": [f"{tmp_path}/settings", f"{tmp_path}/absent"],
                "unread_since": f"{tmp_path}/{start}",
                "unread_notify": "Restart it",
            },
            "handlers": [
                {"name": "Restart it", "ansible.builtin.debug": {"msg": f"started {start}"}}
            ],
        }
        for start in ("before", "after", "never")
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump(plays))
    done = run_playbook(*(["--check"] if check else []), tmp_path / "play.yml")
    out = said(done)
    assert done.returncode == 0, out
    assert re.findall(r"started \w+", out) == ["started before"]
    assert "changed=1" in out


@pytest.mark.playbooks
def test_a_caller_without_a_handler_learns_of_the_files_in_a_directory(tmp_path: Path) -> None:
    (tmp_path / "lib/__pycache__").mkdir(parents=True)
    for name, at in {"lib/old": 1000, "start": 2000, "lib/new": 3000}.items():
        (tmp_path / name).touch()
        os.utime(tmp_path / name, (at, at))
    tasks = _load(ROOT / "roles/tenant/tasks/service.yml")
    (check,) = (task for task in tasks if "ansible.builtin.include_role" in task)
    check["name"] = "Check"
    check["vars"] |= {"unread_files": [f"{tmp_path}/lib"], "unread_since": f"{tmp_path}/start"}
    that = [f"__unread_found.stdout == '{tmp_path}/lib/new'", "unread_contents is undefined"]
    play = {"hosts": "localhost", "connection": "local", "gather_facts": False}
    play["tasks"] = [check, {"ansible.builtin.assert": {"that": that}}]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(tmp_path / "play.yml")
    assert done.returncode == 0, said(done)
