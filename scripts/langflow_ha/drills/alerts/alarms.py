"""Inject the causes, concurrently where possible, and track the notifications. Faults are reverted as in every drill."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import dataclass, replace
from random import Random

import httpx

from langflow_ha.controller.site.remote import RemoteError
from langflow_ha.drills.alerts import judge
from langflow_ha.drills.alerts.alertmanager import paces
from langflow_ha.drills.alerts.catalogue import SWITCH
from langflow_ha.drills.alerts.faults import FAULTS
from langflow_ha.drills.alerts.few import Few
from langflow_ha.drills.alerts.model import (
    Cause,
    Expected,
    Notification,
    Pace,
    Result,
    Rule,
)
from langflow_ha.drills.alerts.receivers import (
    Receivers,
    configuration,
    notify_drill_fault,
)
from langflow_ha.drills.alerts.traffic import TRAFFIC
from langflow_ha.drills.api.http import ApiError
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.engine import Engine
from langflow_ha.drills.model import Outcome
from langflow_ha.drills.orders import Undo, phases
from langflow_ha.drills.select import NoTarget, inapplicable, not_now, targets
from langflow_ha.drills.session import SessionError
from langflow_ha.node.cluster_status.model import ClusterView

POLL_S = 0.5
CLEAR_S = 90.0
"""Longest time after an undo that dependent causes wait for the resolved notification, which can lag behind the alert."""
RECENT_S = 5.0
LATE_S = 60.0
"""How long after its deadline a notification is still recorded."""
LONGEST_S = 2 * 3600
"""After this time, the nodes restore their Alertmanager configuration even without the controller."""
NOT_INJECTED = (NoTarget, RemoteError, ApiError, httpx.HTTPError, OSError, ValueError)

Note = Callable[[Result], None]


@dataclass
class TrackedAlert:
    """One alert, tracked from its firing notification to its resolved notification."""

    result: Result
    self_resolving: bool
    message: Notification | None = None

    @property
    def last_moment(self) -> float:
        """The time at which to stop waiting for the firing notification."""
        return self.result.began + self.result.limit_s + LATE_S

    def ends_from(self, undone: float) -> float:
        """Return the time from which a resolved notification counts."""
        return self.message.at if self.self_resolving and self.message else undone

    def awaits_end(self, undone: float) -> bool:
        """Whether a resolved notification is still expected and its deadline has not passed."""
        limit = self.result.end_limit_s
        return (
            self.message is not None
            and limit is not None
            and self.result.ended_s is None
            and time.time() < undone + limit
        )


class Alarms(Engine):
    """An engine that injects many faults at once, without client load or request budgets."""

    def __init__(self, engine: Engine, note: Note) -> None:
        super().__init__(
            engine.site, Few(engine.remote), engine.view, engine.make_load, engine.say, engine.seed
        )
        self.note = note
        """Called with each result as soon as it is known."""
        self.rules = judge.rules()
        self.paces: dict[str, Pace] = {}
        nodes = [node for node in self.site.nodes if "monitoring" in node.groups]
        self.receivers = Receivers(nodes, self.remote)
        self._watchers = nodes
        self._over: dict[str, asyncio.Event] = {}
        self._looking = asyncio.Lock()
        self._seen: ClusterView | None = None

    async def run_causes(self, causes: Sequence[Cause]) -> str:
        """Inject `causes`; return why the cluster is unhealthy afterwards, or "" if it recovered.

        Raises SessionError if the drill cannot start or no notification arrives at all.
        """
        if not self._watchers:
            raise SessionError("the site has no Alertmanager: its group monitoring is empty")
        (control,) = chosen(["none"], "short")
        if reason := not_now(control, await self.view(), await self.active()):
            raise SessionError(reason)
        self._over = {cause.id: asyncio.Event() for cause in causes}
        async with self._listening():
            if not await self._heartbeat_alert_arrives():
                raise SessionError(
                    "no notification arrived from Alertmanager, so no fault was injected"
                )
            async with asyncio.TaskGroup() as group:
                for cause in causes:
                    group.create_task(self._run(cause))
        return await self._healthy_again(control)

    @contextlib.asynccontextmanager
    async def _listening(self) -> AsyncIterator[None]:
        """Make every Alertmanager also notify this drill for the duration of the block."""
        undo = Undo()
        try:
            if failed_receivers := await self.receivers.start():
                raise SessionError(
                    f"the test receiver cannot start on {', '.join(failed_receivers)}: is python3 installed?"
                )
            async with self._reverting(undo):
                for node in self._watchers:
                    config = await configuration(self.remote, node)
                    self.paces = paces(config)
                    fault = notify_drill_fault(config, f"{time.time():.0f}")
                    for orders in phases(self.site, fault, [node.name], LONGEST_S):
                        await self._break_all(orders, undo)
                yield
                if undo_error := await self._undo(undo):
                    self.say(undo_error)
        except RemoteError as error:
            raise SessionError(f"cannot receive Alertmanager's notifications: {error}") from error
        finally:
            await self.receivers.stop()

    async def _heartbeat_alert_arrives(self) -> bool:
        """Wait for the always-firing dead man's switch, which proves that notifications arrive."""
        (tracked,) = await self._await_firing(SWITCH, SWITCH.alerts, (), time.time())
        result = judge.judged(tracked.result)
        self.note(result)
        return result.outcome is Outcome.PASSED

    async def _run(self, cause: Cause) -> None:
        """Run one cause after its predecessors; cluster failures are recorded, not raised."""
        try:
            for before in cause.after:
                if event := self._over.get(before):
                    await event.wait()
            for result in await self._trigger(cause):
                self.note(result)
        finally:
            self._over[cause.id].set()

    async def _trigger(self, cause: Cause) -> list[Result]:
        view = await self._recent_view()
        if reason := inapplicable(cause.fault, view):
            return self._left_out(cause, cause.alerts, reason)
        try:
            names = self._targets(cause, view)
        except NoTarget as none:
            return self._left_out(cause, cause.alerts, str(none))
        notifications, nodes = self.receivers.heard, cause.about(names)
        old = [e for e in cause.alerts if judge.fires(notifications, e.name, nodes)]
        new = tuple(expected for expected in cause.alerts if expected not in old)
        undo, results = Undo(), self._left_out(cause, old, "fires already")
        if not new:
            return results
        limits = [judge.limit_s(e, self._rule(e), self._pace(e)) for e in new]
        try:
            async with self._reverting(undo), self._traffic(cause):
                self.say(f"{cause.title}{': ' + ', '.join(names) if names else ''}")
                started = time.time()
                fault = FAULTS[cause.fault]
                for orders in phases(self.site, fault, names, int(max(limits)) + 120):
                    # Use the node's timestamp, because the command may have reached it late.
                    started = min(await self._break_all(orders, undo), default=started)
                found = await self._await_firing(cause, new, names, started)
                undone = time.time()
                if undo_error := await self._undo(undo):
                    self.say(f"{cause.title}: {undo_error}")
        except NOT_INJECTED as error:
            return results + self._left_out(cause, new, f"{error}" or type(error).__name__)
        return results + await self._ended(cause, found, undone)

    async def _await_firing(
        self, cause: Cause, alerts: Sequence[Expected], names: tuple[str, ...], started: float
    ) -> list[TrackedAlert]:
        """Wait until each alert's firing notification arrives or times out."""
        found = [
            TrackedAlert(
                Result(
                    expected.name,
                    cause.title,
                    self._rule(expected).level,
                    Outcome.FAILED,
                    made_up=cause.made_up,
                    targets=names,
                    began=started,
                    limit_s=judge.limit_s(expected, self._rule(expected), self._pace(expected)),
                    end_limit_s=judge.end_limit_s(expected, self._pace(expected)),
                    soonest_s=self._rule(expected).lasts_s,
                ),
                expected.self_resolving,
            )
            for expected in alerts
        ]
        while open_ := [t for t in found if not t.message and time.time() < t.last_moment]:
            await asyncio.sleep(POLL_S)
            for one in open_:
                one.message = judge.first_firing(
                    self.receivers.heard, one.result.alert, cause.about(names), started
                )
                if one.message:
                    one.result = replace(one.result, told_s=one.message.at - started)
                    self.say(f"{one.result.alert}: notified after {one.result.told_s:.0f} s")
        return found

    async def _ended(self, cause: Cause, found: list[TrackedAlert], undone: float) -> list[Result]:
        """Wait for the resolved notification of each fired alert; let dependent causes start after `CLEAR_S`."""
        while open_ := [t for t in found if t.awaits_end(undone)]:
            await asyncio.sleep(POLL_S)
            if time.time() > undone + CLEAR_S:
                self._over[cause.id].set()
            for one in open_:
                nodes, since = cause.about(one.result.targets), one.ends_from(undone)
                if at := judge.over(self.receivers.heard, one.result.alert, nodes, since):
                    one.result = replace(one.result, ended_s=at - since)
        return [judge.judged(one.result) for one in found]

    async def _recent_view(self) -> ClusterView:
        """Return a cached cluster view, because many causes start at once and each query costs CPU on every node."""
        async with self._looking:
            if self._seen is None or time.time() - self._seen.at > RECENT_S:
                self._seen = await self.view()
            return self._seen

    def _targets(self, cause: Cause, view: ClusterView) -> tuple[str, ...]:
        return targets(cause.target, view, Random(self.seed))  # noqa: S311 - an order of nodes, no secret

    def _rule(self, expected: Expected) -> Rule:
        return self.rules[expected.name]

    def _pace(self, expected: Expected) -> Pace:
        return self.paces[self._rule(expected).level]

    def _left_out(self, cause: Cause, alerts: Sequence[Expected], reason: str) -> list[Result]:
        return [judge.left_out(cause, e.name, self._rule(e), reason) for e in alerts]

    @contextlib.asynccontextmanager
    async def _traffic(self, cause: Cause) -> AsyncIterator[None]:
        """Generate the cause's client traffic for the duration of the block."""
        if not cause.traffic:
            yield
            return
        load = self.make_load()
        if not isinstance(load, Load):
            raise NoTarget("this cluster has no LangFlow")
        async with TRAFFIC[cause.traffic](load.api.admin, self.site):
            yield
