"""The growth row runs the real playbooks and evaluates the time per host."""

from __future__ import annotations

import pytest
from langflow_ha.dev.bench import growth
from langflow_ha.dev.demo.steps import StepError


@pytest.mark.parametrize(("largest", "met"), [(260, True), (270, False)])
def test_the_time_per_host_must_not_rise(largest, met):
    assert growth.judge({3: 16, 10: 29, 30: 80, 100: largest}).met is met


def test_preflight_accepts_the_stubbed_site(tmp_path):
    growth.write_kit(tmp_path)
    growth.write_inventory(tmp_path, 4)
    assert growth.cpu_seconds(tmp_path, "preflight.yml")


def test_a_failed_playbook_raises_instead_of_returning_a_measurement(tmp_path):
    with pytest.raises(StepError, match=r"site\.yml failed"):
        growth.cpu_seconds(tmp_path, "site.yml")
