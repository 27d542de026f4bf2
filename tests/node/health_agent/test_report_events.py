from __future__ import annotations

import copy
import json
from pathlib import Path

from langflow_ha.node.health_agent import config, report

from tests.support.health_agent import RAW


def line(second: int, event: str) -> str:
    stamp = f"2030-01-01T00:{second // 60:02}:{second % 60:02}.000Z"
    record = {"time": stamp, "node": "n1", "level": "info", "event": event, "detail": "why"}
    return json.dumps(record) + "\n"


def test_events_of_all_journals_are_merged_newest_first(tmp_path: Path) -> None:
    (tmp_path / "agent").write_text(line(1, "a") + "no JSON\n[]\n" + line(3, "c") + '{"time": "cut')
    (tmp_path / "runs").write_text(line(2, "b"))
    raw = copy.deepcopy(RAW)
    raw["report"]["journals"] = [str(tmp_path / name) for name in ("agent", "missing", "runs")]
    found = report.collect(config.parse(raw))["events"]
    assert [event["event"] for event in found] == ["c", "b", "a"]
    assert set(found[0]) == {"time", "level", "event", "detail"}


def test_only_the_newest_25_events_of_a_long_journal_are_reported(tmp_path: Path) -> None:
    journal = tmp_path / "agent"
    journal.write_text("".join(line(second, "x" * 100) for second in range(3000)))
    raw = copy.deepcopy(RAW)
    raw["report"]["journals"] = [str(journal)]
    found = report.collect(config.parse(raw))["events"]
    assert len(found) == 25
    assert found[0]["time"] == "2030-01-01T00:49:59.000Z"
