"""restore_tenant.yml with the real role `restore`, and stubs for the backup tool, Patroni and the role `tenant`."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = [pytest.mark.playbooks, pytest.mark.slow]
Run = Callable[..., tuple[int, str, list[str]]]
TOOL = """#!/bin/sh
echo "$*" >> {path}/log
case "$*" in
{failing}*) echo "as wanted" >&2; exit 1 ;;
psql*) case $(cat) in *worker_lost*) echo 1 ;; *TEMP*) echo '{{"complete": false}}'; [ {failing} != carry ] ;; esac ;;
swap*) echo '{{"kept_aside": ["old"]}}' ;;
*) echo '{{"backup": {{"label": "B1", "size": 1, "at": 0}}, "timeline": 1, "refusals": [], "doubts": [], "seconds": 1, "bytes": 1, "kept_aside": "S0"}}' ;;
esac
"""
PLAN = ["plan --tenant acme --type default", "files --plan --tenant acme"]
STEPS = [
    "stage --tenant acme --type default",
    "psql --username=tenant_acme --dbname=tenant_acme_staged_restore",
    "stop acme",
    "psql --username=tenant_acme --dbname=tenant_acme",
    "psql --username=tenant_acme --dbname=tenant_acme_staged_restore",
    "swap --tenant acme",
    "files --tenant acme",
    "start acme",
]


class Primary(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()


@pytest.fixture
def run(tmp_path: Path) -> Iterator[Run]:
    # A role beside the playbook takes precedence.
    tasks = tmp_path / "roles/tenant/tasks"
    tasks.mkdir(parents=True)
    for entry in ("stop", "start"):
        step = {"shell": f"echo {entry} {{{{ tenant_name }}}} >> {tmp_path}/log"}
        (tasks / f"{entry}.yml").write_text(yaml.safe_dump([step]))
    for path in (ROOT / "playbooks").iterdir():
        (tmp_path / path.name).symlink_to(path)
    (tmp_path / "play.yml").write_text((ROOT / "playbooks/restore_tenant.yml").read_text())
    hosts = {"n1": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}}
    inventory = {group: {"hosts": hosts} for group in ("postgresql", "langflow")}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    (tmp_path / "log").touch()

    def play(*options: str, failing: str = "nothing") -> tuple[int, str, list[str]]:
        (tmp_path / "tool").write_text(TOOL.format(path=tmp_path, failing=f'"{failing}"'))
        (tmp_path / "tool").chmod(0o755)
        variables = {
            "tenant": "acme",
            "tenants": [{"name": "acme", "number": 1, "host": "acme.test"}],
            "site_name": "blue",
            "restore_confirm": "blue",
            "restore_command": str(tmp_path / "tool"),
            "__restore_psql": [str(tmp_path / "tool"), "psql"],
            "restore_patroni_url": f"http://127.0.0.1:{server.server_port}",
            "restore_tls_ca_file": "/etc/ssl/certs/ca-certificates.crt",
        }
        given = ("-i", tmp_path / "hosts.yml", "-e", json.dumps(variables))
        done = run_playbook(*given, *options, tmp_path / "play.yml")
        return done.returncode, said(done), (tmp_path / "log").read_text().splitlines()

    with HTTPServer(("127.0.0.1", 0), Primary) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield play
        server.shutdown()


def test_the_tenant_stops_only_for_the_swap_and_the_files(run: Run) -> None:
    code, out, log = run()
    assert (code, log) == (0, [*PLAN, *STEPS, "missing --tenant acme"]), out
    assert "reset-password NAME --revoke-keys --tenant acme" in out


def test_a_copy_that_would_revive_revoked_access_is_not_swapped_in(run: Run) -> None:
    code, out, log = run(failing="carry")
    assert code != 0 and "revive" in out and log == PLAN + STEPS[:5] + STEPS[-1:], out


def test_check_mode_only_plans(run: Run) -> None:
    code, out, log = run("--check")
    assert (code, log) == (0, PLAN) and "only that tenant stops" in out, out


@pytest.mark.parametrize(
    ("option", "reason", "asked"),
    [("tenant=", "tenants (acme)", []), ("restore_confirm=green", "not this site's name", PLAN)],
)
def test_a_wrong_name_changes_nothing(run: Run, option: str, reason: str, asked: list[str]) -> None:
    code, out, log = run("-e", option)
    assert code != 0 and reason in out and log == asked, out


def test_a_failed_stage_leaves_the_tenant_running(run: Run) -> None:
    code, out, log = run(failing="stage")
    assert code != 0 and log == PLAN + STEPS[:1], out


def test_the_tenant_starts_after_a_failed_step(run: Run) -> None:
    code, out, log = run(failing="files --tenant")
    assert code != 0 and "only its databases were restored" in out and log == PLAN + STEPS, out
