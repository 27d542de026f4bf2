from __future__ import annotations

import shutil
from pathlib import Path

import pytest
from langflow_ha.node.health_agent import report
from langflow_ha.node.health_agent.config import parse

from tests.support.health_agent import raw


def test_a_file_system_with_several_directories_is_reported_once(tmp_path: Path) -> None:
    first, second = tmp_path / "drive1", tmp_path / "drive2"
    for directory in (first, second):
        directory.mkdir()
    found = report._disks((str(first), str(second)))
    assert list(found) == [str(first)]
    used = shutil.disk_usage(first)
    assert found[str(first)]["available_bytes"] == pytest.approx(used.free, rel=0.05)
    assert found[str(first)]["used_bytes"] == pytest.approx(used.used, rel=0.05)


def test_a_missing_directory_is_an_error_in_the_disks_section(tmp_path: Path) -> None:
    config = raw()
    config["report"]["data_directories"] = [str(tmp_path / "missing")]
    sections = report.collect(parse(config))
    assert "missing" in sections["disks"]["error"]
