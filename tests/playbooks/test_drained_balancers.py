"""Draining and undraining a LangFlow: which balancers take part, and for whose restart."""

from __future__ import annotations

import shutil
import sys
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said
from tests.support.upgrade import World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = pytest.mark.playbooks

TOOL = "/usr/local/libexec/langflow-ha-haproxy"


def run(path: Path, verb: str, tool: str) -> tuple[int, str]:
    """Drain or undrain n1, or queue requests, on three balancers: a dead one, one without the tool, and one with `tool`."""
    shutil.copytree(ROOT / "roles/haproxy", path / "roles/haproxy")
    tasks = path / f"roles/haproxy/tasks/{verb}.yml"
    # All balancers are this machine, so each gets its own directory.
    text = tasks.read_text("utf-8")
    assert f"[{TOOL}" in text
    tasks.write_text(text.replace(f"[{TOOL}", f'["{path}/{{{{ balancer }}}}/tool"'), "utf-8")
    (path / "roles/health_agent/tasks").mkdir(parents=True)
    (path / "roles/health_agent/tasks/await_others.yml").write_text("[]")
    (path / "roles/drain/tasks").mkdir(parents=True)
    for entry in ("mark", "wait", "unmark"):
        (path / f"roles/drain/tasks/{entry}.yml").write_text("[]")
    (path / "living").mkdir()
    (path / "living/tool").write_text(f"#!/bin/sh\necho $* >> {path}/log\n{tool}\n")
    (path / "living/tool").chmod(0o755)
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    dead = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    groups = {
        "langflow": {"hosts": {"n1": here}},
        "balancer": {"hosts": {"dead": dead, "bare": here, "living": here}},
    }
    (path / "hosts.yml").write_text(yaml.safe_dump({"all": {"children": groups}}))
    fragment = "pause_requests" if verb == "hold" else verb
    play = {
        "hosts": "langflow",
        "gather_facts": False,
        "any_errors_fatal": True,
        "tasks": [
            {"ansible.builtin.include_tasks": str(ROOT / f"playbooks/tasks/{fragment}.yml")},
            {"ansible.builtin.debug": {"msg": "it goes on"}},
        ],
    }
    (path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(
        f"--inventory={path}/hosts.yml",
        path / "play.yml",
        ANSIBLE_ROLES_PATH=str(path / "roles"),
    )
    return done.returncode, said(done)


@pytest.mark.parametrize("verb", ["drain", "undrain"])
def test_dead_or_undeployed_balancer_is_skipped(tmp_path: Path, verb: str) -> None:
    code, out = run(tmp_path, verb, """echo '{"changed": true}'""")
    assert code == 0 and "it goes on" in out, out
    assert (tmp_path / "log").read_text().startswith(f"{verb} n1")
    assert "Skipped this balancer: it does not answer" in out and "changed=1" in out


def test_queueing_requests_for_a_switchover_skips_a_dead_balancer(tmp_path: Path) -> None:
    code, out = run(tmp_path, "hold", "exit 0")
    assert code == 0 and "it goes on" in out, out
    assert (tmp_path / "log").read_text() == "load\nhold 7\n"
    assert out.count("item=dead") == 1, "a second timeout would come while the clients wait"


def test_the_busiest_balancer_queues_last_and_is_released_first(tmp_path: Path) -> None:
    tasks = shutil.copytree(ROOT / "roles/haproxy", tmp_path / "roles/haproxy") / "tasks/hold.yml"
    tool = tmp_path / "tool"
    tasks.write_text(tasks.read_text().replace(f"[{TOOL}", f'[{tool}, "{{{{ balancer }}}}"'))
    # The tool of an earlier release does not know `load`.
    loads = "case $1 in busy) echo 10;; quiet) echo 9;; old) exit 1;; esac"
    tool.write_text(f"#!/bin/sh\n[ $2 = load ] || exec echo $* >> {tmp_path}/log\n{loads}\n")
    tool.chmod(0o755)
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    balancers = {"balancer": {"hosts": dict.fromkeys(["quiet", "busy", "old"], here)}}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(balancers))
    steps = [
        {"ansible.builtin.include_tasks": str(ROOT / f"playbooks/tasks/{verb}_requests.yml")}
        for verb in ("resume", "pause", "resume")
    ]
    play = {"hosts": "quiet", "gather_facts": False, "tasks": steps}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))

    done = run_playbook(
        f"--inventory={tmp_path}/hosts.yml",
        tmp_path / "play.yml",
        ANSIBLE_ROLES_PATH=str(tmp_path / "roles"),
    )

    assert done.returncode == 0, said(done)
    log = (tmp_path / "log").read_text().splitlines()
    assert sorted(log[:3]) == ["busy hold 0", "old hold 0", "quiet hold 0"]
    assert log[3:6] == ["old hold 7", "quiet hold 7", "busy hold 7"]
    assert log[6:] == ["busy hold 0", "quiet hold 0", "old hold 0"]


@pytest.mark.parametrize("verb", ["drain", "undrain"])
def test_error_from_a_running_balancer_stops_the_play(tmp_path: Path, verb: str) -> None:
    code, out = run(tmp_path, verb, "echo no server n1 >&2; exit 1")
    assert code != 0 and "no server n1" in out and "it goes on" not in out, out


@pytest.mark.parametrize("verb", ["drain", "undrain"])
def test_balancer_with_stopped_haproxy_is_skipped(tmp_path: Path, verb: str) -> None:
    code, out = run(tmp_path, verb, "echo HAProxy does not run here >&2; exit 3")
    assert code == 0 and "it goes on" in out and "changed=0" in out, out
    assert "Skipped this balancer: its HAProxy is stopped" in out
    # A server that was drained before HAProxy stopped is still drained when it starts.
    assert out.count(f"{TOOL} undrain n1") == (2 if verb == "undrain" else 0)


def test_drain_reports_the_sessions_that_it_closed(tmp_path: Path) -> None:
    _, out = run(tmp_path, "drain", """echo '{"changed": true}'; echo 2 sessions, ended >&2""")
    assert "msg: 2 sessions, ended" in out


@pytest.mark.parametrize(
    ("marked", "restarts"),
    [
        (["backend_proxy"], ["backend_proxy restart", "langflow start"]),
        (["backend_proxy", "langflow"], ["backend_proxy restart", "langflow restart"]),
    ],
)
def test_backend_proxy_restarts_while_its_langflow_is_drained(
    tmp_path: Path, facts: Path, marked: list[str], restarts: list[str]
) -> None:
    world = World(tmp_path, facts, further=tuple(f"restart_{role}" for role in marked))
    world.make()
    out = world.run("restart_marked.yml")
    assert world.code == 0, out
    for node in ("n1", "n2"):
        assert world.calls(node) == [
            "langflow turn",
            "health_agent await_others",
            *("haproxy drain n1", "haproxy drain n2"),
            *restarts,
            *("haproxy undrain n1", "haproxy undrain n2"),
            "langflow turn",
        ]
