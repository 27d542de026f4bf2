from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
from langflow_ha.node.health_agent import gather, report, site

from tests.support.health_agent import make


@pytest.fixture(autouse=True)
def files(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(site, "STATUS", tmp_path / "status.json")
    monkeypatch.setattr(site, "STANDBY", tmp_path / "state/standby")


def sections() -> dict[str, object]:
    collectors = report._sections(make())
    return {
        name: report._guarded(collector)
        for name, collector in collectors
        if name.startswith("site")
    }


def test_an_unpaired_node_reports_no_site() -> None:
    assert sections() == {}
    assert not gather.read_local_facts(make()).standby


def test_a_fresh_status_is_reported() -> None:
    status = {"at": time.time(), "mode": "writing"}
    site.STATUS.write_text(json.dumps(status))
    assert sections() == {"site": status, "site_standby": False}


@pytest.mark.parametrize("text", [None, "", "{}", '{"at": 1}', '{"at": 1e12}'])
def test_a_missing_damaged_or_stale_status_is_an_error(text: str | None) -> None:
    site.STANDBY.parent.mkdir()
    site.STANDBY.touch()
    if text is not None:
        site.STATUS.write_text(text)
    found = sections()
    assert isinstance(found["site"], dict) and set(found["site"]) == {"error"}
    assert found["site_standby"] is True
    assert gather.read_local_facts(make()).standby
