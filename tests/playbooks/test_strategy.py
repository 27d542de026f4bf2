"""The kit's ansible.cfg runs playbooks through Mitogen, and reports when it cannot."""

from __future__ import annotations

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


SKIPS = """
- hosts: all
  connection: local
  gather_facts: false
  vars: {secret: hunter2, name_of_item: "{{ inventory_hostname }}_item"}
  handlers:
    - {name: skipped handler, debug: {}, when: false}
  tasks:
    - {name: skipped plain, fail: {msg: "{{ missing }}"}, when: [true, 1 > 2], register: plain}
    - {name: skipped loop, fail: {}, loop: [1, 2], when: item > 2, register: loop}
    - {name: skipped undefined loop, fail: {}, loop: "{{ missing }}", when: missing is defined}
    - {name: skipped secret, fail: {}, loop: ["{{ secret }}"], when: false, no_log: true}
    - {name: skipped once, fail: {}, when: false, run_once: true, register: once}
    - {name: skipped delegation, fail: {}, when: false, delegate_to: "{{ groups.all[-1] }}"}
    - {name: skipped loop variable, fail: {}, loop: [1], when: false, loop_control: {loop_var: "{{ name_of_item }}"}}
    - {name: skipped include, include_tasks: missing.yml, when: false}
    - {name: one host, debug: {msg: ran}, when: inventory_hostname == "b", changed_when: true, notify: skipped handler}
    - {name: side effect, lineinfile: {path: "{{ inventory_hostname }}.txt", line: x, create: true}, when: true}
    - {name: last item, debug: {var: item}, loop: [1, 2], when: item == 2}
    - {name: connection variable, debug: {msg: ran}, when: ansible_connection is defined}
    - {name: lookup, fail: {}, when: "lookup('pipe', 'echo $PPID >>lookups') == 'x'"}
    - block: [{name: broken condition, debug: {}, when: missing}]
      rescue: [{name: rescue, debug: {var: ansible_failed_result.msg}}]
    - {name: results, debug: {msg: ["{{ plain }}", "{{ loop }}", "{{ once }}", "{{ lookup('file', 'lookups').split() | unique | length }}"]}}
"""
LOG_FORKS = """
from ansible.executor.process.worker import WorkerProcess
start = WorkerProcess.start
def logged(self):
    with open("forks", "a") as file:
        print(self._host, self._task.name, file=file)
    start(self)
WorkerProcess.start = logged
"""


def test_skipped_tasks_need_no_worker_and_give_the_same_results(tmp_path):
    output, forks = {}, {}
    for strategy in ("linear", "accelerated"):
        directory = tmp_path / strategy
        directory.mkdir()
        options = ("-v", "--inventory=a,b", "--forks=1", "-e", "ansible_python_interpreter=python3")
        settings = {"ANSIBLE_STRATEGY": strategy, "ANSIBLE_CALLBACKS_ENABLED": "quick_templates"}
        out = run_play(
            directory,
            SKIPS,
            *options,
            before=LOG_FORKS,
            ANSIBLE_DEPRECATION_WARNINGS="0",
            **settings,
        )
        # A skipped host can overtake one that has a worker.
        output[strategy] = [
            sorted(task.replace(str(directory), "").splitlines()) for task in out.split("TASK")
        ]
        forks[strategy] = (directory / "forks").read_text().splitlines()
        assert len((directory / "lookups").read_text().split()) == 2
    assert output["accelerated"] == output["linear"]
    assert forks["accelerated"] == [
        f for f in forks["linear"] if "skipped" not in f and f != "a one host"
    ]
