"""The growth row runs the real playbooks and evaluates the time per host."""

from __future__ import annotations

import pytest
from langflow_ha.dev.bench import growth
from langflow_ha.dev.demo.steps import StepError

AFTERWARDS = """
- hosts: n1
  gather_facts: false
  tasks:
    - assert: {that: __checked_members.langflow | length == 10}
    - add_host: {name: n4, groups: monitoring}
    - assert: {that: "'n4' in __members.monitoring | map(attribute='name')"}
"""


@pytest.mark.parametrize(("largest", "met"), [(260, True), (270, False)])
def test_the_time_per_host_must_not_rise(largest, met):
    assert growth.judge({3: 16, 10: 29, 30: 80, 100: largest}).met is met


def test_preflight_accepts_ten_stubbed_hosts_and_later_plays_see_changed_groups(tmp_path):
    growth.write_kit(tmp_path)
    growth.write_inventory(tmp_path, 10)
    with (tmp_path / "playbooks/preflight.yml").open("a") as playbook:
        playbook.write(AFTERWARDS)
    assert growth.cpu_seconds(tmp_path, "preflight.yml")


def test_a_failed_playbook_raises_instead_of_returning_a_measurement(tmp_path):
    with pytest.raises(StepError, match=r"site\.yml failed"):
        growth.cpu_seconds(tmp_path, "site.yml")


def test_each_round_measures_every_size_and_the_median_counts(monkeypatch):
    times = iter([90, 20, 10, 19, 9, 200])
    monkeypatch.setattr(growth, "measure_once", lambda _hosts: next(times))
    assert growth.measure([3, 10], 3, print) == {3: 10, 10: 20}
