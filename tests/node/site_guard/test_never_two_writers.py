"""Simulate both sites' guards under partitions, delays, pauses and restarts.

Each round of a guard has three moments (read, decide, write), and any time may pass between them. A delayed write can arrive long after
its sender gave up. Patroni promotes whenever it has a permit. The only bound is the one that systemd's watchdog gives: a guard that has not
finished a round for STOP_SECONDS is restarted and decides at once.
"""

import heapq
import itertools
import random
from dataclasses import replace

import pytest
from langflow_ha.node.site_guard.config import STOP_SECONDS
from langflow_ha.node.site_guard.decide import Memory, acknowledged, decide
from langflow_ha.node.site_guard.model import (
    ARMED,
    FOLLOWING,
    OWN,
    PEER,
    WITNESS,
    WRITING,
    Member,
    Progress,
    Record,
    Register,
    Seen,
)

from tests.support.site_guard import config, other

WALL = 1_800_000_000.0
SITES = ("north", "south")


class Node:
    def __init__(self, site, index, rng):
        self.site, self.config = site, config(site, index)
        self.memory, self.saved, self.confirmed = Memory(), None, False
        self.primary, self.permit, self.life, self.decided_at = False, 0.0, 0, 0.0
        # Monotonic clocks have different origins.
        self.offset = rng.uniform(0, 1e6)


class World:
    def __init__(self, seed):
        self.rng, self.now = random.Random(seed), 0.0
        self.queue, self.order, self.revision = [], itertools.count(), itertools.count(2)
        record = Record(1, "north", ARMED, WRITING)
        self.etcd = {
            "north": Register(record, 1),
            "south": Register(replace(record, mode=FOLLOWING), 1),
            "witness": Register(record, 1),
        }
        self.nodes = [Node(site, index, self.rng) for site in SITES for index in (0, 1)]
        self.cut, self.lateness, self.writers = set(), 0.0, []
        for node in self.nodes:
            self.begin_round(node, node.life)

    def later(self, seconds, action, *arguments):
        heapq.heappush(self.queue, (self.now + seconds, next(self.order), action, arguments))

    def delay(self):
        return self.rng.uniform(0, 20) if self.rng.random() < self.lateness else 0.05

    def places(self, node):
        named = {OWN: node.site, PEER: other(node.site), WITNESS: "witness"}
        return {
            place: name
            for place, name in named.items()
            if not {(node.site, name), (node.config.node, name)} & self.cut
        }

    def begin_round(self, node, life, *, at_once=False):
        if life != node.life:
            return
        # The standby is always up to date, so that only the protocol holds it back.
        current = Progress(database_at=WALL + self.now, files_at=WALL + self.now)
        registers = {
            place: replace(self.etcd[name], progress=current)
            for place, name in self.places(node).items()
        }
        role = "primary" if node.primary else "standby_leader"
        seen = Seen(registers, node.saved, node.confirmed, Member(role))
        self.later(0 if at_once else self.delay(), self.decide, node, life, seen)

    def decide(self, node, life, seen):
        if life != node.life:
            return
        decision = decide(node.config, node.memory, seen, self.now + node.offset, WALL + self.now)
        node.memory, node.saved = decision.memory, decision.record
        node.confirmed, node.decided_at = decision.confirmed, self.now
        node.permit = decision.may_promote_until - node.offset
        node.primary = node.primary and not decision.fence
        for place, register in seen.registers.items():
            if place in decision.writes or place in decision.heartbeat_to:
                message = (node, life, place, register, decision, self.now)
                self.later(self.delay() * self.rng.choice((1, 1, 5)), self.write, *message)
        self.later(1.5 + self.delay(), self.begin_round, node, life)
        self.later(STOP_SECONDS, self.watchdog, node, self.now)

    def write(self, node, life, place, before, decision, sent_at):
        name = self.places(node).get(place)
        if name is None or self.etcd[name].revision != before.revision:
            return
        stored = self.etcd[name]
        if record := decision.writes.get(place):
            if record == decision.record or stored.heartbeat == before.heartbeat:
                self.etcd[name] = replace(stored, record=record, revision=next(self.revision))
            return
        epoch = stored.record.epoch
        self.etcd[name] = replace(stored, heartbeat=next(self.revision), heartbeat_epoch=epoch)
        if life == node.life:
            node.memory = acknowledged(node.memory, place, sent_at + node.offset)

    def watchdog(self, node, since):
        if node.decided_at == since:
            self.restart(node)

    def restart(self, node, *, reboot=False):
        node.life += 1
        node.memory = Memory() if reboot else Memory(node.memory.acknowledged_at)
        if reboot:
            node.primary, node.confirmed, node.permit = False, False, 0.0
        self.begin_round(node, node.life, at_once=True)

    def disturb(self):
        rng = self.rng
        sources = [*SITES, *(node.config.node for node in self.nodes)]
        isolated = {("north", "south"), ("north", "witness")}
        some = {(a, b) for a in sources for b in self.etcd if rng.random() < 0.25}
        self.cut = rng.choice(
            [set(), some, isolated, isolated | some, {rng.choice(sorted(isolated))}]
        )
        self.lateness = rng.choice([0, 0, 0.1, 0.6])
        if rng.random() < 0.4:
            self.restart(rng.choice(self.nodes), reboot=rng.random() < 0.5)
        # Often close to the time at which the standby acts.
        self.later(rng.choice([rng.uniform(1, 130), rng.uniform(58, 68)]), self.disturb)

    def run(self, seconds):
        end = self.now + seconds
        while self.queue[0][0] < end:
            self.now, _, action, arguments = heapq.heappop(self.queue)
            action(*arguments)
            for node in self.nodes:
                node.primary = node.primary or self.now < node.permit
            writers = sorted({node.site for node in self.nodes if node.primary})
            if not self.writers or self.writers[-1][1] != writers:
                self.writers.append((self.now, writers))
        return self.writers[-1][1]


def test_two_sites_never_write_at_once():
    promotions = 0
    for seed in range(60):
        world = World(seed)
        world.run(10)
        world.disturb()
        world.run(300)
        assert [at for at, writers in world.writers if len(writers) > 1] == [], f"seed {seed}"
        promotions += any(writers == ["south"] for _, writers in world.writers)
    assert promotions > 10, "the faults are too mild to test anything"


def test_an_isolated_writer_stops_before_the_standby_takes_over():
    world = World(0)
    assert world.run(10) == ["north"]
    world.cut = {("north", "south"), ("north", "witness"), ("south", "north")}
    assert world.run(35) == []
    assert world.run(20) == []
    assert world.run(20) == ["south"]
    world.cut = set()
    assert world.run(200) == ["south"]
    assert world.etcd["north"].record.mode == "stopped"


@pytest.mark.parametrize(
    "cut",
    [
        {("north", "south"), ("south", "north")},
        {("north", "witness"), ("south", "witness")},
        {("south", "north"), ("north", "south"), ("south", "witness")},
    ],
    ids=["between the sites", "the witness", "the standby"],
)
def test_losing_the_site_link_witness_or_standby_does_not_stop_the_writer(cut):
    world = World(0)
    world.run(10)
    world.cut, changes = cut, len(world.writers)
    assert world.run(200) == ["north"]
    assert len(world.writers) == changes


def test_a_promoted_site_needs_no_witness_until_it_is_armed_again():
    world = World(0)
    world.run(10)
    world.cut = {("north", "south"), ("north", "witness"), ("south", "north")}
    assert world.run(80) == ["south"]
    world.cut.add(("south", "witness"))
    assert world.run(200) == ["south"]
