"""Operators' commands in any order, with outages between and during them. SITE_SEQUENCES=2000 runs more seeds.

The model asserts all the time that one site writes at most, that no site serves older data without a confirmation,
and that no row is given up without a copy.
"""

import os
import random
from collections import Counter
from contextlib import suppress
from functools import partial

from langflow_ha.controller.sites.plan import RefusedError
from langflow_ha.node.site_guard.model import ARMED, WITNESS

from tests.support.site_pair import LINK, REFUSALS, REPLICATION, InterruptedCommandError, World

ACTIONS = ("pair", "unpair", "arm", "disarm", "switchover", "failover", "rejoin", "restore")
HARMLESS = ("pair", "unpair", "arm", "disarm", "rejoin")
PARTS = ("north", "south", WITNESS, LINK, REPLICATION)
PARTS += tuple(frozenset((site, WITNESS)) for site in ("north", "south"))


def interrupt():
    raise InterruptedCommandError


def must_stay_off(world, site):
    """The documented limit: the witness missed a manual failover, and would confirm the replaced site."""
    witness, theirs = world.etcd[WITNESS].record, world.etcd[site.peer.name]
    newer = theirs.record or theirs.unpaired
    replaced = newer.writer != site.name and witness and witness.term < newer.term
    return replaced and witness.writer == site.name


def toggle(world, part):
    site = world.sites.get(part)
    if part in world.down:
        if not (site and must_stay_off(world, site)):
            world.down.remove(part)
    elif site:
        world.power_off(site)
    else:
        world.down.add(part)


def operate(world, action, site, first_writer):
    """Run a command, unless its playbook cannot start or its confirmation would be untrue. Tell whether it acted."""
    if site.name in world.down or (action != "restore" and site.paired == (action == "pair")):
        return False
    if action == "pair":
        world.pair(site, first_writer)
    elif action == "unpair":
        world.unpair(site)
    elif action == "restore":
        if site.paired and not (site.decision and site.decision.serves):
            return False
        world.restore(site)
    elif action == "failover" and not site.peer.paired:
        return False
    else:
        calls = world.calls
        with suppress(RefusedError):
            world.run(action, site)
        return world.calls > calls
    return True


def recover(world):
    """End the outages, and follow the manual."""
    world.down &= set(world.sites)
    for site in sorted(world.sites.values(), key=lambda site: bool(must_stay_off(world, site))):
        world.down.discard(site.name)
        if not site.paired:
            world.pair(site, site.name)
        world.wait(12)
    world.wait(70)
    writer = world.sites[world.north.record.writer]
    if not writer.serves:
        with suppress(*REFUSALS):
            world.run("switchover", writer)
    if not writer.serves:
        world.run("failover", writer)
    world.run("rejoin", writer.peer)
    world.wait(18)
    world.run("switchover", writer.peer)
    assert writer.peer.serves and writer.streaming


def will_keep_serving(site):
    leased = site.record and site.record.kind == ARMED
    return site.serves and (not leased or site.memory.acknowledged_at == site.world.now)


def operate_at_random(world, rng, log):
    """Try commands until one acts, and return its name."""
    for action in rng.choices(ACTIONS, weights=(6, 0.4, 4, 2, 4, 4, 5, 0.7), k=8):
        site = rng.choice((world.north, world.south))
        try:
            if not operate(world, action, site, rng.choice((site.name, site.name, "north"))):
                continue
        except REFUSALS as error:
            log(f"  {error!r}")
        log(f"  {action} at {site.name}, disturbed: {world.disturbed}")
        return action
    return None


def sequence(world, rng, done, log):
    for _ in range(12):
        while rng.random() < 0.5:
            broken = [part for part in PARTS if part in world.down]
            toggle(
                world, rng.choice(broken if broken and rng.random() < 0.6 else PARTS[:2] + PARTS)
            )
        world.wait(pause := rng.choice((0, 6, 18, 18, 18, 84)))
        if rng.random() < 0.4:
            part = rng.choice([part for part in PARTS if part not in world.down] or [LINK])
            mishap = rng.choice((interrupt, partial(toggle, world, part)))
            world.mishaps = [None] * rng.randrange(rng.choice((3, 9))) + [mishap]
        serving = [site for site in world.sites.values() if pause > 6 and will_keep_serving(site)]
        log(f"down {world.down}, {pause} s, {[each.record for each in world.etcd.values()]}")
        action = operate_at_random(world, rng, log)
        done[action] += 1
        if serving and action in HARMLESS and not world.disturbed:
            world.wait(12)
            assert will_keep_serving(serving[0]), f"{action} stopped a serving site"
        world.mishaps, world.disturbed = [], False
    log(f"recover from {world.down}, {[each.record for each in world.etcd.values()]}")
    recover(world)


def test_no_sequence_loses_data_and_every_one_can_be_recovered_from(monkeypatch):
    done = Counter()
    for seed in range(int(os.environ.get("SITE_SEQUENCES", "40"))):
        log = [f"seed {seed}"]
        try:
            sequence(
                World(monkeypatch, witness=seed % 3 > 0), random.Random(seed), done, log.append
            )
        except Exception as error:
            error.add_note("\n".join(log))
            raise
    assert min(done[action] for action in ACTIONS) >= 3, "some commands were hardly ever possible"
