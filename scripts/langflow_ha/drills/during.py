"""Run a command, such as an upgrade or a switchover, under client load and evaluate it like a drill.

The command replaces the fault, and its exit replaces the undo. The engine does the rest.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial

from langflow_ha.drills.catalogue.classes import ALL, FREQUENT
from langflow_ha.drills.clients.backlog import Backlog
from langflow_ha.drills.clients.load import Clients
from langflow_ha.drills.engine import Engine
from langflow_ha.drills.judge import Evidence
from langflow_ha.drills.model import Budget, BudgetKind, Check, Drill, Record
from langflow_ha.drills.optional_load import PartialLoadEngine
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import SECONDS, Runs, RunsError
from langflow_ha.drills.runs.pace import intervals
from langflow_ha.drills.select import disturbed
from langflow_ha.node.cluster_status.model import ClusterView

STOP_S = 30.0
"""Timeout for an interrupted command to exit."""
QUIET_S = 60.0
"""Unfinished runs are lost once no run has started or ended for this long, in addition to a run's duration."""


@dataclass(frozen=True, slots=True)
class LongRuns:
    """The counted runs that accompany the command."""

    seconds: float = SECONDS
    cookies: bool = False
    required: bool = False
    """Whether the command must not run without them."""


def drill(command: Sequence[str], outage_s: float | None, title: str = "") -> Drill:
    """Return a drill that allows no failed request or, if `outage_s` is given, no longer gap than that."""
    budget = (
        Budget(BudgetKind.FAILED, 0, ALL)
        if outage_s is None
        else Budget(BudgetKind.GAP, outage_s, FREQUENT)
    )
    return Drill(
        id="during",
        title=title or shlex.join(command),
        fault="none",
        target="nobody",
        budget=budget,
        repetitions=1,
        classes=ALL,
        # Planned work may move the VIP at any time.
        handover_s=math.inf,
    )


class During(PartialLoadEngine):
    """An engine whose fault is a command on the controller. With `allow_degraded`, it may start on a degraded cluster."""

    def __init__(
        self,
        engine: Engine,
        command: Sequence[str],
        *,
        allow_degraded: bool = False,
        long_runs: LongRuns | None = None,
    ) -> None:
        super().__init__(
            engine.site, engine.remote, engine.view, engine.make_load, engine.say, engine.seed
        )
        if isinstance(engine, PartialLoadEngine):
            self.left_out = engine.left_out
        self.command = tuple(command)
        self.allow_degraded = allow_degraded
        self.code: int | None = None
        self.size, self.counted_runs = engine.size, engine.counted_runs
        self.long_runs = long_runs
        self._runs: Runs | None = None
        self._uncounted = ""
        self._stack = contextlib.AsyncExitStack()

    async def run(self, drill: Drill, repetition: int = 1, *, integrity: bool = True) -> Record:
        """See `Engine.run`. Raises RunsError, before the command starts, if required runs cannot be counted."""
        async with self._stack:
            return await super().run(drill, repetition, integrity=integrity)

    async def _prepare(self, drill: Drill, names: tuple[str, ...]) -> str:
        if self.long_runs:
            try:
                self._runs = await self._start_runs(self.long_runs)
            except RunsError as error:
                if self.long_runs.required:
                    raise
                self._uncounted = str(error)
                self.say(f"runs are NOT counted: {error}")
        return ""

    async def _start_runs(self, wanted: LongRuns) -> Runs:
        if not self.counted_runs:
            raise RunsError("this cluster has no LangFlow")
        runs = await self._stack.enter_async_context(self.counted_runs())
        runs.callbacks.seconds = wanted.seconds
        try:
            if not await runs.schedule():
                self.say("the load has no schedule: this LangFlow has no Schedule component")
        except RunsError as error:
            if wanted.required:
                raise
            self.say(str(error))
        for kind, seconds in intervals(self.size.load).items():
            runs.every(seconds, partial(runs.send, kind, cookies=wanted.cookies))
        return runs

    async def _count_runs(self, evidence: Evidence) -> list[Check]:
        if not (runs := self._runs):
            return []
        self.say("waiting for the accepted runs")
        checks = []
        try:
            await runs.settle(runs.callbacks.seconds + QUIET_S)
        except RunsError as error:
            checks.append(Check("runs were counted", False, str(error)))
        outage = evidence.drill.budget.kind is BudgetKind.GAP
        return checks + count.planned_work_checks(
            runs.all, evidence.fault_at, outage=outage, may_shed=evidence.drill.safety_only
        )

    async def _refusal(self, drill: Drill, view: ClusterView) -> str:
        if self.allow_degraded:
            return disturbed(await self.active())
        return await super()._refusal(drill, view)

    async def _hold(self, drill: Drill, load: Clients, fault_at: float, backlog: Backlog) -> None:
        process = await asyncio.create_subprocess_exec(*self.command)
        try:
            self.code = await process.wait()
        finally:
            if process.returncode is None:
                process.terminate()
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(process.wait(), STOP_S)

    async def _verify(self, evidence: Evidence, load: Clients, *, integrity: bool) -> Evidence:
        # Counting stops the long runs, which would otherwise keep arriving and slow the read-back.
        found, counted = await asyncio.gather(
            super()._verify(evidence, load, integrity=integrity), self._count_runs(evidence)
        )
        if self._runs:
            found = replace(found, counted_runs=self._runs.all)
        ended = Check("the command succeeded", self.code == 0, f"exit code {self.code}")
        checks = (*found.extra_checks, *counted, ended)
        return replace(found, extra_checks=checks, uncounted=self._uncounted)
