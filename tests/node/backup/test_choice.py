from __future__ import annotations

import pytest
from langflow_ha.node.backup import decide
from langflow_ha.node.backup.model import Backup, BackupError, Inventory, Kind
from langflow_ha.node.backup.repository import Target

HOUR = 3600.0


def backup(label: str, at: float, kind: Kind = Kind.DATABASE, **more: object) -> Backup:
    values = {"size": 100, "stored": 10, "type": "full", "database": "17"} | more
    return Backup(kind=kind, label=label, at=at, **values)  # type: ignore[arg-type]


def wal(timeline: int, *numbers: int) -> list[str]:
    return [f"{timeline:08X}00000000{number:08X}" for number in numbers]


@pytest.mark.parametrize(
    ("names", "start", "missing"),
    [
        (wal(1, 2, 3, 4), wal(1, 2), []),
        (wal(1, 2, 4, 5), wal(1, 2), wal(1, 3)),
        (wal(1, 2, 6), wal(1, 2), [f"{wal(1, 3)[0]}..{wal(1, 5)[0]}"]),
        # The first segment that the backup needs is missing.
        (wal(1, 3, 4), wal(1, 2), wal(1, 2)),
        ([], wal(1, 2), wal(1, 2)),
        # Older segments were expired with their backup.
        (wal(1, 1, 5, 6), wal(1, 5), []),
        # A new timeline begins in the segment in which the old one ended, or after it.
        (wal(1, 2, 3) + wal(2, 3, 4), wal(1, 2), []),
        (wal(1, 2, 3) + wal(2, 4, 5), wal(1, 2), []),
        (wal(1, 2, 3) + wal(2, 5, 6), wal(1, 2), wal(1, 4)),
        # A restore to an earlier point: the new timeline begins before the end of the old one.
        (wal(1, 2, 3, 4, 5) + wal(2, 3, 4), wal(1, 2), []),
    ],
)
def test_wal_gaps_are_found_across_timelines(
    names: list[str], start: list[str], missing: list[str]
) -> None:
    assert [str(gap) for gap in decide.gaps(names, start[0])] == missing


def test_wal_segment_numbers_wrap_after_ff() -> None:
    names = ["0000000100000000000000FF", "000000010000000100000000"]
    assert decide.gaps(names, names[0]) == []
    (gap,) = decide.gaps([names[0], "000000010000000100000001"], names[0])
    assert (gap.first, gap.last, gap.after) == (names[1], names[1], names[0])


def test_old_and_missing_backups_are_reported() -> None:
    at = 1000 * HOUR
    found = (
        backup("old", at - 40 * HOUR),
        backup("new", at - 31 * HOUR),
        backup("f", at - 2 * HOUR, Kind.FLOWS),
    )
    limits = {Kind.DATABASE: 30.0, Kind.FLOWS: 3.0, Kind.FILES: 30.0}
    states = decide.states(Inventory(at, found), limits)
    assert [(s.kind, s.newest and s.newest.label, s.count, s.young) for s in states] == [
        (Kind.DATABASE, "new", 2, False),
        (Kind.FLOWS, "f", 1, True),
        (Kind.FILES, None, 0, False),
    ]
    assert decide.age_warnings(states, at) == [
        "the newest backup of the database is 31 hours old, 30 are allowed",
        "there is no backup of the files",
    ]


def test_unreadable_backups_are_not_reported_as_missing() -> None:
    unreadable = Inventory(0, (), ("the target is away",), frozenset({Kind.FILES, Kind.FLOWS}))
    states = decide.states(unreadable, {Kind.DATABASE: 30.0, Kind.FLOWS: 3.0, Kind.FILES: 30.0})
    assert decide.age_warnings(states, 0) == ["there is no backup of the database"]


def test_a_backup_exactly_at_the_age_limit_is_recent_enough() -> None:
    (state,) = decide.states(Inventory(30 * HOUR, (backup("b", 0.0),)), {Kind.DATABASE: 30.0})
    assert state.young


def test_the_newest_backup_before_the_target_is_chosen() -> None:
    found = [backup("a", 100), backup("b", 200), backup("f", 150, Kind.FILES)]
    assert decide.chosen(found, Target(), None, "", None).label == "b"
    assert decide.chosen(found, Target("time", "…"), 199, "", None).label == "a"
    assert decide.chosen(found, Target("xid", "7"), None, "a", None).label == "a"


@pytest.mark.parametrize(
    ("target", "at", "label", "message"),
    [
        (Target("time", "then"), 99.0, "", "the oldest backup is newer"),
        (Target(), None, "z", "there is no backup z; available backups: a, b"),
    ],
)
def test_a_too_early_target_or_an_unknown_label_is_rejected(
    target: Target, at: float | None, label: str, message: str
) -> None:
    with pytest.raises(BackupError, match=message):
        decide.chosen([backup("a", 100), backup("b", 200)], target, at, label, None)


def test_choosing_fails_when_there_is_no_database_backup() -> None:
    with pytest.raises(BackupError, match="no backup of the database"):
        decide.chosen([backup("f", 1, Kind.FILES)], Target(), None, "", None)


@pytest.mark.parametrize(
    ("database", "made_by", "words"),
    [
        ("17", "1.13.0", []),
        ("17", "1.12.4", []),
        ("17", "", []),
        ("17", "1.13.1", ["LangFlow 1.13.1, but this node has 1.13.0"]),
        ("17", "1.14.0rc1", ["LangFlow 1.14.0rc1"]),
        ("18", "1.13.0", ["PostgreSQL 18, but this node has 17"]),
        ("16", "2.0.0", ["PostgreSQL 16", "LangFlow 2.0.0"]),
    ],
)
def test_a_backup_of_a_newer_langflow_or_another_postgresql_is_rejected(
    database: str, made_by: str, words: list[str]
) -> None:
    found = decide.version_mismatches(
        backup("a", 1, database=database, notes={"langflow-version": made_by}), "17", "1.13.0", []
    )
    assert len(found) == len(words)
    assert all(word in line for word, line in zip(words, found, strict=True))


@pytest.mark.parametrize(("schema", "fits"), [("old", True), ("new", False), ("", False)], ids=str)
def test_a_backup_with_an_older_schema_is_accepted_despite_a_newer_version(
    schema: str, fits: bool
) -> None:
    """The full backup at the end of an upgrade's rollback is labelled with the abandoned version."""

    def made(label: str, version: str, schema: str) -> Backup:
        notes = {"langflow-version": version} | ({"langflow-schema": schema} if schema else {})
        return backup(label, 1, notes=notes)

    last = made("c", "1.13.0", schema)
    backups = [made("a", "1.12.8", "old"), made("b", "1.13.0", "new"), last]
    assert (decide.version_mismatches(last, "17", "1.12.8", backups) == []) is fits


def test_a_restore_needs_its_size_plus_a_tenth_in_free_disk_space() -> None:
    assert decide.lacking(1000, 1100, "/d") == []
    (line,) = decide.lacking(100 * 2**20, 109 * 2**20, "/d")
    assert "109 MiB free, the restore needs 110 MiB" in line


def test_a_release_candidate_sorts_before_its_release() -> None:
    ordered = ["", "1.13.0", "1.13.1.dev7", "1.13.1rc0", "1.13.1rc1", "1.13.1", "1.13.2", "1.13.10"]
    keys = [decide.release(version) for version in ordered]
    assert keys == sorted(set(keys))
