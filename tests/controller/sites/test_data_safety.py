"""Commands and outages that must neither stop a live site nor cost a good copy."""

from dataclasses import replace

import pytest
from langflow_ha.controller.sites.pair import StepError
from langflow_ha.controller.sites.plan import RefusedError
from langflow_ha.node.site_guard.commands import Refused
from langflow_ha.node.site_guard.model import (
    ARMED,
    GRANTED,
    MANUAL,
    OWN,
    STOPPED,
    WITNESS,
    Member,
    Register,
)

from tests.support.site_pair import LINK, REPLICATION, World

NORTH_TO_WITNESS = frozenset(("north", WITNESS))


@pytest.fixture
def armed(monkeypatch):
    return World(monkeypatch)


@pytest.fixture
def world(monkeypatch):
    return World(monkeypatch, witness=False)


def fail_over(world):
    for site in (world.south, world.north):
        world.run("switchover", site)
        world.wait(18)
    world.power_off(world.north)
    world.run("failover", world.south)


@pytest.mark.parametrize("down", [set(), {"north"}])
def test_pairing_again_stops_the_stale_site(world, down):
    fail_over(world)
    world.unpair(world.south)
    world.down = down
    world.pair(world.south, "south")
    world.down = set()
    world.wait(30)
    assert world.south.serves and world.north.record.mode == STOPPED


@pytest.mark.parametrize("first_writer", ["north", "south"])
def test_a_live_site_without_its_last_record_is_refused_and_not_stopped(world, first_writer):
    fail_over(world)
    world.unpair(world.south)
    world.etcd["south"], world.down = Register(), set()
    with pytest.raises(Refused, match="has a database of its own"):
        world.pair(world.south, first_writer)


def test_a_replaced_writer_cannot_escape_its_guard_by_unpairing(world):
    fail_over(world)
    world.down = {LINK}
    world.wait(12)
    with pytest.raises(Refused, match="cannot tell"):
        world.unpair(world.north)


@pytest.mark.parametrize("standby_is_off", [False, True])
def test_after_a_restore_the_standby_site_keeps_its_rows(armed, standby_is_off):
    if standby_is_off:
        armed.power_off(armed.south)
    rows = armed.south.rows
    armed.restore(armed.north)
    armed.wait(12)
    armed.down = set()
    armed.wait(90)
    assert armed.north.serves and armed.south.rows == rows
    armed.run("rejoin", armed.south)
    assert list(armed.south.kept.values()) == [rows]
    assert armed.south.streaming and armed.north.record.kind == ARMED


def test_a_rejoin_ends_the_detached_epoch(world):
    world.restore(world.north)
    world.wait(12)
    world.run("rejoin", world.south)
    assert world.north.record.kind == MANUAL


@pytest.mark.parametrize("lost", ["south", WITNESS])
def test_the_writer_and_one_other_party_suffice_to_disarm(armed, lost):
    armed.down = {lost}
    armed.run("disarm", armed.north)
    for armed.down in ({"south", WITNESS}, {LINK, NORTH_TO_WITNESS}):
        armed.wait(120)
        assert armed.north.serves


def test_an_isolated_writer_cannot_be_disarmed(armed):
    armed.down = {LINK, NORTH_TO_WITNESS}
    with pytest.raises(StepError, match="reaches neither"):
        armed.run("disarm", armed.north)
    armed.wait(120)
    assert armed.south.serves


@pytest.mark.parametrize("ahead", [0, 3600])
@pytest.mark.parametrize("overtaken", [WITNESS, OWN])
def test_a_disarm_at_the_standby_site_outranks_a_grant_of_the_same_round(armed, overtaken, ahead):
    """The disarm comes just before south stores the grant in `overtaken`. South's clock is `ahead` of north's."""
    store = armed.south.stores[overtaken]

    def disarm_first(before, record):
        assert record.kind == GRANTED
        del store.write
        armed.down, armed.now = {NORTH_TO_WITNESS}, armed.now - ahead
        armed.north.command("end-lease")
        armed.down, armed.now = {LINK, NORTH_TO_WITNESS}, armed.now + ahead
        return store.write(before, record)

    armed.wait(18)
    armed.down, store.write = {LINK, NORTH_TO_WITNESS}, disarm_first
    armed.wait(240)
    armed.down = set()
    armed.wait(18)
    assert armed.north.serves and armed.south.streaming
    assert armed.etcd[WITNESS].record.writer == "north"


def test_a_site_that_took_over_and_left_the_pair_cannot_end_the_lease(armed):
    armed.wait(18)
    armed.down = {LINK, NORTH_TO_WITNESS}
    armed.wait(120)
    armed.unpair(armed.south)
    armed.down = {NORTH_TO_WITNESS}
    with pytest.raises(StepError, match="reaches neither"):
        armed.run("disarm", armed.north)


def test_arming_is_refused_while_the_link_is_cut(armed):
    armed.run("disarm", armed.north)
    armed.down = {LINK}
    with pytest.raises(RefusedError, match="does not reach"):
        armed.run("arm", armed.north)


def test_a_site_whose_clone_has_not_arrived_cannot_take_over(world):
    world.etcd["south"] = Register(replace(world.south.record, mode=STOPPED))
    world.south.rows = ()
    world.power_off(world.north)
    world.wait(12)
    with pytest.raises(RefusedError, match="no database"):
        world.run("failover", world.south)


def test_a_rejoin_discards_nothing_while_replication_is_blocked(world):
    world.down = {REPLICATION}
    world.wait(12)
    with pytest.raises(StepError, match="keeps its database"):
        world.run("rejoin", world.south)
    assert world.south.role == "standby_leader"


@pytest.mark.parametrize("own_rows", [0, 500])
def test_a_site_that_cannot_catch_up_is_cloned_and_keeps_what_only_it_has(world, own_rows):
    world.south.wal_lost = True
    world.south.rows += tuple(range(-own_rows, 0))
    world.wait(12)
    world.run("rejoin", world.south)
    assert (world.south.clones, bool(world.south.kept)) == (1, bool(own_rows))


def test_one_stuck_replica_is_cloned_alone(world):
    world.south.stuck_replica = Member("replica", "running")
    world.run("rejoin", world.south)
    assert (world.south.stuck_replica, world.south.clones) == (None, 0)


def test_a_stopped_patroni_is_named_and_nothing_is_cloned(world):
    world.south.stuck_replica = Member()
    with pytest.raises(StepError, match="Patroni does not answer on b2"):
        world.run("rejoin", world.south)
    assert world.south.clones == 0


@pytest.mark.parametrize(
    ("fault", "lag"), [("replay_paused", "database"), ("files_stopped", "file")]
)
def test_a_lagging_standby_site_does_not_take_over(armed, fault, lag):
    setattr(armed.south, fault, True)
    armed.wait(660)
    with pytest.raises(RefusedError, match=f"the {lag} lag"):
        armed.run("switchover", armed.south)
    armed.power_off(armed.north)
    armed.wait(120)
    assert armed.south.role == "standby_leader"


def test_a_failed_arming_does_not_free_an_isolated_writer_from_its_lease(armed):
    armed.down = {NORTH_TO_WITNESS}
    armed.mishaps = [lambda: armed.down.add(LINK)]
    with pytest.raises(StepError):
        armed.run("arm", armed.north)
    armed.wait(120)
    assert armed.south.serves


def test_a_failover_ends_with_the_list_of_missing_files(world):
    fail_over(world)
    assert "files missing" in world.said[-2]


def test_a_restore_at_a_replaced_writer_does_not_outrank_the_unpaired_survivor(world):
    fail_over(world)
    world.unpair(world.south)
    world.down = set()
    world.wait(12)
    with pytest.raises(Refused, match="south has a primary"):
        world.restore(world.north)
    world.south.reboot()
    world.restore(world.north)
    world.pair(world.south, "south")
    world.wait(30)
    assert world.south.serves


def test_arming_does_not_hide_a_restore_from_the_standby_site(armed):
    armed.down = {LINK}
    armed.restore(armed.north)
    armed.down = set()
    with pytest.raises(RefusedError, match="rejoin first"):
        armed.run("arm", armed.north)


def test_a_rejoin_ends_when_its_site_takes_over(armed):
    armed.down = {LINK, NORTH_TO_WITNESS}
    armed.wait(18)
    with pytest.raises(StepError, match="has taken over"):
        armed.run("rejoin", armed.south)
