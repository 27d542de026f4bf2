"""The kit's ansible.cfg runs playbooks through Mitogen, and reports when it cannot."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
from langflow_ha import ROOT

from tests.support.real_ansible import run_play

pytestmark = pytest.mark.playbooks

FALLBACK = "Running without Mitogen"
# Under Mitogen the same Python process runs every task of a host.
PLAY = """
- hosts: localhost
  gather_facts: false
  tasks:
    - shell: echo $PPID
      register: parents
      loop: [1, 2]
    - debug:
        msg: "processes={{ parents.results | map(attribute='stdout') | unique | length }}"
"""


def run(tmp_path: Path, *options: str, before: str = "", **environment: str) -> str:
    return " ".join(run_play(tmp_path, PLAY, *options, before=before, **environment).split())


def test_mitogen_is_the_default(tmp_path):
    out = run(tmp_path)
    assert "processes=1" in out and FALLBACK not in out


def test_workers_may_use_every_cpu(tmp_path):
    play = "- {hosts: localhost, gather_facts: false, tasks: [debug: {msg: \"cpus={{ lookup('pipe', 'env -i nproc') }};\"}]}"
    assert f"cpus={len(os.sched_getaffinity(0))};" in run_play(tmp_path, play, before="")


def test_a_delegated_task_does_not_need_the_nodes_python_version(tmp_path):
    (tmp_path / "group_vars").symlink_to(ROOT / "playbooks/group_vars")
    (tmp_path / "hosts").write_text("old\n[cluster]\nn1\n[all:vars]\nansible_connection=local\n")
    play = """
- hosts: n1
  gather_facts: false
  tasks:
    - ping:
    - {setup: {gather_subset: ["!all", "!min", python]}, delegate_to: old, register: old}
    - debug: {msg: "python={{ old.ansible_facts.ansible_python.executable }};"}
"""
    assert "python=/usr/bin/python3;" in run_play(tmp_path, play, "-i", "hosts", before="")


def test_linear_strategy_turns_mitogen_off_without_a_warning(tmp_path):
    out = run(tmp_path, ANSIBLE_STRATEGY="linear")
    assert "processes=2" in out and FALLBACK not in out


@pytest.mark.parametrize(
    ("before", "options", "reason"),
    [
        ("import sys; sys.modules['ansible_mitogen'] = None", [], "`make setup` installs it"),
        ("import ansible.release as r; r.__version__ = '2.31.0'", [], "this is 2.31.0"),
        ("", ["-e", "ansible_become_method=community.general.dzdo"], "community.general.dzdo"),
    ],
)
def test_fallback_from_mitogen_is_reported_with_its_reason(tmp_path, before, options, reason):
    out = run(tmp_path, *options, before=before)
    assert "processes=2" in out and FALLBACK in out and reason in out
