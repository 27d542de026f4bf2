"""Every state file survives what a power loss does to it: truncation at any byte, and zero padding."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from langflow_ha.controller.overload.decide import Outcome
from langflow_ha.controller.overload.state import read_run, read_spares, write_groups
from langflow_ha.node.cluster_status import report
from langflow_ha.node.health_agent import act, canary
from langflow_ha.node.lib import drills
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.journal import INFO, Event, Journal
from langflow_ha.node.lib.strict import read_json
from langflow_ha.node.log_shipper import journal, sender

PADDING = bytes(512)
CURSOR = f"s={'3f' * 16};i=3;b={'17' * 16};m=6d42da044;t=6638fdd291304;x=392c48c636221d2a"
SAMPLES = ("budget_seconds", "success", "skipped", "lost_writes", "last_run_timestamp_seconds")
METRICS = "".join(f'{drills.PREFIX}{n}{{site="s",drill="d",kind="gap"}} 1.5e3\n' for n in SAMPLES)


def torn(content: bytes) -> Iterator[bytes]:
    for length in range(len(content) + 1):
        yield content[:length]
        yield content[:length] + PADDING
    yield b"\xff\xfe"


def saved_weight(file: Path) -> bool:
    return act.Handover(file, "b").take(2.0, 3.0) in (40, None)


def still_a_canary(file: Path) -> bool:
    return 1 <= (canary.weight(file) or 0) <= 22


def journal_position(file: Path) -> bool:
    start = journal.command(sender._read(file), 24)[-1]
    position = f"--after-cursor={CURSOR.partition(';x=')[0]};x=3"
    return start == "--since=-86400s" or (start.startswith(position) and "\0" not in start)


def cooldown(file: Path) -> bool:
    run = read_run(file)
    return run is not None and (run.spare == "n4" or run.outcome is Outcome.FAILED)


def drill_results(file: Path) -> bool:
    return [d.at for d in report.drills([{"drills": drills.last_runs(file.parent)}])] in (
        [],
        [1500],
    )


@pytest.mark.parametrize(
    ("content", "is_usable"),
    [
        ('{"weight": 40, "at": 1.0, "boot_id": "b"}', saved_weight),
        ("22\n", still_a_canary),
        (CURSOR, journal_position),
        ('{"began": 1.0, "spare": "n4", "outcome": "done"}\n', cooldown),
        (METRICS, drill_results),
    ],
    ids=lambda value: getattr(value, "__name__", ""),
)
def test_a_torn_state_file_gives_a_safe_value(
    tmp_path: Path, content: str, is_usable: Callable[[Path], bool]
) -> None:
    file = tmp_path / f"{drills.PREFIX}s.prom"
    for damaged in torn(content.encode()):
        file.write_bytes(damaged)
        assert is_usable(file), damaged


def test_zero_padding_after_complete_content_loses_no_data(tmp_path: Path) -> None:
    file = tmp_path / "file"

    def padded(content: bytes) -> Path:
        file.write_bytes(content + PADDING)
        return file

    assert read_json(padded(b'{"a": 1}\n')) == {"a": 1}
    assert canary.weight(padded(b"22\n")) == 22
    assert journal.command(sender._read(padded(CURSOR.encode())), 24)[-1].endswith(CURSOR)
    write_groups(file, {"cluster": ["LF_4.example.org"]})
    assert read_spares(padded(file.read_bytes())) == ("LF_4.example.org",)


@pytest.mark.parametrize("tail", [b'{"time": "20', PADDING])
def test_the_first_event_after_a_torn_line_is_readable(tmp_path: Path, tail: bytes) -> None:
    file = tmp_path / "events.jsonl"
    file.write_bytes(b"{}\n" + tail)
    events = Journal(file, 10_000, "n1")
    events.record(Event(INFO, "started", ""))
    events.flush(10)
    assert json.loads(file.read_bytes().splitlines()[-1])["event"] == "started"


def test_an_atomic_write_syncs_before_the_rename(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file, synced = tmp_path / "state", []
    monkeypatch.setattr(
        os, "fsync", lambda fd: synced.append((os.fstat(fd).st_size, file.exists()))
    )
    write_atomically(file, "abc")
    assert synced == [(3, False)]
