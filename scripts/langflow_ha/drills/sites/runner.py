"""Run the drills of a pair of sites.

precheck → start client load and watchers → switch sites → steady state → verify → evaluate → record.

A lost site gets its power back after any error or Ctrl-C. If this process dies, a detached timer powers it on.
"""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote
from langflow_ha.drills import capacity, measure
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.catalogue.two_sites import FAILBACK, LOSS
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.engine import (
    POLL_S,
    SLOW_MACHINE,
    WARM_UP_S,
    Say,
    read_back,
    restore_power,
)
from langflow_ha.drills.judge import Evidence, skipped
from langflow_ha.drills.model import Drill, Record
from langflow_ha.drills.orders import Undo, power_guard, randomness
from langflow_ha.drills.select import disturbed, unfit
from langflow_ha.drills.series import timed
from langflow_ha.drills.session import interrupt_on_signals, only_one, ordinary_user
from langflow_ha.drills.sites import command, state
from langflow_ha.drills.sites.clients import public_api, steady_load
from langflow_ha.drills.sites.judge import Course, judge
from langflow_ha.drills.sites.old_data import ERRORS, OldData
from langflow_ha.drills.sites.state import State
from langflow_ha.drills.traces import active_faults
from langflow_ha.drills.watch import Watchers

COPY_EVERY_S = 60.0
"""How often the standby site pulls files."""
POWER_BACK_S = 600
"""When the detached timer powers a lost site on."""
WAIT_S = 120.0
"""Timeout for requests to succeed, before the fault and during the verification."""


def watchers_of(sites: Sequence[Site], remote: Remote) -> Watchers:
    """Return watchers that sample only which databases of the sites are writable."""
    databases = replace(sites[0], nodes=state.database_nodes(*sites), vip4="", vip6="")
    return Watchers(databases, remote)


async def refusal(drill: Drill, states: Sequence[State], remote: Remote) -> str:
    """Return why the drill must not start now, or "" if it may."""
    rule = state.not_awaiting_rejoin if drill.id == FAILBACK.id else state.not_switchable
    if reason := rule(*states):
        return reason
    return disturbed([line for s in states for line in await active_faults(s.site, remote)])


@dataclass
class Runner:
    """Runs drills one at a time against a pair of sites, whichever of them writes."""

    sites: Sequence[Site]
    remote: Remote
    api: Api
    say: Say
    vault: Path | None = None
    seed: int = 0
    share: float = 1.0
    measured_capacity: float | None = None
    any_moment: bool = False
    """Whether to lose the site at a random moment also if the RPO is not enforced."""

    async def run(self, drill: Drill, repetition: int = 1) -> Record:
        """Run one repetition and return its record; failures of the sites are recorded, not raised."""
        started, name = time.time(), self.sites[0].name
        writer, other = await state.read(self.sites, self.remote)
        if reason := await refusal(drill, (writer, other), self.remote):
            return skipped(drill, name, repetition, started, reason)
        self.say(f"{drill.title}: from {writer.name} to {other.name}")
        watchers, load = watchers_of(self.sites, self.remote), steady_load(self.api, self.share)
        old = OldData(self.api)
        try:
            if reason := await self._prepare(drill, repetition, watchers, load, old):
                return skipped(drill, name, repetition, started, reason)
            course = await self._switch(drill, writer, other, old)
            unsteady_reason = await self._steady(drill, load, course)
            steady_s = None if unsteady_reason else time.time() - course.undo_at
            load_end = await load.stop()
            lost, unverified = await read_back(load, _wait_s(drill))
        finally:
            await load.stop()
            await watchers.stop()
            with contextlib.suppress(*ERRORS):
                await old.remove_variable()
                await leftovers.remove_own(self.api)
        evidence = Evidence(
            drill=drill,
            site=name,
            repetition=repetition,
            started=started,
            targets=(writer.name,),
            nodes=frozenset(),
            without_power=frozenset(),
            fault_at=course.fault_at,
            undo_at=course.undo_at,
            load_end=load_end,
            steady_s=steady_s,
            unsteady=unsteady_reason,
            requests=load.requests,
            samples=watchers.samples,
            acknowledged=load.acknowledged,
            lost=lost,
            unverified=unverified,
            seed=self.seed,
        )
        new_nodes = [node.name for node in state.database_nodes(other.site)]
        record = judge(evidence, course, new_nodes)
        record = replace(record, load=self.share, capacity=self.measured_capacity)
        return timed(record, load.requests)

    async def _prepare(
        self, drill: Drill, repetition: int, watchers: Watchers, load: Load, old: OldData
    ) -> str:
        """Start the watchers and the load; return why the drill cannot go on, or ""."""

        async def cold() -> str:
            return unfit(load.requests, drill)

        if silent := await watchers.start(_wait_s(drill)):
            return f"no samples from {', '.join(silent)}"
        if drill.id == LOSS.id:
            try:
                await old.store(self.sites[0], self.say)
            except ERRORS as error:
                return f"the test data could not be stored: {str(error) or type(error).__name__}"
        stored_at = time.time()
        load.start(drill.classes)
        await asyncio.sleep(WARM_UP_S)
        if (reason := await until(cold, _wait_s(drill))) or drill.id != LOSS.id:
            return reason

        async def not_copied() -> str:
            _, standby = await state.read(self.sites, self.remote)
            # The margin covers the age of the lag in the guard's status.
            copied = standby.files_copied_at > stored_at + WARM_UP_S
            return "" if copied else f"{standby.name} has not copied the test file"

        self.say("waiting until the standby site has copied the test file")
        if reason := await until(not_copied, drill.steady_s):
            return reason
        if self.any_moment or not drill.safety_only:
            # A loss right after a copy would always measure the best RPO.
            await asyncio.sleep(randomness(drill, self.seed, repetition).uniform(0, COPY_EVERY_S))
        return ""

    async def _switch(self, drill: Drill, writer: State, other: State, old: OldData) -> Course:
        course = Course(time.time())
        try:
            if drill.id == LOSS.id:
                async with self._without_power(writer.site):
                    course.confirmed_at = time.time()
                    await self._sites("failover", other, writer.name)
                    course.checks = await old.checks(_wait_s(drill))
                    course.answered_at = old.answered_at
            else:
                if drill.id == FAILBACK.id:
                    await self._sites("rejoin", other, other.name)
                    if reason := await until(self._not_switchable, drill.steady_s):
                        raise command.CommandError(f"after the rejoin: {reason}")
                await self._sites("switchover", other, other.name)
        except (command.CommandError, RemoteError) as error:
            course.execution_error = str(error)
        course.undo_at = time.time()
        return course

    async def _sites(self, action: str, target: State, confirm: str) -> None:
        await command.run(command.arguments(action, target.site, confirm, self.vault), self.say)

    @contextlib.asynccontextmanager
    async def _without_power(self, site: Site) -> AsyncIterator[None]:
        guards = [guard for node in site.nodes if (guard := power_guard(node, POWER_BACK_S))]
        try:
            off = (self.remote.power_off(node) for node in site.nodes)
            for outcome in await asyncio.gather(*off, return_exceptions=True):
                if isinstance(outcome, BaseException):
                    raise outcome
            yield
        finally:
            undo = Undo(without_power=list(site.nodes), guards=guards)
            if errors := await asyncio.shield(restore_power(undo, self.remote)):
                self.say(f"NOT powered on: {'; '.join(errors)}")

    async def _not_switchable(self) -> str:
        return state.not_switchable(*await state.read(self.sites, self.remote))

    async def _steady(self, drill: Drill, load: Load, course: Course) -> str:
        """Wait until the clients have recovered and the other site follows or, after a loss, has stopped; return why not."""
        rule = state.not_awaiting_rejoin if drill.id == LOSS.id else state.not_switchable

        async def unsteady_reason() -> str:
            in_a_row = not drill.safety_only
            if not measure.recovered(
                load.requests, drill.classes, course.undo_at, in_a_row=in_a_row
            ):
                return "the client has not recovered"
            return rule(*await state.read(self.sites, self.remote))

        if course.execution_error:
            return "the sites were not switched"
        reason = await until(unsteady_reason, drill.steady_s)
        return f"not within {drill.steady_s:g} s: {reason}" if reason else ""


def _wait_s(drill: Drill) -> float:
    return SLOW_MACHINE * WAIT_S if drill.safety_only else WAIT_S


async def until(find_blocker: Callable[[], Awaitable[str]], seconds: float) -> str:
    """Poll until no blocker is reported; return the last one after `seconds`."""
    end = time.monotonic() + seconds
    while (reason := await find_blocker()) and time.monotonic() < end:
        await asyncio.sleep(POLL_S)
    return reason


@contextlib.asynccontextmanager
async def session(
    sites: Sequence[Site], say: Say, vault: Path | None = None, seed: int = 0, load: float = 1.0
) -> AsyncIterator[Runner]:
    """Yield a runner that holds the drill locks of both sites; raises SessionError."""
    interrupt_on_signals()
    with contextlib.ExitStack() as locks:
        # The two sites of a lab share one directory.
        for site in {site.state_directory.resolve(): site for site in sites}.values():
            locks.enter_context(only_one(site))
        remote = SshRemote()
        writer_first = [each.site for each in await state.read(sites, remote)]
        # Both can share a client, because these requests' headers take precedence over the login cookie.
        async with public_api(writer_first) as admin, ordinary_user(admin, admin.http) as api:
            size = await capacity.size(load, steady_load(api), ("write", "upload"), say)
            yield Runner(sites, remote, api, say, vault, seed, size.load, size.capacity)
