"""The real role `restore` on this machine, with stubs for the backup tool and for an unresponsive cluster."""

from __future__ import annotations

import json
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said
from tests.support.upgrade import World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = pytest.mark.playbooks
RESTORE = ROOT / "playbooks/restore.yml"
BACKUP_TOOL = """#!/bin/sh
echo "$*" >> {log}
case "$*" in
stage*) echo "langflow-ha-backup: enough for a test" >&2; exit 1 ;;
flow*) echo '{{"name": "F", "backup": {{"at": 0}}, "replaces": false, "project": "Other", "moves": true}}' ;;
files*) echo '{{"backup": {{"label": "S1", "size": 1, "at": 0}}}}' ;;
plan*) echo '{{"backup": {{"label": "B1", "size": 1, "at": 0}}, "timeline": 1, "refusals": [], "doubts": ["WAL is missing."]}}' ;;
esac
"""


class Node:
    """One node, which is this machine, and the calls to its backup tool."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.log = path / "log"
        self.data = path / "data"
        backup_tool = path / "keeper"
        backup_tool.write_text(BACKUP_TOOL.format(log=self.log))
        backup_tool.chmod(0o755)
        self.variables: dict[str, Any] = {
            "restore_command": str(backup_tool),
            "restore_patroni_url": "https://127.0.0.1:1",
            "restore_data_dir": str(self.data),
            "site_name": "blue",
            "restore_confirm": "blue",
        }

    def run(self, *options: str | Path, dead: tuple[str, ...] = (), **variables: str) -> str:
        here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        gone = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
        hosts = {"n1": here} | dict.fromkeys(dead, gone)
        inventory = {"all": {"children": {g: {"hosts": hosts} for g in ("postgresql", "langflow")}}}
        (self.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
        done = run_playbook(
            f"--inventory={self.path / 'hosts.yml'}",
            f"--extra-vars={json.dumps(self.variables | variables)}",
            *options,
        )
        self.code = done.returncode
        return said(done)

    @property
    def tool_calls(self) -> list[str]:
        return self.log.read_text().splitlines() if self.log.exists() else []


@pytest.fixture
def node(tmp_path: Path) -> Node:
    return Node(tmp_path)


def test_restore_stages_again_despite_a_directory_left_by_an_earlier_run(node: Node) -> None:
    left = Path(f"{node.data}.restored")
    left.mkdir()
    (left / "PG_VERSION").write_text("17\n")
    out = node.run(RESTORE, restore_what="database", restore_type="immediate")
    assert "enough for a test" in out
    assert "stage --type immediate" in node.tool_calls


@pytest.mark.parametrize("answer", ["", "green"])
def test_restore_requires_the_site_name_as_confirmation(node: Node, answer: str) -> None:
    out = node.run(RESTORE, restore_what="database", restore_confirm=answer)
    assert node.code != 0 and f'"{answer}" is not this site\'s name' in out
    assert "Nothing was changed" in out and "-e restore_confirm=blue" in out
    assert node.tool_calls == ["plan --type default"]


def test_file_restore_is_planned_for_the_same_time_as_the_database(node: Node) -> None:
    then = "2026-11-24 22:10:00+00:00"
    out = node.run(RESTORE, "--check", restore_what="all", restore_type="time", restore_target=then)
    assert node.code == 0 and "WAL is missing." in out, out
    assert node.tool_calls == [f"plan --type time --target {then}", f"files --plan --at {then}"]


@pytest.mark.parametrize(
    ("given", "moment", "selection"),
    [
        ({"restore_type": "name", "restore_target": "p"}, "ROWS", "--rows-at ROWS"),
        ({"restore_type": "name", "restore_target": "p", "restore_at": "AT"}, "ROWS", "--at AT"),
        ({"restore_type": "time", "restore_target": "THEN"}, "", "--at THEN"),
    ],
)
def test_files_are_restored_to_the_time_of_the_staged_rows(
    node: Node, given: dict[str, str], moment: str, selection: str
) -> None:
    answer = json.dumps({"seconds": 1, "moment": moment, "bytes": 1, "kept_aside": "S0"})
    tool = Path(node.variables["restore_command"])
    tool.write_text(f"#!/bin/sh\necho \"$*\" >> {node.log}\necho '{answer}'\n")
    entries = "stage", "files", "missing"
    steps = [{"include_role": {"name": "restore", "tasks_from": entry}} for entry in entries]
    play = node.path / "play.yml"
    play.write_text(yaml.safe_dump([{"hosts": "n1", "gather_facts": False, "tasks": steps}]))
    out = node.run(play, restore_what="all", restore_patroni_url="", **given)
    assert (node.code, node.tool_calls[1:]) == (0, [f"files {selection}", "missing"]), out


def test_plan_reports_a_flow_that_is_restored_to_another_project(node: Node) -> None:
    out = node.run(RESTORE, "--check", restore_what="flow", restore_flow_id="7")
    assert node.code == 0 and "it is restored to the project Other." in out, out


def test_dead_node_is_reported_before_any_change(node: Node) -> None:
    out = node.run(RESTORE, "--limit=!n4", dead=("n3", "n4"), restore_what="database")
    assert node.code != 0
    assert "n3 does not answer" in out
    assert "--limit '!n4,!n3'" in out
    assert node.tool_calls == []
    node.run(RESTORE, "--limit=!n4,!n3", dead=("n3", "n4"), restore_what="database")
    assert "stage --type default" in node.tool_calls


STUBS = {
    "keeper": """echo '{"seconds": 1}'""",
    # The first edit fails, as it does until a new primary has created the config key.
    "patronictl": """case $1 in
show-config) cat {path}/shown ;;
edit-config) ! mkdir {path}/key && cat "$4" > {path}/given ;;
esac""",
    # The module queries the unit's state before it starts anything.
    "systemctl": "echo LoadState=loaded; echo ActiveState=active",
}


@pytest.mark.parametrize(
    ("kept", "shown", "given"),
    [
        ("ttl: 20", "ttl: 30", "ttl: 30"),
        # The first attempt was interrupted during the bootstrap, so the cluster has no configuration.
        ("ttl: 20", "", "ttl: 20"),
        ("", "", None),
    ],
)
def test_retried_restore_applies_the_live_or_else_the_saved_patroni_config(
    tmp_path: Path, kept: str, shown: str, given: str | None
) -> None:
    for name, script in STUBS.items():
        (tmp_path / name).write_text("#!/bin/sh\n" + script.replace("{path}", str(tmp_path)))
        (tmp_path / name).chmod(0o755)
    (tmp_path / "kept").write_text(kept)
    (tmp_path / "shown").write_text(shown)
    steps = [{"include_role": {"name": "restore", "tasks_from": t}} for t in ("stage", "bootstrap")]
    play = {"hosts": "localhost", "gather_facts": False, "tasks": steps}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    with HTTPServer(("127.0.0.1", 0), Leader) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        variables = {
            "restore_command": str(tmp_path / "keeper"),
            "restore_patroni_url": f"http://127.0.0.1:{server.server_port}",
            "restore_tls_ca_file": "/etc/ssl/certs/ca-certificates.crt",
            "__restore_configuration": str(tmp_path / "kept"),
        }
        options = f"--extra-vars={json.dumps(variables)}"
        done = run_playbook(options, tmp_path / "play.yml", path=tmp_path)
        server.shutdown()
    assert done.returncode == 0, said(done)
    there = tmp_path / "given"
    assert (there.read_text() if there.exists() else None) == given


class Patroni(BaseHTTPRequestHandler):
    """A standby's Patroni, which lists a member that only the controller cannot reach."""

    def do_GET(self) -> None:
        self.send_response(503 if self.path == "/primary" else 200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps({"members": [{"name": "n1"}, {"name": "n2"}]}).encode())

    def log_request(self, *_: object) -> None:
        """Log nothing."""


class Leader(Patroni):
    """The primary's Patroni."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()


def test_running_member_that_ansible_cannot_reach_is_reported_before_any_change(node: Node) -> None:
    """That member would take over after the data directories are swapped, and the new cluster could not be bootstrapped."""
    with HTTPServer(("127.0.0.1", 0), Patroni) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        node.variables |= {"restore_patroni_url": url, "restore_wait_seconds": 3}
        # `uri` reads the file even when it is not needed.
        node.variables["restore_tls_ca_file"] = "/etc/ssl/certs/ca-certificates.crt"
        out = node.run(RESTORE, "--limit=!n2", dead=("n2",), restore_what="database")
        server.shutdown()
    assert node.code != 0 and "PostgreSQL is running on n2" in out, out
    assert node.tool_calls == []


ALL = (
    "-e",
    "restore_what=all restore_type=default restore_target='' restore_backup='' restore_confirm=blue",
)


def test_files_are_restored_before_langflow_starts(world: World) -> None:
    """Otherwise the file restore would remove what users uploaded in between."""
    out = world.run("restore.yml", *ALL)
    assert world.code == 0, out
    assert world.log.count("n1 restore files") == 1
    order = "n2 restore stop_application", "n2 restore read_access", "n2 restore stop_database", "n1 restore carry_access", "n2 restore forget_access", "n1 langflow start"  # fmt: skip
    assert sorted(order, key=world.log.index) == list(order)
    assert world.log.index("n1 restore bootstrap") < world.log.index("n1 restore files")
    assert world.log.index("n1 restore files") < world.log.index("n1 langflow start")


def test_only_the_roles_are_written_before_a_standby_can_confirm_commits(world: World) -> None:
    out = world.run("restore.yml", "-e", "postgresql_two_copies=true", *ALL)
    assert world.code == 0, out
    order = "n1 postgresql databases", "n2 restore join", "n2 postgresql wait", "n1 langflow start"
    assert sorted(order, key=world.log.index) == list(order)


def test_langflow_starts_even_if_the_file_restore_fails(world: World) -> None:
    world.fails = "n1 restore files"
    out = world.run("restore.yml", *ALL)
    assert world.code != 0 and "but the files were not restored" in out, out
    assert {"n1 langflow start", "n1 restore save"} <= set(world.log)


def test_standbys_rejoin_even_if_langflow_fails_to_start(world: World) -> None:
    """A LangFlow whose first start fails must not leave the standbys stopped."""
    world.fails = "n2 langflow start"
    assert "as wanted" in world.run("restore.yml", *ALL) and world.code != 0
    assert world.calls("n2", "restore")[-2:] == ["restore aside", "restore join"]
    assert world.log[-2:] == ["n1 restore save", "n1 restore missing"]


def test_failed_langflow_start_is_retried(world: World) -> None:
    world.gives_up = "n2"
    out = world.run("restore.yml", "-e", "langflow_start_tries=2", *ALL)
    assert world.code == 0, out
    assert world.log[-3:] == ["n1 restore save", "n2 restore cloned", "n1 restore missing"]


class ThreeMembers(Patroni):
    """The Patroni of every member on one port. n1 is the primary."""

    def do_GET(self) -> None:
        self.send_response(200 if self.path == "/n1/primary" else 503)
        self.end_headers()


# The stub reads its input like the real tool, because Ansible fails if that pipe closes before it has written.
RESTORE_TEST_TOOL = """#!/bin/sh
[ "$1" != prove ] || cat >/dev/null
echo "$(basename $0) $1" >> {log}
echo '{{"passed": true, "backup": "B1", "tables": 1, "rows": 1, "integrity": "clean", "bytes": 1, "seconds": 1, "differences": []}}'
"""


@pytest.mark.parametrize(("langflow", "prover"), [("n3", "n3"), ("n1", "n2"), ("n9", "n2")])
def test_restore_test_runs_on_a_standby_preferably_one_with_langflow(
    tmp_path: Path, langflow: str, prover: str
) -> None:
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    members = ("n1", "n2", "n3")
    groups = {"postgresql": members, "langflow": (langflow,)}
    inventory = {g: {"hosts": dict.fromkeys(names, here)} for g, names in groups.items()}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    for name in members:
        (tmp_path / name).write_text(RESTORE_TEST_TOOL.format(log=tmp_path / "log"))
        (tmp_path / name).chmod(0o755)
    with HTTPServer(("127.0.0.1", 0), ThreeMembers) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{server.server_port}"
        variables = {
            "restore_command": f"{tmp_path}/{{{{ inventory_hostname }}}}",
            "restore_patroni_url": f"{url}/{{{{ inventory_hostname }}}}",
            "restore_tls_ca_file": "/etc/ssl/certs/ca-certificates.crt",
        }
        done = run_playbook(
            f"--inventory={tmp_path / 'hosts.yml'}",
            f"--extra-vars={json.dumps(variables)}",
            ROOT / "playbooks/verify_backup.yml",
        )
        server.shutdown()
    assert done.returncode == 0, said(done)
    assert (tmp_path / "log").read_text().splitlines() == ["n1 figures", f"{prover} prove"]
