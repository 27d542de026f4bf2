"""Operate, break and observe the two sites of a lab."""

from __future__ import annotations

import asyncio
import contextlib
import shlex
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from typing import TypeVar

import pytest
from lab_commands import run
from langflow_ha import ROOT
from langflow_ha.controller.site.inventory import Node, Site, load_site
from langflow_ha.controller.site.remote import RemoteError, SshRemote
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills import capacity, measure
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.engine import read_back
from langflow_ha.drills.sites import command, state
from langflow_ha.drills.sites.clients import public_api, steady_load
from langflow_ha.drills.sites.old_data import ERRORS
from langflow_ha.drills.sites.runner import watchers_of
from langflow_ha.drills.sites.state import State, database_nodes
from langflow_ha.drills.watch import Watchers

T = TypeVar("T")
CLASSES = ("write", "upload")
TABLE = "inet lab_cut"
CLONED, REWOUND = "created using basebackup", "running pg_rewind"
"""Messages in Patroni's log."""


@pytest.fixture(scope="session")
def sites(lab: Lab) -> list[Site]:
    return list(Pair.of(lab).sites)


@pytest.fixture
async def pair(lab: Lab, sites: list[Site]) -> AsyncIterator[Pair]:
    """Two healthy sites, which are repaired after the test so that the next one can run."""
    made = Pair(lab, sites)
    await made.healthy()
    yield made
    await made.repair()


async def until(look: Callable[[], Awaitable[T]], what: str, seconds: float = 900) -> T:
    """Poll until `look` returns something true, and return it. The limit only ends a test that hangs."""
    end = time.monotonic() + seconds
    while True:
        with contextlib.suppress(RemoteError):
            if found := await look():
                return found
        assert time.monotonic() < end, f"still waiting after {seconds} s for: {what}"
        await asyncio.sleep(2)


async def serving(load: Load) -> None:
    """Wait until rows and files are written again."""
    since = time.time()

    async def recovered() -> bool:
        return measure.recovered(load.requests, CLASSES, since, in_a_row=False)

    await until(recovered, "successful writes")


async def playbook(side: State, name: str, *variables: str, tags: str = "all") -> str:
    """Ansible shares the cores with the nodes, so it runs at low priority."""
    words = [str(ROOT / "scripts/behind"), tool("ansible-playbook"), str(ROOT / "playbooks" / name)]
    options = (f"--tags={tags}", *(f"-e{each}" for each in variables))
    return await asyncio.to_thread(run, side.site, *words, *options)


class Pair:
    def __init__(self, lab: Lab, sites: Sequence[Site]) -> None:
        self.lab, self.sites, self.remote = lab, sites, SshRemote()

    @classmethod
    def of(cls, lab: Lab) -> Pair:
        return cls(lab, [load_site(inventory=each) for each in (lab.inventory, lab.peer_inventory)])

    async def on(self, node: Node, script: str) -> str:
        """Return the output of a script; raises RemoteError if it fails."""
        done = await self.remote.run(node, script, timeout=120)
        if done.code:
            raise RemoteError(f"{node.name}: {script}: {done.stderr}")
        return done.stdout.strip()

    async def sql(self, node: Node, *statements: str) -> str:
        psql = ["psql", "-XAtq", "-v", "ON_ERROR_STOP=1", *(f"--command={s}" for s in statements)]
        return await self.on(node, f"runuser -u postgres -- {shlex.join(psql)} </dev/null")

    async def patroni_log(self, since: float) -> str:
        script = f"journalctl --unit=patroni --output=cat --since=@{int(since)}"
        return "\n".join([await self.on(node, script) for node in database_nodes(*self.sites)])

    async def states(self) -> list[State]:
        """Return both sites, the writer first."""
        return await state.read(self.sites, self.remote)

    async def state_of(self, side: State) -> State:
        return (await state.read([side.site], self.remote))[0]

    async def reaches(self, side: State, mode: str) -> None:
        async def reached() -> bool:
            return (await self.state_of(side)).mode == mode

        await until(reached, f"{side.name} in mode {mode}")

    async def healthy(self) -> list[State]:
        """Wait until the sites can switch and every database replays the primary's WAL; return them, the writer first."""

        async def switchable() -> list[State]:
            found = await self.states()
            ready = not state.not_switchable(*found) and all(each.leader for each in found)
            return found if ready else []

        primary = (await until(switchable, "sites that can switch"))[0].leader
        position = await self.sql(primary, "select pg_current_wal_flush_lsn()")
        query = f"select pg_last_wal_replay_lsn() >= '{position}'"

        async def replayed() -> bool:
            others = [node for node in database_nodes(*self.sites) if node != primary]
            return {await self.sql(node, query) for node in others} == {"t"}

        await until(replayed, f"all standbys at {position}")
        return await until(switchable, "sites that can switch")

    async def run(self, action: str, target: State, confirm: str = "", *options: str) -> None:
        """Run `langflow-ha sites`; raises CommandError."""
        words = command.arguments(action, target.site, confirm or target.name)
        await command.run([*words, *options], print)

    async def drill(self, name: str, *options: str) -> None:
        """Run a drill; raises CommandError unless it passes."""
        words = ["drill", "run", "--lab", self.lab.name, "--safety-only", "--drill", name]
        await command.run([*words, "--load=auto", *options], print)

    async def power(self, side: State, *, on: bool) -> None:
        switch = self.remote.power_on if on else self.remote.power_off
        await asyncio.gather(*map(switch, side.site.nodes))

    async def repair(self) -> None:
        """Power all nodes on, rejoin a site that waits for it, and wait until both are healthy."""
        for side in await self.states():
            await self.power(side, on=True)

        async def settled() -> list[State]:
            found = await self.states()
            modes = [each.mode for each in found]
            return found if modes in (["writing", "following"], ["writing", "stopped"]) else []

        _, other = await until(settled, "one writing site", 300)
        if other.mode == "stopped":
            await self.run("rejoin", other)
        await self.healthy()
        await self.archives()

    async def archives(self) -> None:
        """Wait until the writer has archived all its WAL. The checkpoint hands leftover segments to the archiver."""
        primary = (await self.states())[0].leader
        await self.sql(primary, "checkpoint")
        waiting = "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'"

        async def archived() -> bool:
            return await self.sql(primary, waiting) == "0"

        await until(archived, f"an empty WAL archive queue on {primary.name}", 300)

    @contextlib.asynccontextmanager
    async def cut(self, nodes: Sequence[Node], others: Sequence[Node]) -> AsyncIterator[None]:
        """Drop all packets between the two sets. The rules are only on `nodes`, so they outlast a reboot of `others`."""
        far = [self.lab.node(other.name) for other in others]
        vips = [site for site in self.sites if site.nodes[0] in others]
        four = ", ".join([*(node.address for node in far), *(site.vip4 for site in vips)])
        six = ", ".join([*(node.address6 for node in far), *(s.vip6 for s in vips if s.vip6)])
        chains = "".join(
            f"chain {hook} {{\ntype filter hook {hook} priority -200;\n"
            f"ip {side} {{ {four} }} drop\nip6 {side} {{ {six} }} drop\n}}\n"
            for hook, side in (("input", "saddr"), ("output", "daddr"))
        )
        rules = f"nft -f - <<RULES\ntable {TABLE} {{\n{chains}}}\nRULES"
        try:
            await asyncio.gather(*(self.on(node, rules) for node in nodes))
            yield
        finally:
            undo = f"nft delete table {TABLE} || true"
            await asyncio.gather(*(self.on(node, undo) for node in nodes))

    @contextlib.asynccontextmanager
    async def one_writer(self) -> AsyncIterator[Watchers]:
        """Sample all databases during the block, and fail if two were ever writable."""
        watchers = watchers_of(self.sites, self.remote)
        try:
            assert await watchers.start(120) == []
            yield watchers
        finally:
            await watchers.stop()
        line = measure.holders(watchers.samples, "pg")
        assert any(point.owners for point in line), "no writable database was seen"
        assert measure.several(line)[:5] == [], "split brain"

    @contextlib.asynccontextmanager
    async def writes(
        self, share: float = capacity.AUTO, *, lossless: bool = True
    ) -> AsyncIterator[Load]:
        """Write rows and files by the public name during the block, and read them back afterwards."""
        async with self.one_writer(), public_api([s.site for s in await self.states()]) as api:
            size = await capacity.size(share, steady_load(api), CLASSES, print)
            load = steady_load(api, size.load)
            load.start(CLASSES)
            try:
                await serving(load)
                yield load
                await serving(load)
            finally:
                await load.stop()
            lost, unverified = await read_back(load, 300)
            with contextlib.suppress(*ERRORS):
                await leftovers.remove_own(api)
            assert not unverified
            assert not (lossless and lost), f"{len(lost)} acknowledged writes were lost"
