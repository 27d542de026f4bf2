"""The kit's ansible.cfg runs playbooks through Mitogen, and reports when it cannot."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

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


CONDITIONS = """
- hosts: all
  gather_facts: false
  vars: {disabled: false, hidden: true}
  tasks:
    - {name: one host, debug: {msg: ran}, when: inventory_hostname == 'b', register: one}
    - debug: {var: one}
    - {name: "secret of {{ inventory_hostname }}", debug: {}, when: disabled, no_log: "{{ hidden }}"}
    - {name: once, debug: {}, when: disabled, run_once: true, register: once}
    - debug: {var: once}
    - {name: include, include_tasks: missing.yml, when: disabled}
    - {name: loop, debug: {}, loop: [1], when: item is defined}
    - {name: delegated, debug: {}, delegate_to: a, when: ansible_delegated_vars is defined}
    - {name: connection, debug: {}, remote_user: deploy, when: "ansible_user | default('') == 'deploy'"}
    - {name: search path, debug: {}, when: ansible_search_path is defined}
    - when: disabled
      block:
        - {name: inherited, debug: {}, when: missing}
    - block:
        - {name: undefined, debug: {}, when: missing}
      rescue:
        - debug: {var: ansible_failed_result.msg}
    - block:
        - {name: not a boolean, debug: {}, when: "[]"}
      rescue:
        - debug: {var: ansible_failed_result.msg}
    - {debug: {}, changed_when: true, notify: handler}
  handlers:
    - {name: handler, debug: {}, when: disabled}
"""
COUNT_WORKERS = (
    "import os; os.register_at_fork(before=lambda: print(file=open('forks', 'a'), flush=True))"
)


def test_skipped_tasks_start_no_worker_and_report_what_stock_ansible_does(tmp_path):
    def lines_and_forks(**environment):
        (tmp_path / "forks").write_text("")
        environment["ANSIBLE_CALLBACKS_ENABLED"] = "quick_templates"
        options = ["-i", "a,b", "-c", "local", "-v"]
        out = run_play(tmp_path, CONDITIONS, *options, before=COUNT_WORKERS, **environment)
        tasks = out[out.index("PLAY [") : out.rindex("ignored=")].split("TASK [")
        return [sorted(task.splitlines()) for task in tasks], len((tmp_path / "forks").read_text())

    stock, stock_forks = lines_and_forks(ANSIBLE_STRATEGY="linear")
    quick, forks = lines_and_forks()
    assert quick == stock
    skipped, mitogens_own = 10, 1
    assert forks == stock_forks - skipped + mitogens_own
