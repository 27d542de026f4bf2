"""Run a command, such as an upgrade or a switchover, under client load and evaluate it like a drill.

The command replaces the fault, and its exit replaces the undo. The engine does the rest.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import shlex
from collections.abc import Sequence
from dataclasses import replace

from langflow_ha.controller.drill.catalogue.classes import ALL, FREQUENT
from langflow_ha.controller.drill.clients.backlog import Backlog
from langflow_ha.controller.drill.clients.load import Clients
from langflow_ha.controller.drill.clients.optional import PartialLoadEngine
from langflow_ha.controller.drill.engine import Engine
from langflow_ha.controller.drill.judge import Evidence
from langflow_ha.controller.drill.model import Budget, BudgetKind, Check, Drill
from langflow_ha.controller.drill.select import disturbed
from langflow_ha.node.cluster_status.model import ClusterView

STOP_S = 30.0
"""Timeout for an interrupted command to exit."""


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
        self, engine: Engine, command: Sequence[str], *, allow_degraded: bool = False
    ) -> None:
        super().__init__(
            engine.site, engine.remote, engine.view, engine.make_load, engine.say, engine.seed
        )
        if isinstance(engine, PartialLoadEngine):
            self.left_out = engine.left_out
        self.command = tuple(command)
        self.allow_degraded = allow_degraded
        self.code: int | None = None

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
        found = await super()._verify(evidence, load, integrity=integrity)
        ended = Check("the command succeeded", self.code == 0, f"exit code {self.code}")
        return replace(found, extra_checks=(*found.extra_checks, ended))
