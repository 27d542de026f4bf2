"""MinIO's healing after a member was down: which objects it covers, and when it may remove its marker."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from contextlib import nullcontext, suppress
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha.node.minio import store_format
from langflow_ha.node.minio import store_heal as heal
from langflow_ha.node.minio import store_watch as watch

ERRORS = b"minio_system_network_internode_errors_total{} %d\n"


def version(key: str, written: float) -> dict[str, str]:
    return {"key": key, "lastModified": datetime.fromtimestamp(written, UTC).isoformat()}


def item(before: str, after: str, color: str = "yellow") -> dict[str, Any]:
    """A line of `admin heal` for an object, with the state of one of its drives."""
    states = {"before": before, "after": after}
    drives = {when: {"drives": [{"state": "ok"}, {"state": s}]} for when, s in states.items()}
    drives["after"]["color"] = color
    return {"status": "success", "type": "object", **drives}


class Store:
    """Answers for minio-client: 1000 old objects and a new one."""

    def __init__(self) -> None:
        self.result = item("missing", "ok")
        self.walked: list[str] = []
        self.uptimes = {"me": 1000, "other": 1000}
        self.calls = 0

    def sleep(self, seconds: int) -> None:
        self.uptimes = {name: uptime + seconds for name, uptime in self.uptimes.items()}

    def __call__(self, *arguments: str) -> Iterator[dict[str, Any]]:
        self.calls += 1
        if arguments == ("ls", "ha"):
            yield {"key": "files/"}
        elif arguments[:2] == ("admin", "info"):
            servers = [{"endpoint": name, "uptime": up} for name, up in self.uptimes.items()]
            yield {"info": {"servers": servers}}
        elif arguments[0] == "ls":
            yield from (version(f"old{number}", 1000) for number in range(1000))
            yield version("new", 4990)
        elif "--force-stop" not in arguments:
            self.walked.append(arguments[-1])
            yield self.result


@pytest.fixture
def store(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Store:
    """A member that had all objects at time 5000 and has since detected that it was down."""
    for name in ("HEALING", "COMPLETE", "ERRORS", "PROGRESS", "ATTEMPT"):
        monkeypatch.setattr(watch, name, str(tmp_path / name))
    monkeypatch.setattr(heal, "CLIENT_DIRECTORY", str(tmp_path))
    monkeypatch.setattr(heal, "client", Store())
    # Not time.sleep itself: the probe threads of other tests would advance this clock.
    clock = SimpleNamespace(**vars(heal.time) | {"sleep": heal.client.sleep})
    monkeypatch.setattr(heal, "time", clock)
    monkeypatch.setattr(watch, "time", clock)
    monkeypatch.setattr(heal.subprocess, "run", lambda *_, **__: None)
    watch.touch(watch.COMPLETE, 5000)
    watch.touch(watch.HEALING, 5010)
    return heal.client


def test_a_short_absence_heals_only_recent_objects(store: Store) -> None:
    heal.heal(lambda: True)
    assert store.walked == ["ha/files/new"]
    assert not Path(watch.HEALING).exists()
    assert heal.modified(watch.COMPLETE) > 5010


@pytest.mark.parametrize("name", ["100%.txt", "a b.txt", "é.txt"])
def test_object_name_that_the_client_cannot_handle_heals_the_whole_bucket(name: str) -> None:
    versions = [version("old", 1000)] * 1000 + [version(name, 5000)]
    assert heal.places("files", versions, 4000) == ["files"]


def test_a_member_without_state_heals_whole_buckets(store: Store) -> None:
    Path(watch.COMPLETE).unlink()
    heal.heal(lambda: True)
    assert store.walked == ["ha/files"]


@pytest.mark.parametrize("trouble", ["offline", "missing", "left", "restarted"])
def test_a_disturbed_heal_keeps_the_marker_and_its_starting_point(
    store: Store, trouble: str
) -> None:
    if trouble in ("offline", "missing"):
        store.result = item(trouble, trouble)

    def present() -> bool:
        if trouble == "restarted":
            watch.touch(watch.HEALING)
        return trouble != "left"

    with pytest.raises(heal.HealError):
        heal.heal(present)
    assert Path(watch.HEALING).exists()
    assert heal.modified(watch.COMPLETE) == 5000


@pytest.mark.parametrize(
    ("restarted", "heals"), [("other", False), ("me", True), ("me other", True), ("", True)]
)
def test_only_a_member_that_restarted_heals_its_absence(store, restarted, heals):
    store.uptimes |= dict.fromkeys(restarted.split(), 5)
    heal.keep_healing("me", lambda: True)
    assert ("ha/files/new" in store.walked) == heals
    assert not Path(watch.HEALING).exists()
    assert not heals or min(store.uptimes.values()) >= heal.SETTLE_SECONDS


@pytest.mark.parametrize("restarted", ["me", "other"])
def test_members_do_not_poll_while_the_drives_reconnect(store, restarted):
    store.uptimes[restarted] = 1

    def present():
        connected = store.uptimes[restarted] >= 20
        store.result = item("missing", "ok") if connected else item("offline", "offline")
        return True

    heal.keep_healing("me", present)
    assert store.walked == ["ha/files/new" if restarted == "me" else "ha/files/old0"]
    assert store.calls <= 7


def test_a_member_that_reconnects_the_drives_too_late_heals_by_itself(store):
    store.uptimes["other"] = 5

    def present():
        connected = store.uptimes["other"] >= heal.SETTLE_SECONDS
        store.result = item("missing", "ok") if connected else item("offline", "offline")
        return True

    heal.keep_healing("me", present)
    assert store.walked[-1] == "ha/files/new"


@pytest.mark.parametrize("boot_ends", [True, False])
def test_a_member_heals_after_its_boot_or_after_a_bounded_wait(store, monkeypatch, boot_ends):
    def systemctl(command, timeout, **_):
        store.walked.append("waited")
        if not boot_ends:
            raise heal.subprocess.TimeoutExpired(command, timeout)

    monkeypatch.setattr(heal.subprocess, "run", systemctl)
    store.uptimes["me"] = 5
    heal.keep_healing("me", lambda: True)
    assert store.walked == ["waited", "ha/files/new"]


def test_started_heal_is_retried_by_the_same_member(store):
    def present():
        if len(store.walked) == 1 and store.uptimes["me"] == 1000:
            store.uptimes["other"] = 0
            return False
        return True

    heal.keep_healing("me", present)
    assert store.walked == ["ha/files/new", "ha/files/new"]


def test_an_unreadable_object_fails_the_scrub_but_not_the_heal(store: Store) -> None:
    store.result = item("corrupt", "corrupt", color="grey")
    heal.heal(lambda: True)
    assert not Path(watch.HEALING).exists()
    with pytest.raises(heal.HealError, match="1 objects"):
        heal.scrub([], "deep")


@pytest.mark.parametrize("absent_at", [None, 30])
def test_the_watch_keeps_checking_and_becomes_the_heal(store, monkeypatch, absent_at):
    Path(watch.HEALING).unlink()
    store.uptimes["me"] = 0
    monkeypatch.setattr(watch, "check", lambda *_: store.uptimes["me"] != absent_at)
    monkeypatch.setattr(watch.os, "execv", lambda *_: sys.exit("heals"))
    with pytest.raises(SystemExit, match="heals") if absent_at else nullcontext():
        watch.main("ca.crt", "me", "other")
    assert store.uptimes["me"] == (absent_at or 590)
    assert heal.modified(watch.COMPLETE) > 5000


@pytest.mark.usefixtures("store")
def test_errors_between_two_checks_count_once() -> None:
    readings = [b"", ERRORS % 3, ERRORS % 3, b"", ERRORS % 3]
    assert list(map(watch.has_new_errors, readings)) == [False, True, False, False, True]
    Path(watch.ERRORS).write_bytes(bytes(512))
    assert [watch.has_new_errors(ERRORS % 3) for _ in range(2)] == [True, False]


@pytest.mark.parametrize("work", [lambda: heal.heal(lambda: True), lambda: heal.scrub([], "deep")])
def test_the_stall_limit_ends_only_a_wait_without_progress(store, monkeypatch, work):
    alarms, handlers = [], []
    monkeypatch.setattr(heal.signal, "alarm", alarms.append)
    monkeypatch.setattr(heal.signal, "signal", lambda _, handler: handlers.append(handler))
    heal.exit_when_stalled(600)
    (on_alarm,) = handlers
    work()
    on_alarm()
    assert len(alarms) == 2
    watch.touch(watch.PROGRESS, 5000)
    with pytest.raises(SystemExit) as ended:
        on_alarm()
    assert ended.value.code == heal.STALLED


@pytest.mark.parametrize("failures", [2, 10])
def test_the_wait_ends_when_the_heal_succeeds_or_keeps_failing(store, monkeypatch, failures):
    attempts = iter([False] * failures + [True])

    def attempt(_):
        succeeds = next(attempts)
        with suppress(heal.HealError):
            heal.heal(lambda: succeeds)
        # Attempts in a test can share a timestamp.
        watch.touch(watch.ATTEMPT, heal.modified(watch.ATTEMPT) + len(store.walked))

    monkeypatch.setattr(heal.time, "sleep", attempt)
    with pytest.raises(heal.HealError, match="keeps failing") if failures > 2 else nullcontext():
        heal.await_heal()
    assert Path(watch.HEALING).exists() == (failures > 2)


@pytest.mark.parametrize(("items", "progress"), [([1, 2], True), ([1, 1], False)])
def test_a_healing_drive_makes_progress_when_its_counters_change(
    store, monkeypatch, items, progress
):
    drives = [{"state": "ok", "healing": True, "heal_info": {"items_healed": n}} for n in items]
    drives += [{"state": "ok"}]
    touched = []

    def info(*_):
        yield {"info": {"servers": [{"endpoint": "me", "drives": [drives.pop(0)]}]}}

    monkeypatch.setattr(heal, "client", info)
    monkeypatch.setattr(watch, "touch", touched.append)
    heal.await_drives()
    assert drives == []
    assert touched == [watch.PROGRESS] * (1 + progress)


WHOLE = json.dumps({"version": "1", "format": "xl"}).encode()


@pytest.mark.parametrize("content", [WHOLE, b"", WHOLE[:9], WHOLE + bytes(512), b"\xff" * 9])
def test_only_a_torn_format_file_is_set_aside(tmp_path: Path, content: bytes) -> None:
    directory = tmp_path / ".minio.sys"
    directory.mkdir()
    (directory / "format.json").write_bytes(content)
    store_format.set_aside_if_torn(tmp_path)
    name = "format.json" if content == WHOLE else "format.damaged"
    assert {path.name: path.read_bytes() for path in directory.iterdir()} == {name: content}
