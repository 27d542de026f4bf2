"""Waiting for Valkey on a node so busy that its CLI answers late, or is killed after it has answered."""

from __future__ import annotations

import json

import pytest
import yaml

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

# Each command's first call has the fault.
CLI = """#!/bin/sh
case "$*" in *ckquorum*) name=sentinel answer=OK ;; *) name=server answer=role:master ;; esac
echo $answer
echo $name >>"$0.calls"
[ "$(grep -c $name "$0.calls")" -gt 1 ] || {fault}
"""


@pytest.mark.parametrize(
    ("fault", "calls"),
    [("exit 124", "server server sentinel sentinel"), ("sleep 3.5", "server sentinel")],
)
def test_the_wait_outlasts_a_slow_cli(tmp_path, fault, calls):
    tool = tmp_path / "valkey-ask"
    tool.write_text(CLI.format(fault=fault))
    tool.chmod(0o755)
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "tasks": [{"ansible.builtin.include_role": {"name": "valkey", "tasks_from": "wait"}}],
        "vars": {"valkey_address": "127.0.0.1", "valkey_password": "unused"},
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    given = {"__valkey_starter": str(tool), "__valkey_config_dir": str(tmp_path)}
    done = run_playbook(tmp_path / "play.yml", "--extra-vars", json.dumps(given))
    assert done.returncode == 0, said(done)
    assert (tmp_path / "valkey-ask.calls").read_text().split() == calls.split()
