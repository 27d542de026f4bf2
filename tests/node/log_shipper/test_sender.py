"""No log line is lost, whenever the shipper or the log store dies."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest
from langflow_ha.node.lib.strict import ConfigError
from langflow_ha.node.log_shipper import sender as sender_module
from langflow_ha.node.log_shipper.config import parse
from langflow_ha.node.log_shipper.entry import entry
from langflow_ha.node.log_shipper.mask import masker
from langflow_ha.node.log_shipper.sender import Sender
from langflow_ha.node.log_shipper.snapshot import lag, metrics_text, status_json
from langflow_ha.node.log_shipper.store import RejectedError

from tests.support.log_shipper import LIMITS, FakeJournal, FakeStore

EPOCH = 1_800_000_000
"""When the journal's entries were written."""


class World:
    def __init__(self, directory: Path) -> None:
        self.journal = FakeJournal(directory)
        self.store = FakeStore()
        self.file = directory / "store.cursor"
        self.now = 0.0
        self.senders: list[Sender] = []
        self.sender = self.start()

    def start(self) -> Sender:
        convert = partial(entry, node="n1", mask=masker(False), longest=1000)
        made = Sender(
            *(self.store, self.file, LIMITS, convert, lambda: self.now),
            self.journal.journalctl,
            self.pass_time,
            lambda: EPOCH + self.now,
        )
        self.senders.append(made)
        return made

    def pass_time(self, seconds: float) -> None:
        self.now += seconds
        self.store.tick(self.now)

    def step(self, times: int = 1) -> None:
        for _ in range(times):
            self.sender.step()
            self.pass_time(1)

    def run_until_delivered(self) -> None:
        for _ in range(200):
            if self.missing() == set():
                return
            self.step()
        raise AssertionError(f"never arrived: {sorted(self.missing())[:5]}")

    def missing(self) -> set[str]:
        return {f"line {i + 1}" for i in range(self.journal.count)} - self.store.all


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[World]:
    # The clock is simulated. The only real wait is for entries from a program that is already
    # running.
    monkeypatch.setattr(sender_module, "_ENTRY_TIMEOUT", 0.2)
    made = World(tmp_path)
    yield made
    for sender in made.senders:
        sender.close()


def test_everything_arrives_once_while_nothing_fails(world: World) -> None:
    world.journal.write(35)
    world.run_until_delivered()
    world.journal.write(3)
    world.run_until_delivered()
    world.pass_time(60)
    assert len(world.store.disk) == world.sender.shown.lines == 38


def test_a_slow_journalctl_start_does_not_hide_a_log_store_outage(world: World) -> None:
    world.store.up = False
    world.journal.write(5)
    while not world.sender.shown.error:
        world.step()
    world.journal.slow = True
    world.step(3)
    assert world.sender.shown.error == "away"
    assert lag(world.sender.shown, 1_800_000_100) == pytest.approx(100, abs=0.01)
    world.store.up = True
    world.step(2)
    assert world.sender.shown.error == ""
    world.step(10)
    assert lag(world.sender.shown, 1_800_000_100) == 0


def test_a_log_store_gets_the_missed_lines_after_an_outage(world: World) -> None:
    world.store.up = False
    world.journal.write(5)
    world.step(3)
    assert world.sender.shown.error == "away"
    assert lag(world.sender.shown, 1_800_000_100) == pytest.approx(100, abs=0.01)
    world.store.up = True
    world.run_until_delivered()
    assert (world.sender.shown.error, world.sender.shown.waits_since) == ("", None)


@pytest.mark.parametrize("away", [0.0, 1.0, 300.0])
@pytest.mark.parametrize("noticed_after", [0.0, 1.0, 300.0])
def test_lines_lost_in_a_log_store_crash_are_resent(
    world: World, away: float, noticed_after: float
) -> None:
    """This holds even if the log store is back before the next request, or this process has only just started."""
    world.journal.write(5)
    world.run_until_delivered()
    world.pass_time(2)
    world.store.crash()
    assert len(world.missing()) == 5
    world.pass_time(away)
    world.store.up = True
    world.pass_time(noticed_after)
    world.run_until_delivered()


def test_the_cursor_is_saved_only_after_the_settle_time(world: World) -> None:
    world.journal.write(5)
    world.run_until_delivered()
    world.pass_time(LIMITS.settle - 3)
    world.step()
    assert not world.file.exists()
    world.pass_time(10)
    world.step()
    assert world.file.read_text() == "c5"


def test_a_restarted_shipper_resumes_from_the_saved_cursor(world: World) -> None:
    world.journal.write(30)
    world.run_until_delivered()
    world.pass_time(20)
    world.step()
    assert world.file.read_text() == "c30"
    world.journal.write(4)
    world.run_until_delivered()
    # Both the shipper and the log store are killed, which loses 4 acknowledged lines.
    world.sender.close()
    world.store.crash()
    world.store.up = True
    world.sender = world.start()
    world.run_until_delivered()
    world.pass_time(60)
    assert world.store.disk.count("line 30") == 1


def test_an_unparsable_line_is_counted_and_skipped(world: World) -> None:
    with world.journal.path.open("a") as file:
        file.write("-- no entry --\n")
    world.journal.write(2)
    world.run_until_delivered()
    assert world.sender.shown.unreadable == 1


def test_journalctl_is_restarted_when_it_exits(world: World) -> None:
    world.journal.write(2)
    world.run_until_delivered()
    assert world.sender._journal
    world.sender._journal._process.kill()
    world.sender._journal._process.wait()
    world.step()
    assert "journalctl has ended" in world.sender.shown.error
    world.journal.write(2)
    world.run_until_delivered()


def test_the_lag_grows_while_the_journal_is_unreadable(world: World) -> None:
    """Its content is unknown, so the lack of new lines does not show that the log store is up to date."""
    world.journal.write(2)
    world.run_until_delivered()
    world.pass_time(1000 - world.now)
    assert world.sender._journal
    world.sender._journal._process.kill()
    world.sender._journal._process.wait()
    world.journal.unreadable = True
    while world.now < 1400:
        world.step()
    assert lag(world.sender.shown, EPOCH + 1400) == pytest.approx(400)
    world.journal.unreadable = False
    world.step(12)
    assert (world.sender.shown.error, lag(world.sender.shown, EPOCH + 1500)) == ("", 0)


def test_the_lag_is_reported_until_the_backlog_is_sent(world: World) -> None:
    world.journal.write(30)
    while not world.sender.shown.lines:
        world.step()
    while world.missing():
        assert lag(world.sender.shown, EPOCH + 100) == pytest.approx(100, abs=0.01)
        world.step()
    world.step(10)
    assert (world.missing(), lag(world.sender.shown, EPOCH + 100)) == (set(), 0)


@pytest.mark.parametrize("seed", range(6))
def test_no_line_is_lost_in_a_random_sequence_of_crashes(world: World, seed: int) -> None:
    rng = random.Random(seed)
    for _ in range(25):
        world.journal.write(rng.randrange(4))
        roll = rng.random()
        if roll < 0.15:
            world.store.crash()
        elif roll < 0.4:
            world.store.up = True
        elif roll < 0.5:
            world.sender.close()
            world.sender = world.start()
        world.step()
    world.store.up = True
    world.run_until_delivered()


def test_metrics_and_status_are_reported_per_log_store(world: World) -> None:
    world.journal.write(2)
    world.run_until_delivered()
    snap = {"mon1": world.sender.shown}
    text = metrics_text(snap, 0.0).decode()
    assert 'langflow_ha_ship_lag_seconds{store="mon1"} 0\n' in text
    assert 'langflow_ha_ship_lines_total{store="mon1"} 2\n' in text
    assert 'langflow_ha_ship_up{store="mon1"} 1\n' in text
    assert json.loads(status_json(snap, 0.0))["mon1"]["lines"] == 2


def config() -> dict[str, object]:
    return {
        "node_name": "n1",
        "listen_addresses": ["127.0.0.1"],
        "http_port": 7956,
        "state_directory": "/var/lib/langflow-ha-ship",
        "stores": [{"name": "n1", "url": "https://198.18.10.11:9428"}],
        "tls": {"authority": "a", "certificate": "c", "key": "k"},
        "mask_mail": False,
        "limits": {name: getattr(LIMITS, name) for name in LIMITS.__slots__},
    }


def test_a_valid_configuration_is_parsed() -> None:
    assert parse(config()).stores[0].name == "n1"


@pytest.mark.parametrize(
    ("key", "value"),
    [
        ("stores", []),
        ("stores", [{"name": "a", "url": "http://198.18.10.11:9428"}]),
        ("stores", [{"name": "a", "url": "https://mon.example.org:9428"}]),
        ("stores", [{"name": "a/b", "url": "https://198.18.10.11:9428"}]),
        ("listen_addresses", ["localhost"]),
        ("mask_mail", "yes"),
    ],
)
def test_an_invalid_configuration_is_rejected(key: str, value: object) -> None:
    with pytest.raises(ConfigError, match=key):
        parse({**config(), key: value})


@pytest.mark.parametrize(("hours", "skipped"), [(7 * 24, 5), (1, 0)])
def test_only_old_entries_are_skipped_when_a_store_rejects_them(
    world: World, monkeypatch: pytest.MonkeyPatch, hours: int, skipped: int
) -> None:
    def reject(_body: bytes) -> None:
        raise RejectedError("refused with 400")

    world.journal.write(5)
    world.now = hours * 3600.0
    with monkeypatch.context() as patch:
        patch.setattr(world.store, "deliver", reject)
        while not (world.sender.shown.error or world.sender.shown.unreadable):
            world.step()
    world.journal.write(1)
    while "line 6" in world.missing():
        world.step()
    assert len(world.missing()) == world.sender.shown.unreadable == skipped
