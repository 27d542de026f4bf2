"""The kernel's CPU pressure statistics."""

from __future__ import annotations

from pathlib import Path

import pytest
from langflow_ha.node.health_agent.pressure import starved

FULL = "full avg10=0.00 avg60=0.00 avg300=0.00 total=0\n"


@pytest.mark.parametrize(("percent", "short"), [("91.88", True), ("80.00", True), ("42.10", False)])
def test_cpu_starvation_is_based_on_the_ten_second_average(
    tmp_path: Path, percent: str, short: bool
) -> None:
    file = tmp_path / "cpu"
    file.write_text(f"some avg10={percent} avg60=88.89 avg300=76.61 total=5907601152\n{FULL}")
    assert starved(file) is short


def test_a_kernel_without_pressure_statistics_is_not_starved(tmp_path: Path) -> None:
    assert not starved(tmp_path / "cpu")
