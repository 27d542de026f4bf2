"""The guard's decisions without a witness, its lag measurement and its verdict."""

import json
from dataclasses import asdict, replace

import pytest
from langflow_ha.node.lib.strict import ConfigError
from langflow_ha.node.site_guard import config as settings
from langflow_ha.node.site_guard import status
from langflow_ha.node.site_guard.commands import Refused, first_record
from langflow_ha.node.site_guard.decide import KILL, STOP, Memory, acknowledged, decide
from langflow_ha.node.site_guard.model import (
    ARMED,
    FAILOVER,
    FOLLOWING,
    MANUAL,
    OWN,
    PEER,
    STOPPED,
    WITNESS,
    WRITING,
    Member,
    Progress,
    Record,
    Register,
    Release,
    Seen,
)
from langflow_ha.node.site_guard.registers import patroni_settings

from tests.support.site_guard import config

NORTH, SOUTH = config("north"), config("south")
WRITES = Record(1, "north", MANUAL, WRITING)
FOLLOWS = replace(WRITES, mode=FOLLOWING)
PROMOTED = Record(9, "south", FAILOVER, WRITING)
RELEASE = Release("1.13.0-abc", "", "k1")
NOW, WALL = 1000.0, 5000.0


def north(memory=None, role="", now=NOW, confirmed=False, **registers):
    registers.setdefault(OWN, Register(WRITES))
    seen = Seen({k: v for k, v in registers.items() if v}, WRITES, confirmed, Member(role))
    return decide(NORTH, memory or Memory(), seen, now, WALL)


def test_after_a_cold_start_the_writer_waits_for_the_other_site():
    alone = north()
    assert (alone.may_start_until, alone.may_promote_until, alone.heartbeat_to) == (0, 0, ())
    assert north(peer=Register(FOLLOWS)).heartbeat_to == (PEER,)
    assert north(acknowledged(Memory(), PEER, NOW - 1)).may_promote_until > NOW


def test_a_rebooted_node_is_confirmed_by_a_running_one_of_its_site():
    old = north(own=Register(WRITES, heartbeat=5, heartbeat_epoch=1))
    assert not old.confirmed
    assert north(old.memory, own=Register(WRITES, heartbeat=6, heartbeat_epoch=1)).confirmed


def test_a_running_primary_is_not_fenced_because_the_other_site_is_silent():
    decision = north(role="primary", own=None)
    assert (decision.fence, decision.confirmed) == ("", True)


def test_a_node_that_outlived_its_site_needs_a_new_confirmation():
    first = north(role="replica", confirmed=True, own=None)
    later = north(first.memory, "replica", NOW + 61, confirmed=True, own=None)
    assert (first.confirmed, later.confirmed, later.fence) == (True, False, "")


def test_a_deposed_writer_is_killed_and_does_not_follow_automatically():
    decision = north(role="primary", confirmed=True, peer=Register(PROMOTED))
    assert decision.writes == {OWN: replace(PROMOTED, mode=STOPPED)}
    assert (decision.fence, decision.may_start_until) == (KILL, 0)


def test_langflow_stops_on_every_node_of_a_writer_that_lost_its_lease():
    own = Register(replace(WRITES, kind=ARMED), heartbeat=5)
    leased = north(acknowledged(Memory(), WITNESS, NOW - 29), "primary", own=own)
    expired = north(leased.memory, "primary", NOW + 2, own=own)
    assert (leased.heartbeat_to, expired.heartbeat_to, expired.fence) == ((OWN,), (), KILL)
    without_database = Seen({OWN: own})
    first = decide(NORTH, Memory(), without_database, NOW, WALL)
    assert first.serves
    assert not decide(NORTH, first.memory, without_database, NOW + 15, WALL).serves


def test_in_a_switchover_the_primary_stops_cleanly_and_last():
    own = Register(replace(WRITES, mode=STOPPED))
    first = north(role="primary", own=own)
    assert (north(role="replica", own=own).fence, first.fence) == (STOP, "")
    assert north(first.memory, "primary", NOW + 5, own=own).fence == STOP


@pytest.mark.parametrize(
    ("kind", "behind", "there", "granted"),
    [
        (ARMED, 5, RELEASE, True),
        (MANUAL, 5, RELEASE, False),
        (ARMED, 600, RELEASE, False),
        (ARMED, 5, replace(RELEASE, key="k2"), False),
        (ARMED, 5, replace(RELEASE, name="1.14.0-abc"), False),
    ],
)
def test_the_standby_takes_over_only_if_armed_caught_up_and_on_the_same_release(
    kind, behind, there, granted
):
    record = replace(FOLLOWS, kind=kind)
    progress = Progress(WALL - 70 - behind, WALL - 100, (there,))
    own = Register(record, progress=progress, releases={"b1": RELEASE})
    seen = Seen({OWN: own, WITNESS: Register(record)}, record, member=Member("standby_leader"))
    memory = decide(SOUTH, Memory(), seen, NOW - 70, WALL - 70).memory
    assert (WITNESS in decide(SOUTH, memory, seen, NOW, WALL).writes) is granted


def test_lag_is_the_age_of_the_newest_position_that_has_arrived():
    samples, progress = (), Progress()
    for at, written, received in ((10, 100, 100), (20, 200, 100), (30, 300, 250), (40, None, 250)):
        member = Member("standby_leader", streaming=True, received=received, replayed=received)
        seen = Seen({OWN: Register(progress=progress)}, member=member, writer_position=written)
        samples, progress = status.track(SOUTH, samples, seen, at, None)
    assert (progress.database_at, [sample.at for sample in samples]) == (20, [30])


def verdict(own, peer):
    seen = Seen({OWN: own} | ({PEER: peer} if peer else {}), member=Member("standby_leader"))
    return status.document(SOUTH, seen, decide(SOUTH, Memory(), seen, NOW, WALL), WALL)


def test_the_verdict_names_each_obstacle():
    own = Register(FOLLOWS, progress=Progress(WALL - 2, WALL - 50), releases={"b1": RELEASE})
    peer = Register(WRITES, releases={"a1": RELEASE, "removed": replace(RELEASE, key="old")})
    good = verdict(own, peer)
    assert good["pair"]["because"] == []
    assert "langflow_ha_site_database_lag_seconds 2" in status.metrics(good, may_write=False)
    assert verdict(own, None)["pair"]["because"] == ["north does not answer"]
    behind = replace(own, progress=Progress(WALL - 40, None))
    assert verdict(behind, replace(peer, releases={"a1": replace(RELEASE, key="k2")}))["pair"][
        "because"
    ] == [
        "the database lag is 40 s, and the limit is 15 s",
        "the file lag is unknown, and the limit is 600 s",
        "LangFlow's secret keys differ (south: k1; north: k2)",
    ]


def test_patroni_settings_follow_the_mode_and_keep_the_operators_slots():
    mine = {"ttl": 20, "slots": {"audit": {"type": "physical"}}}
    writing = patroni_settings(NORTH, mine, WRITING)
    following = patroni_settings(NORTH, writing, FOLLOWING)
    assert set(writing["slots"]) == {"audit", "standby_site"}
    assert following["standby_cluster"]["host"] == "198.18.0.21,198.18.0.22"
    assert patroni_settings(NORTH, following, "") == mine


def test_patroni_may_delete_a_data_directory_only_while_the_site_does_not_follow():
    removals = {
        "remove_data_directory_on_rewind_failure": True,
        "remove_data_directory_on_diverged_timelines": False,
    }
    mine = {"postgresql": {"use_pg_rewind": True, **removals}}
    following = patroni_settings(NORTH, mine, FOLLOWING)
    assert following["postgresql"] == {"use_pg_rewind": True}
    assert patroni_settings(NORTH, following, FOLLOWING) == following
    assert patroni_settings(NORTH, following, STOPPED)["postgresql"] == following["postgresql"]
    assert patroni_settings(NORTH, following, WRITING)["postgresql"].items() > removals.items()
    assert patroni_settings(NORTH, following, "") == mine


def test_the_first_record_makes_one_site_the_writer_and_the_other_follow():
    assert first_record(NORTH, Register(), None, has_data=True) == WRITES
    assert first_record(SOUTH, Register(), WRITES, has_data=False) == FOLLOWS


@pytest.mark.parametrize(
    ("site", "peer", "has_data", "text"),
    [
        (SOUTH, None, False, "Run site.yml with its inventory first"),
        (SOUTH, WRITES, True, "has a database of its own"),
        (NORTH, PROMOTED, False, "Set it to south"),
        (NORTH, FOLLOWS, False, "site_failover.yml"),
    ],
)
def test_a_first_record_that_could_lose_data_is_refused(site, peer, has_data, text):
    with pytest.raises(Refused, match=text):
        first_record(site, Register(), peer, has_data=has_data)


def test_a_silence_limit_that_could_overlap_the_lease_is_rejected(tmp_path):
    file = tmp_path / "site.json"
    file.write_text(json.dumps(asdict(replace(NORTH, limits=replace(NORTH.limits, silence=40)))))
    with pytest.raises(ConfigError, match=r"limits\.silence = 40\.0: must be at least 55"):
        settings.load(file)
