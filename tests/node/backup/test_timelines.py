"""The timeline that a restore follows when the site has had several."""

from __future__ import annotations

import json
from collections.abc import Iterable
from pathlib import Path

import pytest
from langflow_ha.node.backup import restore
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import Backup, BackupError, Kind
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.shell import Done
from langflow_ha.node.backup.timelines import Fork, Line, forks, live, towards

from tests.support.backup import FakeRun, configured

HISTORY = (
    "1\t0/3000000\tno recovery target specified\n\n\n"
    "2\t0/5000000\tbefore 2026-11-24 11:00:00+00\n\n\n"
    "3\t0/5000100\tno recovery target specified\n"
)
"""A failover, then a point-in-time restore, which starts two timelines: one by itself and one through Patroni."""
START_TIMES = {2: 200.0, 3: 500.0, 4: 501.0}


def backup(label: str, at: float, timeline: int, stop: str) -> Backup:
    return Backup(
        Kind.DATABASE, label, at, 1, 1, wal_start=f"{timeline:08X}0000000000000002", lsn_stop=stop
    )


FOUND = [
    backup("first", 100, 1, "0/2000100"),
    backup("after-the-failover", 300, 2, "0/4000100"),
    backup("abandoned", 400, 2, "0/6000100"),
    backup("after-the-restore", 600, 4, "0/7000100"),
]
LINE = Line(4, forks(HISTORY))


def test_the_timeline_history_distinguishes_a_failover_from_a_restore() -> None:
    assert LINE.forks == (
        Fork(1, 0x3000000, rewound=False),
        Fork(2, 0x5000000, rewound=True),
        Fork(3, 0x5000100, rewound=False),
    )


@pytest.mark.parametrize(
    ("at", "wanted"),
    [
        # This includes the seconds before the failover reached the archive.
        (199, 2),
        (350, 2),
        # The restore at 500 undid this moment, and it is now requested again.
        (450, 2),
        (550, 4),
        (None, 4),
    ],
)
def test_a_target_time_selects_the_timeline_that_was_live_then(
    at: float | None, wanted: int
) -> None:
    assert towards(LINE, live(FOUND, START_TIMES, at)) == wanted


def test_a_timeline_outside_the_current_history_is_its_own_target() -> None:
    assert towards(Line(4, (Fork(1, 5, rewound=True),)), 3) == 3


def test_a_timeline_can_use_only_backups_from_its_own_history() -> None:
    assert [b.label for b in FOUND if LINE.holds(b)] == [
        "first",
        "after-the-failover",
        "after-the-restore",
    ]
    assert [b.label for b in FOUND if Line(2, LINE.forks[:1]).holds(b)] == [
        "first",
        "after-the-failover",
        "abandoned",
    ]


def archive(timelines: Iterable[int], segments: Iterable[int]) -> Done:
    """Return the archive listing of these segments, each archived 100 s after the previous one."""
    files = {f"{n:08X}00000000{s:08X}-a": {"time": s * 100} for n in timelines for s in segments}
    return Done(0, json.dumps(files), "")


@pytest.fixture
def catalog(tmp_path: Path) -> Catalog:
    raw = [
        {
            "label": b.label,
            "type": "full",
            "timestamp": {"start": b.at - 1, "stop": b.at},
            "archive": {"start": b.wal_start, "stop": b.wal_start},
            "info": {"size": 1, "repository": {"delta": 1}},
            "lsn": {"stop": b.lsn_stop},
            "database": {"id": 1},
        }
        for b in FOUND
    ]
    info = [{"status": {"code": 0}, "db": [{"id": 1, "version": "17"}], "backup": raw}]
    start_times = {
        f"{n:08X}.history": {"type": "file", "time": at} for n, at in START_TIMES.items()
    }
    wal = archive((1, 2, 4), range(2, 8))
    run = FakeRun(
        {
            "info": Done(0, json.dumps(info), ""),
            "--recurse": wal,
            "repo-ls": Done(0, json.dumps(start_times), ""),
            "archive/blue/17-1/00000002.history": Done(0, HISTORY.splitlines()[0], ""),
            "repo-get": Done(0, HISTORY, ""),
        }
    )
    (tmp_path / "data").mkdir()
    return Catalog(configured(tmp_path), run)


def at(seconds: int) -> Target:
    return Target("time", f"1970-01-01 00:{seconds // 60:02}:{seconds % 60:02}+00:00")


@pytest.mark.parametrize(
    ("target", "label", "timeline", "chosen"),
    [
        (at(450), "", 0, ("abandoned", 2, "current")),
        (at(350), "", 0, ("after-the-failover", 2, "current")),
        (at(150), "", 0, ("first", 2, "2")),
        # The newest earlier backup belongs to another timeline.
        (at(550), "", 0, ("after-the-failover", 4, "4")),
        (at(550), "", 2, ("abandoned", 2, "current")),
        (Target(), "", 0, ("after-the-restore", 4, "current")),
        (Target("name", "p"), "first", 0, ("first", 4, "4")),
        (Target("xid", "9"), "", 0, ("after-the-restore", 4, "current")),
        (Target("immediate"), "abandoned", 0, ("abandoned", 2, "")),
    ],
)
def test_the_plan_picks_the_backup_and_timeline_for_each_target(
    catalog: Catalog, target: Target, label: str, timeline: int, chosen: tuple[str, int, str]
) -> None:
    plan = restore.plan(catalog, target, label, timeline)
    assert (plan.backup.label, plan.timeline, plan.target.timeline) == chosen
    assert not plan.refusals
    option = f"--target-timeline={chosen[2]}"
    assert (option in plan.target.options) == bool(chosen[2])


@pytest.mark.parametrize(
    ("target", "refused", "doubted"),
    [
        (Target(), True, False),
        # Segment 3 was archived at 300, so it contains no later changes.
        (at(320), True, False),
        (at(290), False, False),
        # The WAL position of these targets is unknown. A gap from after an upgrade must not block
        # its rollback.
        (Target("name", "p"), False, True),
        (Target("xid", "9"), False, True),
        (Target("immediate"), False, False),
    ],
)
def test_a_wal_gap_blocks_a_restore_only_if_known_to_precede_the_target(
    catalog: Catalog, target: Target, refused: bool, doubted: bool
) -> None:
    assert isinstance(catalog.repository._run, FakeRun)
    catalog.repository._run.answers["--recurse"] = archive((2,), (2, 3, 7))
    found = restore.plan(catalog, target, "after-the-failover", 2 * (target.type != "immediate"))
    assert (bool(found.refusals), bool(found.doubts)) == (refused, doubted)
    assert all(
        "missing in the archive: 000000020000000000000004..000000020000000000000006" in line
        for line in found.refusals + found.doubts
    )


@pytest.mark.parametrize("target", [Target("name", "p"), Target("immediate")])
def test_a_backup_without_its_own_wal_is_refused(catalog: Catalog, target: Target) -> None:
    assert isinstance(catalog.repository._run, FakeRun)
    catalog.repository._run.answers["--recurse"] = archive((4,), (3, 4))
    (refusal,) = restore.plan(catalog, target, "after-the-restore").refusals
    assert "000000040000000000000002" in refusal


def test_a_wal_gap_on_an_abandoned_branch_does_not_block_a_restore(catalog: Catalog) -> None:
    """The kit advises a restore to a time before the gap, so that gap must not block later restores."""
    assert isinstance(catalog.repository._run, FakeRun)
    listed = json.loads(archive((2,), (2, 3, 4, 6)).out) | json.loads(archive((4,), (5, 6)).out)
    catalog.repository._run.answers["--recurse"] = Done(0, json.dumps(listed), "")
    assert not restore.plan(catalog, Target(), "after-the-failover").refusals


def test_an_xid_that_fits_two_timelines_needs_an_explicit_timeline(catalog: Catalog) -> None:
    target = Target("xid", "9")
    (refusal,) = restore.plan(catalog, target, "after-the-failover").refusals
    assert "timeline 2 or 4" in refusal
    assert "restore_timeline" in refusal
    assert not restore.plan(catalog, target, "after-the-failover", 2).refusals


@pytest.mark.parametrize(
    ("label", "timeline", "message"),
    [
        ("abandoned", 0, "timeline 2 and is not in the history of timeline 4.*restore_timeline 2"),
        ("", 9, "no such timeline; choose one of 1, 2, 3, 4"),
    ],
)
def test_an_unreachable_or_unknown_timeline_is_rejected(
    catalog: Catalog, label: str, timeline: int, message: str
) -> None:
    with pytest.raises(BackupError, match=message):
        restore.plan(catalog, Target(), label, timeline)
