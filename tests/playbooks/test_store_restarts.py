"""MinIO members accept only peers with the same binary and environment, so changing either restarts all members at once."""

from __future__ import annotations

import hashlib
import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

MEMBERS = {"same": {}, "memory": {"minio_memory_max": "3G"}, "region": {"minio_region": "eu-1"}}
MEMBERS |= {"variable": {"minio_console_port": "9001"}, "binary": {"minio_binary_sha256": "0" * 64}}
MEMBERS |= {"root": {"minio_root_password": "another"}, "absent": {}}
MEMBERS |= {"compatible": {"minio_binary_sha256": "1" * 64}}
RUNNING_ENVIRONMENT = {
    "MINIO_VOLUMES": " ".join(f"https://{name}:9000/drive" for name in MEMBERS),
    "MINIO_ROOT_USER": "langflow-ha-root",
    "MINIO_ROOT_PASSWORD": "of before",
    "MINIO_REGION": "us-east-1",
    "MINIO_UPDATE": "off",
    "MINIO_PROMETHEUS_AUTH_TYPE": "public",
    "MINIO_BROWSER": "off",
}
PAUSE = '{"minio_accept": ["pause"]}'
PLAY = """
- hosts: all
  gather_facts: false
  tasks: [ansible.builtin.include_role: {name: minio, tasks_from: running}]
"""


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Path]:
    """Members whose running binary has since been replaced, each with its own setting."""
    binary = Path(shutil.copy(shutil.which("sleep") or "", tmp_path / "minio"))
    shared_vars = {
        "ansible_connection": "local",
        "minio_members": [{"name": name, "address": name} for name in MEMBERS],
        "minio_drives": ["/drive"],
        "minio_root_password": "of before",
        "minio_binary_sha256": hashlib.sha256(binary.read_bytes()).hexdigest(),
    }
    shared_vars["minio_compatible_binaries"] = [shared_vars["minio_binary_sha256"], "1" * 64]
    hosts = {"all": {"hosts": MEMBERS, "vars": shared_vars}}
    (tmp_path / "hosts.json").write_text(json.dumps(hosts))
    (tmp_path / "play.yml").write_text(PLAY)
    with subprocess.Popen([binary, "600"], env=RUNNING_ENVIRONMENT) as process:
        binary.unlink()
        (tmp_path / "systemctl").write_text(f"#!/bin/sh\necho {process.pid}\n")
        (tmp_path / "systemctl").chmod(0o755)
        yield tmp_path
        process.kill()


def test_change_to_a_setting_shared_by_all_members_is_rejected_with_limit(site: Path) -> None:
    arguments = ("-i", site / "hosts.json", site / "play.yml")
    done = run_playbook(*arguments, "--limit", "!absent", path=site)
    refused = set(re.findall(r"fatal: \[(\w+)\]", done.stdout))
    assert refused == {"region", "variable", "binary", "root"}, said(done)
    assert "Run this playbook on all members" in said(done)
    done = run_playbook(*arguments, "--extra-vars", PAUSE, path=site)
    assert done.returncode == 0, said(done)


def test_restart_of_all_members_is_rejected_unless_the_pause_is_accepted(site: Path) -> None:
    arguments = ("-i", site / "hosts.json", site / "play.yml")
    done = run_playbook(*arguments, path=site)
    refused = set(re.findall(r"fatal: \[(\w+)\]", done.stdout))
    assert refused == {"region", "variable", "binary", "root"}, said(done)
    assert PAUSE in said(done)
    done = run_playbook(*arguments, "--check", path=site)
    assert done.returncode == 0, said(done)


def test_first_deployment_needs_no_confirmation(site: Path) -> None:
    (site / "systemctl").write_text("#!/bin/sh\necho 0\n")
    done = run_playbook("-i", site / "hosts.json", site / "play.yml", path=site)
    assert done.returncode == 0, said(done)


@pytest.mark.parametrize(("code", "asked", "passes"), [(0, 2, True), (2, 2, True), (3, 1, False)])
def test_the_wait_for_the_heal_stops_at_the_first_stalled_member(
    site: Path, code: int, asked: int, passes: bool
) -> None:
    (site / "play.yml").write_text(PLAY.replace("running", "await_heal"))
    variables = {
        "minio_heal_hosts": ["same", "memory"],
        "__minio_heal_command": ["sh", "-c", f"echo $0 >> {site}/asked; exit {code}"],
    }
    done = run_playbook("-i", site / "hosts.json", site / "play.yml", "-e", json.dumps(variables))
    assert (done.returncode == 0) == passes, said(done)
    assert (site / "asked").read_text().split() == ["await-heal"] * asked
