"""Carry out the steps of a plan. Each step is safe to repeat."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import replace

from langflow_ha.controller.sites import plan
from langflow_ha.controller.sites.pair import (
    COMMAND,
    UNBOUNDED,
    Side,
    StepError,
    wait,
)
from langflow_ha.controller.sites.plan import Step
from langflow_ha.controller.sites.view import has_everything, is_only_behind, not_streaming, streams
from langflow_ha.node.site_guard.model import (
    ARMED,
    DETACHED,
    DRAINING,
    FAILOVER,
    FOLLOWING,
    STOPPED,
    SWITCHOVER,
    WRITING,
    Record,
    next_epoch,
)

GUARD_SECONDS = 60.0
"""Timeout for the guards to act on a record."""
DATABASE_SECONDS = 180.0
LANGFLOW_SECONDS = 900.0
"""Longer than LangFlow's own limit for a start."""
STUCK_SECONDS = 60.0
"""A standby site that neither streams nor changes for this long needs a clone."""
RECONNECT_SECONDS = 15.0
"""PostgreSQL tries to stream every 5 s."""


class Steps:
    """The steps on two sites. `here` is the one that the inventory names."""

    def __init__(self, here: Side, there: Side, say: Callable[[str], None]) -> None:
        self._here, self._there, self._say = here, there, say
        self._cloned: set[str] = set()

    async def run(self, step: Step) -> None:
        """Carry out one step. Raises `StepError`."""
        action: Callable[[], Awaitable[None]] = getattr(self, f"_{step.name.lower()}")
        try:
            await action()
        except StepError as error:
            if step in (Step.DRAIN, Step.COPY_FILES, Step.STOP_DATABASE):
                await self._roll_back(error)
            raise

    async def _roll_back(self, error: StepError) -> None:
        there = self._there
        await there.look()
        if there.view.mode in (DRAINING, STOPPED) and there.record.writer == there.name:
            await there.change(replace(there.record, mode=WRITING))
            raise StepError(f"{error}. {there.name} starts again and stays the writer") from error

    def _epoch(self) -> int:
        reports = [*self._here.view.reports.values(), *self._there.view.reports.values()]
        known = (r for one in reports for r in (one.record, one.peer_record, one.witness_record))
        return next_epoch(time.time(), *known)

    async def _drain(self) -> None:
        there = self._there
        await there.change(replace(there.record, mode=DRAINING))

        nodes = list(there.view.reports)

        def states() -> set[str]:
            # A node that misses one poll may still execute runs.
            reports = there.view.reports
            return {reports[name].langflow if name in reports else "silent" for name in nodes}

        def stopped() -> bool:
            return bool(states()) and states() <= {"", "inactive", "failed"}

        def stopping() -> bool:
            return "deactivating" in states()

        await wait("LangFlow is stopping", LANGFLOW_SECONDS, lambda: stopping() or stopped(), there)
        if stopping():
            self._say("Waiting for executing runs, which `journalctl -t langflow` names.")
            # systemd bounds a stop by langflow_graceful_timeout, which may be hours.
            await wait("the runs have finished", UNBOUNDED, lambda: not stopping(), there)
        if not stopped():
            await wait("LangFlow has stopped", LANGFLOW_SECONDS, stopped, there)

    async def _copy_files(self) -> None:
        leader = self._here.view.holder("standby_leader")
        await self._here.run(leader, "langflow-ha-site-files", "copy", timeout=UNBOUNDED)

    async def _stop_database(self) -> None:
        here, there = self._here, self._there
        await there.change(replace(there.record, mode=STOPPED))
        what = f"{here.name} has replayed the shutdown checkpoint of {there.name}"
        await wait(
            what, DATABASE_SECONDS, lambda: has_everything(here.view, there.view), here, there
        )

    async def _hand_over(self) -> None:
        if self._there.record.mode != STOPPED:
            raise StepError(f"{self._there.name} was started again meanwhile")
        await self._there.change(Record(self._epoch(), self._here.name, SWITCHOVER, FOLLOWING))

    async def _claim(self) -> None:
        here = self._here
        # A confirmed writer keeps what it knows about its own promotion.
        fork_xid = here.record.fork_xid if here.record.writer == here.name else 0
        mode = FOLLOWING if here.record.mode == FOLLOWING else STOPPED
        # The other site may not have heard of a restore yet.
        kind = (
            DETACHED
            if (here.record.writer, here.record.kind) == (here.name, DETACHED)
            else FAILOVER
        )
        await here.change(Record(self._epoch(), here.name, kind, mode, fork_xid))

    async def _fence(self) -> None:
        here, there = self._here, self._there
        fence_calls = (
            there.run(name, COMMAND, "fence", here.record) for name in there.view.reports
        )
        await asyncio.gather(*fence_calls)

        def stopped() -> bool:
            return there.view.mode == FOLLOWING or not any(
                report.postgres_runs for report in there.view.reports.values()
            )

        await wait(f"PostgreSQL at {there.name} has stopped", GUARD_SECONDS, stopped, there)
        # The controller may not reach a site that this site does.
        if any(report.peer_record for report in here.view.reports.values()):
            deadline = time.monotonic() + GUARD_SECONDS
            while not self._has_yielded():
                if time.monotonic() > deadline:
                    raise StepError(
                        f"{there.name} answers, but does not stop writing. Power it off"
                    )
                await asyncio.sleep(0.5)
                await here.look(beyond=True)

    def _has_yielded(self) -> bool:
        view = self._here.view
        records = [report.peer_record for report in view.reports.values() if report.peer_record]
        adopted = all(record.writer == view.name for record in records)
        return adopted and not plan.still_writes(view, self._there.view)

    async def _promote(self) -> None:
        here = self._here

        def named() -> bool:
            return here.view.record is not None and here.record.writer == here.name

        if not named():
            await wait(f"{here.name} knows that it is the writer", GUARD_SECONDS, named, here)
        await here.change(replace(here.record, mode=WRITING))
        await wait(
            "there is a primary",
            DATABASE_SECONDS,
            lambda: here.view.holder("primary"),
            here,
            pause=1,
        )

    async def _serve(self) -> None:
        here = self._here
        await wait("LangFlow is ready", LANGFLOW_SECONDS, lambda: here.view.serves, here, pause=4)

    async def _list_missing_files(self) -> None:
        here, command = self._here, ("langflow-ha-site-files", "missing")
        try:
            node = here.view.holder("primary") or here.database_node
            report = await here.run(node, *command, timeout=600)
        except StepError as error:
            report = f"The missing files are unknown ({error}). Run `{' '.join(command)}` on the primary."
        for line in report.splitlines():
            self._say(line)

    async def _await_standby(self) -> None:
        here, there = self._here, self._there
        what = f"{there.name} streams (playbooks/site_rejoin.yml repairs it)"
        await wait(
            what, DATABASE_SECONDS, lambda: streams(there.view, here.view), here, there, pause=2
        )

    async def _await_stop(self) -> None:
        here = self._here

        def stopped() -> bool:
            reports = here.view.database_reports
            silent = not any(
                r.postgres_runs or (r.member and r.member.state) for r in reports.values()
            )
            return here.view.mode == STOPPED and len(reports) == len(here.view.databases) and silent

        await wait(f"PostgreSQL at {here.name} has stopped", GUARD_SECONDS, stopped, here)

    async def _keep(self) -> None:
        here, record = self._here, self._there.record
        await self._await_stop()
        done = (name for name, r in here.view.reports.items() if record.epoch in r.kept)
        node = next(done, here.view.last_primary())
        kept = json.loads(await here.run(node, COMMAND, "keep", record, timeout=UNBOUNDED))
        self._say(f"The copy is in {kept['directory']} on {node}.")
        if kept["rows"] is None:
            self._say("The rows that only this site has are unknown; the dumps contain all rows.")
        else:
            rows = ", ".join(f"{count} in {table}" for table, count in kept["rows"].items())
            self._say(f"Rows that only {here.name} has: {rows or 'none'}.")
        self._say(f"Files that only {here.name} has: {kept['files']} ({kept['bytes']} bytes).")

    async def _follow(self, *flags: str) -> None:
        here, there = self._here, self._there
        for node, member in there.view.members.items():
            if member.role:
                await there.run(node, COMMAND, "repair-slot")
        await here.change(replace(here.record, mode=FOLLOWING), *flags)

    async def _rewind(self) -> None:
        await self._await_stop()
        await self._follow()

    async def _clone(self) -> None:
        here = self._here
        await self._await_stop()
        await self._check_source()
        for node in here.view.databases:
            await here.run(node, COMMAND, "discard", timeout=UNBOUNDED)
        await self._follow("--clone")
        self._cloned.update(here.view.databases)

    async def _check_source(self) -> None:
        """Prove that a clone can succeed, before the standby's data is given up for it."""
        here = self._here
        try:
            for node in here.view.databases:
                await here.run(node, COMMAND, "check-source")
        except StepError as error:
            raise StepError(
                f"{here.name} keeps its database, because it cannot log in to {self._there.name} for replication."
                f" Check port 5432, and finish any rotation of secrets. {' '.join(str(error).split())}"
            ) from error

    def _cannot_stream(self) -> StepError:
        return StepError(
            f"{self._here.name} cannot stream from {self._there.name}. Check the link, and `journalctl -u patroni`"
            " on its database nodes"
        )

    async def _await_rejoin(self) -> None:
        while stuck := await self._stuck_members():
            if self._cloned.issuperset(stuck) or not self._there.view.holder("primary"):
                raise self._cannot_stream()
            if self._here.view.holder("standby_leader") in ("", *stuck):
                await self._clone_site()
                continue
            for node in stuck:
                self._say(f"{node} cannot catch up, so it is cloned from its own site.")
                await self._here.run(node, COMMAND, "clone-replica")
                self._cloned.add(node)

    async def _stuck_members(self) -> list[str]:
        """Wait until the site streams, or else return the members that make no progress."""
        here, there = self._here, self._there
        # All earlier states, because a server that keeps restarting makes no progress either.
        seen: set[tuple[str, str, int]] = set()
        changed_at = time.monotonic()
        while True:
            await asyncio.gather(here.look(), there.look())
            if streams(here.view, there.view):
                return []
            if here.view.record and here.record.writer == here.name:
                raise StepError(f"{here.name} has taken over meanwhile")
            behind = not_streaming(here.view, there.view)
            states = {(name, member.state, member.replayed) for name, member in behind.items()}
            if states - seen or any(report.copying for report in here.view.reports.values()):
                seen |= states
                changed_at = time.monotonic()
            if time.monotonic() - changed_at > STUCK_SECONDS:
                silent = [name for name in behind if not any(n == name and s for n, s, _ in seen)]
                if silent:
                    raise StepError(
                        f"Patroni does not answer on {', '.join(silent)}. Start it there"
                    )
                return list(behind or here.view.databases)
            await asyncio.sleep(2)

    async def _clone_site(self) -> None:
        here, there = self._here, self._there
        await self._check_source()
        # The link may have returned only just now.
        await asyncio.sleep(RECONNECT_SECONDS)
        await asyncio.gather(here.look(), there.look())
        if not there.view.holder("primary"):
            raise self._cannot_stream()
        if here.view.holder("standby_leader") not in ("", *not_streaming(here.view, there.view)):
            return
        self._say(f"{here.name} cannot catch up, so it is cloned.")
        needs_copy = here.view.last_primary() and not is_only_behind(here.view, there.view)
        await here.change(replace(here.record, mode=STOPPED))
        if needs_copy:
            await self._keep()
        await self._clone()

    async def _rename_epoch(self, kind: str) -> Side:
        """Start an epoch with the same writer, and wait until every guard acts on it. Return the writer."""
        here, there = self._here, self._there
        await asyncio.gather(here.look(), there.look())
        writer = here if here.record.writer == here.name else there
        if writer.record.kind != kind:
            await writer.change(replace(writer.record, epoch=self._epoch(), kind=kind))
        epoch = writer.record.epoch

        def known() -> bool:
            views = (here.view, there.view)
            epochs = [r.guard_epoch for v in views for r in v.database_reports.values()]
            return epochs == [epoch] * sum(len(view.databases) for view in views)

        await wait(
            "the guards of all database nodes have the new record",
            GUARD_SECONDS,
            known,
            here,
            there,
        )
        return writer

    async def _arm(self) -> None:
        try:
            writer = await self._rename_epoch(ARMED)
            await writer.run(writer.database_node, COMMAND, "arm", writer.record)
        except StepError:
            # With a lease and no witness, the loss of the standby would stop the writer.
            with suppress(StepError, plan.RefusedError):
                await self._end_lease()
            raise

    async def _end_lease(self) -> Side:
        """Turn automatic failover off, and return the writer."""
        here, there = self._here, self._there
        writer = here if plan.known_writer(here.view, there.view) is here.view else there
        await writer.run(writer.database_node, COMMAND, "end-lease")

        def known() -> bool:
            epochs = {report.guard_epoch for report in writer.view.database_reports.values()}
            return epochs - {0} == {writer.record.epoch}

        await wait(f"the guards of {writer.name} have the new record", GUARD_SECONDS, known, writer)
        return writer

    async def _disarm(self) -> None:
        writer = await self._end_lease()
        node, report = next(iter(writer.view.database_reports.items()))
        # A lost witness is the usual reason to disarm. If it returns, the guards give it the new record.
        with suppress(StepError):
            if report.has_witness:
                await writer.run(node, COMMAND, "disarm")
