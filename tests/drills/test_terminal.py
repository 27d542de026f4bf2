"""What the commands print about a run."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from langflow_ha.drills.measure import stats
from langflow_ha.drills.model import ClassStats, Outcome, Record, Request
from langflow_ha.drills.terminal import add_row, class_lines, failure_lines, span_line


def test_failed_requests_are_listed_by_cause_with_their_time_range() -> None:
    noon = datetime(2026, 1, 1, 12).astimezone().timestamp()
    notes = ["", "HTTP 503", "no answer in 5 s", "HTTP 503", ""]
    sent = [Request("run", noon + i, noon + 9, not note, note=note) for i, note in enumerate(notes)]
    classes = {cls: stats(sent, cls, noon, noon + 9) for cls in ("ui", "run")}
    result: Any = SimpleNamespace(classes=classes)
    assert class_lines(result) == [
        "  run: 3 of 5 failed (2 HTTP 503, 1 no answer in 5 s), sent from 12:00:01 to 12:00:03"
    ]


def test_final_summary_repeats_the_reason_of_each_failed_run() -> None:
    passed = Record("vip-power", "", 1, "blue", 0.0, Outcome.PASSED, budget_kind="gap", limit=1.5)
    failed = replace(passed, outcome=Outcome.FAILED, repetition=2, reason="a second gap")
    (line,) = failure_lines([passed, failed])
    assert line.startswith("vip-power 2: FAILED")
    assert line.endswith("; a second gap")


def test_drill_during_prints_its_duration_and_longest_gaps() -> None:
    classes = {"ui": ClassStats(10, 0, 0.14, 1, 2), "run": ClassStats(20, 0, 4.0, 1, 2)}
    result: Any = SimpleNamespace(classes=classes, fault_at=100.0, undo_at=441.4, load=None)
    assert span_line(result) == "  took 341 s; longest without a success: ui 0.1 s, run 4.0 s"


def test_drill_during_results_are_appended_to_one_table(tmp_path: Path) -> None:
    """A command that could not start gets no row, because it is retried."""
    classes = {"ui": ClassStats(10, 0, 0.14, 1, 2), "run": ClassStats(20, 3, 4.0, 1, 2)}
    for outcome, title in (
        (Outcome.PASSED, "a | b"),
        (Outcome.SKIPPED, "c"),
        (Outcome.FAILED, "c"),
    ):
        made = Record("during", title, 1, "blue", 0.0, outcome, fault_at=100.0, undo_at=141.4)
        add_row(tmp_path / "t.md", replace(made, classes=classes, acknowledged=7, lost=1))
    _, _, *rows = (tmp_path / "t.md").read_text("utf-8").splitlines()
    figures = "41 s | 3 of 30 | 1 of 7 | ui 0.1 s, run 4.0 s | not counted |"
    assert rows == [f"| a \\| b | {figures}", f"| FAILED: c | {figures}"]
