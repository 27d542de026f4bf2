"""Two simulated sites and a witness, under the real plans, steps, node commands and guard decisions.

Only etcd, Patroni, SSH and the clock are models. A site has one guard, which acts before its Patroni.
`test_never_two_writers.py` has several guards and late messages. A database is a tuple of rows, and also its own WAL.
"""

import itertools
import json
from contextlib import suppress
from dataclasses import asdict, replace
from types import SimpleNamespace

from langflow_ha.controller.sites import act, cli, pair, plan
from langflow_ha.controller.sites.view import SiteView
from langflow_ha.node.site_guard import cli as node_cli
from langflow_ha.node.site_guard import commands, status
from langflow_ha.node.site_guard.database import Data
from langflow_ha.node.site_guard.decide import KILL, Memory, acknowledged, decide
from langflow_ha.node.site_guard.model import (
    FOLLOWING,
    GRANTED,
    OWN,
    PEER,
    WITNESS,
    Member,
    Register,
    Seen,
)
from langflow_ha.node.site_guard.report import Report

from tests.support.site_guard import LIMITS, config, other

TICK = 6
PARSER = node_cli._parser()
LINK, REPLICATION = frozenset(("north", "south")), "port 5432"


class InterruptedCommandError(Exception):
    pass


REFUSALS = (plan.RefusedError, pair.StepError, commands.Refused, InterruptedCommandError)


class Etcd:
    """One etcd cluster, as `site` reaches it."""

    def __init__(self, site, name):
        self.world, self.site, self.name = site.world, site, name

    def read_any(self):
        if not self.world.reaches(self.site.name, self.name):
            raise OSError("timed out")
        return self.world.etcd[self.name]

    def update(self, **changes):
        self.world.etcd[self.name] = replace(self.read_any(), **changes)

    def write(self, before, record, **_):
        if unchanged := self.read_any().revision == before.revision:
            self.update(record=record, revision=next(self.world.numbers))
        return unchanged

    def forget(self, before):
        self.world.etcd[self.name] = Register(unpaired=before.record or before.unpaired)
        return True


class Site:
    def __init__(self, world, name, witness):
        self.world, self.name = world, name
        self.config = config(name) if witness else replace(config(name), witness=())
        places = {OWN: name, PEER: other(name)} | ({WITNESS: WITNESS} if witness else {})
        self.stores = {place: Etcd(self, etcd) for place, etcd in places.items()}
        self.rows, self.history, self.kept = (), (), {}
        self.paired, self.saved, self.control = False, None, "in production"
        self.wal_lost = self.replay_paused = self.files_stopped = False
        self.replayed, self.clones, self.stuck_replica = 0, 0, None
        self.reboot()

    def reboot(self):
        self.memory, self.samples, self.seen, self.decision = Memory(), (), None, None
        self.role, self.confirmed, self.streaming = "", False, False

    @property
    def peer(self):
        return self.world.sites[other(self.name)]

    @property
    def record(self):
        return self.world.etcd[self.name].record

    @property
    def serves(self):
        return self.role == "primary" and (not self.decision or self.decision.serves)

    @property
    def sees_primary(self):
        return self.world.reaches(self.name, self.peer.name) and self.peer.role == "primary"

    @property
    def has_source(self):
        return self.sees_primary and self.peer.paired and REPLICATION not in self.world.down

    def member(self):
        if not self.role:
            return Member(state="stopped" if self.saved and self.saved.mode == FOLLOWING else "")
        timeline = len(self.history) + 1
        return Member(self.role, "running", self.streaming, timeline, len(self.rows), self.replayed)

    def data(self):
        return Data("7001", self.control, len(self.rows) - 1, self.history) if self.rows else None

    def registers(self):
        world, places = self.world, self.stores.items()
        return {p: world.etcd[s.name] for p, s in places if world.reaches(self.name, s.name)}

    def guard(self):
        now, position = self.world.now, len(self.peer.rows) if self.sees_primary else None
        seen = self.seen = Seen(
            self.registers(), self.saved, self.confirmed, self.member(), position
        )
        decision = self.decision = decide(self.config, self.memory, seen, now, now)
        self.memory, self.saved, self.confirmed = (
            decision.memory,
            decision.record,
            decision.confirmed,
        )
        for place, store in self.stores.items():
            if place in decision.writes:
                store.write(seen.registers[place], decision.writes[place])
            elif place in decision.heartbeat_to:
                store.update(heartbeat=next(self.world.numbers), heartbeat_epoch=self.saved.epoch)
                self.memory = acknowledged(self.memory, place, now)
        if self.role == "standby_leader":
            files_at = now if PEER in seen.registers and not self.files_stopped else None
            self.samples, progress = status.track(self.config, self.samples, seen, now, files_at)
            self.stores[OWN].update(progress=progress)

    def patroni(self):
        decision = self.decision
        if decision and decision.fence:
            if self.role == "primary" and decision.fence != KILL:
                self.control = "shut down"
            self.role, self.streaming = "", False
        elif decision and decision.record.mode == FOLLOWING:
            self.follow()
        elif self.role == "primary":
            self.world.latest = self.rows = (*self.rows, next(self.world.numbers))
        elif self.rows and (not decision or decision.may_promote_until > self.world.now):
            self.promote()
        if not self.replay_paused:
            self.replayed = len(self.rows)

    def promote(self):
        lost = set(self.world.latest) - set(self.rows)
        if self.record and self.record.kind == GRANTED and self.name not in self.world.forced:
            assert len(lost) * TICK <= LIMITS.automatic_loss + LIMITS.lease + TICK
        else:
            assert not lost or self.name in self.world.forced, f"{self.name} serves old data"
        self.world.forced.discard(self.name)
        self.world.latest, self.history = self.rows, (*self.history, len(self.rows))
        self.role, self.control, self.streaming = "primary", "in production", False

    def follow(self):
        self.streaming = self.has_source and not (self.wal_lost and self.rows)
        if self.streaming:
            # Patroni rewinds a standby cluster without asking.
            self.replace_rows(self.peer.rows)
            self.history, self.wal_lost = self.peer.history, False
        self.role, self.control = "standby_leader" if self.rows else "", "in archive recovery"

    def replace_rows(self, rows):
        if rows[: len(self.rows)] != self.rows:
            lost = set(self.rows).difference(self.peer.rows, *self.kept.values())
            assert not lost, f"{self.name} gave up {len(lost)} rows without a copy"
        self.rows = rows

    def check_source(self):
        if not self.has_source:
            raise OSError("connection timed out")

    def discard(self):
        if self.rows:
            assert self.has_source or self.world.disturbed, "discarded without a source"
            self.replace_rows(())
            self.clones += 1

    def report(self, node, beyond):
        own, member = self.world.etcd[self.name], self.member()
        far = self.registers() if beyond else {}
        witness, because = far.get(WITNESS, Register()), ()
        if beyond and self.decision:
            document = status.document(self.config, self.seen, self.decision, self.world.now)
            because = tuple(document["pair"]["because"])
        if node != self.config.node and self.role:
            member = self.stuck_replica or replace(member, role="replica")
        return Report(
            at=self.world.now,
            record=own.record,
            progress=own.progress,
            guard_epoch=self.decision.record.epoch if self.decision else 0,
            because=because,
            langflow="active" if self.serves else "inactive",
            member=member,
            postgres_runs=bool(self.role),
            data=self.data(),
            kept=tuple(self.kept),
            has_witness=bool(self.config.witness),
            witness_record=witness.record,
            witness_heartbeat=witness.heartbeat,
            peer_record=far.get(PEER, Register()).record,
            peer_primary=self.peer.config.address if beyond and self.sees_primary else "",
        )

    def command(self, *words):
        """Run `langflow-ha-site`."""
        self.world.node = self
        given = PARSER.parse_args(
            [w if isinstance(w, str) else json.dumps(asdict(w)) for w in words]
        )
        if given.command != "keep":
            return node_cli._run(self.config, given)
        commands._require_stopped(self.config)
        self.kept.setdefault(given.record.epoch, self.rows)
        return '{"directory": "kept", "rows": null, "files": 0, "bytes": 0}'


class Side(pair.Side):
    def __init__(self, site):
        self.site, self.name, names = site, site.name, site.config.site.langflows
        self._nodes = {name: SimpleNamespace(name=name) for name in names}
        self.view = SiteView(site.name, names, {})

    def answers(self):
        return self.site.paired and self.name not in self.site.world.down

    async def _report(self, node, *, beyond):
        return self.site.report(node.name, beyond) if self.answers() else "no answer"

    async def run(self, node, program, *words, timeout=0):
        self.site.world.before_call()
        if not self.answers():
            raise pair.StepError(f"{node}: no answer")
        assert node in self._nodes
        try:
            return self.site.command(*words) if program == pair.COMMAND else f"files {words[0]}"
        except (commands.Refused, OSError) as error:
            raise pair.StepError(f"{node}: {error}") from error


class World:
    """North writes and south follows. `down` holds the hosts that are off and the links that are cut."""

    def __init__(self, monkeypatch, *, witness=True):
        self.now, self.numbers, self.down = 1_800_000_000.0, itertools.count(1), set()
        self.deadline, self.calls = self.now + 20_000, 0
        self.etcd = dict.fromkeys(("north", "south", WITNESS), Register())
        self.sites = {name: Site(self, name, witness) for name in ("north", "south")}
        self.north, self.south = self.sites.values()
        self.latest = self.north.rows = (0,)
        self.forced, self.mishaps, self.disturbed, self.said = set(), [], False, []
        self.patch(monkeypatch.setattr)
        for site in self.sites.values():
            self.pair(site, "north")
            self.wait(3 * TICK)
        if witness:
            self.run("arm", self.north)

    def patch(self, put):
        async def sleep(seconds):
            self.wait(seconds)

        async def gather(*calls):
            try:
                return [await call for call in calls]
            finally:
                for call in calls:
                    call.close()

        def roles(_, cluster):
            role = self.reaches(self.node.name, cluster.name) and self.sites[cluster.name].role
            return {cluster.databases[0]: role} if role else {}

        clock = SimpleNamespace(time=lambda: self.now, monotonic=lambda: self.now, sleep=self.wait)
        for module in (act, cli, pair):
            put(module, "time", clock)
            put(module, "asyncio", SimpleNamespace(sleep=sleep, gather=gather))
        for timeout in ("LANGFLOW_SECONDS", "DATABASE_SECONDS"):
            put(act, timeout, 60)
        put(cli, "typer", SimpleNamespace(echo=self.said.append))
        confirmed = SimpleNamespace(
            touch=lambda: setattr(self.node, "confirmed", True), exists=lambda: self.node.confirmed
        )
        database = SimpleNamespace(
            inspect=lambda _: self.node.data(),
            discard=lambda _: self.node.discard(),
            check_source=lambda _: self.node.check_source(),
            clone_replica=lambda _: setattr(self.node, "stuck_replica", None),
            oldest_transaction=lambda _: len(self.node.rows),
            drop_lost_slot=lambda _: None,
        )
        observed = SimpleNamespace(
            SAVED=SimpleNamespace(exists=lambda: False),
            saved_record=lambda: self.node.saved,
            postgres_runs=lambda _: bool(self.node.role),
            roles=roles,
        )
        files = SimpleNamespace(CONFIRMED=confirmed, save=lambda r: setattr(self.node, "saved", r))
        put(node_cli, "database", database)
        for name, model in {
            "time": clock,
            "database": database,
            "gather": observed,
            "act": files,
        }.items():
            put(commands, name, model)
        put(commands, "stores", lambda _: self.node.stores)
        put(commands, "Store", lambda *_, own: self.node.stores[OWN])

    def reaches(self, one, another):
        return self.down.isdisjoint((one, another, frozenset((one, another))))

    def wait(self, seconds):
        end = self.now + seconds
        assert end < self.deadline, "a command never returns"
        while self.now < end:
            self.now += TICK
            running = [site for site in self.sites.values() if site.name not in self.down]
            for site in running:
                if site.paired:
                    site.guard()
            for site in sorted(running, key=lambda site: site.role != "primary"):
                site.patroni()
            assert not self.north.role == self.south.role == "primary", "two writers"

    def before_call(self):
        self.calls += 1
        if self.mishaps and (mishap := self.mishaps.pop(0)):
            self.disturbed = True
            mishap()

    def power_off(self, site):
        self.down.add(site.name)
        site.reboot()

    def run(self, action, site):
        """Run `langflow-ha sites ACTION` with the site's inventory."""
        planner = cli._failover if action == "failover" else cli._as_planner(getattr(plan, action))
        forced = set(self.forced)
        if action == "failover" and site.role != "primary":
            self.forced.add(site.name)
        sides = Side(site), Side(site.peer)
        try:
            with suppress(StopIteration):
                cli._execute(*sides, planner, "", "", check=False, as_json=False).send(None)
        except plan.RefusedError:
            self.forced = forced
            raise

    def pair(self, site, first_writer):
        site.config = replace(site.config, first_writer=first_writer)
        site.command("init")
        site.paired = True

    def unpair(self, site):
        site.command("leave")
        site.paired, site.saved, site.decision = False, None, None
        site.memory, site.confirmed = Memory(), False

    def restore(self, site):
        """Go back to half of the rows, as restore.yml does."""
        if site.paired:
            site.command("detach")
        site.rows, site.role = site.rows[: len(site.rows) // 2 + 1], ""
        site.history = tuple(fork for fork in site.history if fork <= len(site.rows))
        self.forced.add(site.name)
