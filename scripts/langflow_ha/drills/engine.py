"""The steps common to all drills; `catalogue/` and `faults/` hold the differences as data.

precheck → start client load and watchers → arm the undo timer and inject → hold → undo → steady state → verify → evaluate → record.

The undo runs after any error or Ctrl-C. If this process dies, the timer on the node runs the undo.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from dataclasses import replace

import httpx

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills import capacity, measure
from langflow_ha.drills.api.http import Api, ApiError
from langflow_ha.drills.careless import runner as careless
from langflow_ha.drills.clients.backlog import Backlog, BacklogError
from langflow_ha.drills.clients.load import Clients
from langflow_ha.drills.faults import FAULTS, PREPARATIONS, PREPARE_S
from langflow_ha.drills.judge import Evidence, judge, skipped
from langflow_ha.drills.model import Acknowledged, Drill, Record
from langflow_ha.drills.orders import (
    Order,
    Undo,
    drawn,
    phases,
    power_guard,
    randomness,
    undo_after_s,
)
from langflow_ha.drills.runs.client import CountedRuns
from langflow_ha.drills.select import NoTarget, not_now, refusal, suited, targets, unfit
from langflow_ha.drills.series import timed
from langflow_ha.drills.traces import active_faults
from langflow_ha.drills.watch import Watchers
from langflow_ha.node.cluster_status.model import ClusterView

WARM_UP_S = 3.0
WARM_UP_MAX_S = 30.0
"""Timeout for the first success. A freshly started LangFlow needs about 10 s of CPU to load its first flow."""
POLL_S = 2.0
VERIFY_S = 60.0
SETTLE_S = 60.0
"""Timeout for the cluster to stabilise after a preparation, and for background runs to finish after a drill."""
SLOW_MACHINE = 4
"""Multiplier for the warm-up and recovery timeouts with `--safety-only`."""
INTEGRITY = "/usr/local/lib/langflow-ha/langflow-admin check-integrity"
INTEGRITY_S = 240.0
STARTING = "systemctl list-units --state=activating --no-legend langflow.service"
HEALING = "find /var/lib/langflow-ha-store/healing"
INVOCATION = "systemctl show --property=InvocationID --value langflow.service"

View = Callable[[], Awaitable[ClusterView]]
Say = Callable[[str], None]
MakeLoad = Callable[[], Clients]


def for_safety_only(drill: Drill) -> Drill:
    """Return a variant of the drill whose result does not depend on machine speed."""
    return replace(drill, safety_only=True, steady_s=SLOW_MACHINE * drill.steady_s)


def _patience(drill: Drill) -> float:
    return SLOW_MACHINE if drill.safety_only else 1


def _recovered(drill: Drill, load: Clients, classes: Sequence[str], since: float) -> bool:
    return measure.recovered(load.requests, classes, since, in_a_row=not drill.safety_only)


async def _poll(condition: Callable[[], Awaitable[bool]], until: float) -> bool:
    """Tell whether a condition came true before the time `until`."""
    while (polled_at := time.time()) < until:
        if await condition():
            return True
        # Polling costs CPU on the nodes. Back off so that services can start on a small machine.
        await asyncio.sleep(max(POLL_S, 3 * (time.time() - polled_at)))
    return False


async def read_back(load: Clients, wait_s: float) -> tuple[list[Acknowledged], str]:
    """Return the lost writes, and the error if they could not be read within `wait_s`."""
    limit = time.monotonic() + wait_s
    while True:
        try:
            return await load.missing(), ""
        except (httpx.HTTPError, ApiError, RemoteError, ValueError) as error:
            if time.monotonic() > limit:
                return [], f"could not be verified: {str(error) or type(error).__name__}"
            await asyncio.sleep(POLL_S)


async def restore_power(undo: Undo, remote: Remote) -> list[str]:
    """Power the nodes on and stop their timers; return the errors."""
    errors = []
    for node in undo.without_power:
        try:
            await remote.power_on(node)
        except RemoteError as error:
            errors.append(str(error))
    for guard in undo.guards:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(guard.pid, signal.SIGTERM)
        guard.wait()
    return errors


class Engine:
    """Runs drills one at a time against one site."""

    size = capacity.Size()
    counted_runs: CountedRuns | None = None
    api: Api | None = None
    """The ordinary user who sends the load. Both are None on a site without LangFlow."""
    before_backlog: Callable[[tuple[str, ...]], Awaitable[None]] | None = None
    """Gets the targets, and may start runs of its own while slots are free. It may raise BacklogError."""

    def __init__(
        self,
        site: Site,
        remote: Remote,
        view: View,
        make_load: MakeLoad,
        say: Say,
        seed: int = 0,
    ) -> None:
        self.site = site
        self.remote = remote
        self.view = view
        self.make_load = make_load
        self.say = say
        self.seed = seed

    async def run(self, drill: Drill, repetition: int = 1, *, integrity: bool = True) -> Record:
        """Run one repetition and return its record; cluster failures are recorded, not raised."""
        started = time.time()
        drill = drawn(suited(drill, self.site.nodes), self.seed, repetition)
        random = randomness(drill, self.seed, repetition)
        try:
            view = await self.view()
            reason = await self._refusal(drill, view)
            names = () if reason else targets(drill.target, view, random)
        except NoTarget as none:
            reason, names = str(none), ()
        if reason := reason or await self._prepare(drill, names):
            return skipped(drill, self.site.name, repetition, started, reason)
        self.say(f"{drill.title}{': ' + ', '.join(names) if names else ''}")
        if drill.fault == careless.FAULT and self.api:
            return await careless.run(
                drill, repetition, self.site, self.remote, self.api, self._invocations
            )
        load = self.make_load()
        backlog = load.backlog(self.site, self.remote)
        try:
            return await self._under_load(
                drill, repetition, started, names, load, backlog, integrity=integrity
            )
        finally:
            await backlog.stop()

    async def _under_load(
        self,
        drill: Drill,
        repetition: int,
        started: float,
        names: tuple[str, ...],
        load: Clients,
        backlog: Backlog,
        *,
        integrity: bool,
    ) -> Record:
        watchers = Watchers(self.site, self.remote)
        try:
            if silent := await watchers.start():
                reason = f"no samples from {', '.join(silent)}: is python3 installed?"
                return skipped(drill, self.site.name, repetition, started, reason)
            load.start(drill.classes, _patience(drill))
            await self._warm_up(drill, load)
            reason = unfit(load.requests, drill) or await self._fill(drill, names, backlog)
            if reason:
                return skipped(drill, self.site.name, repetition, started, reason)
            evidence = await self._inject_and_revert(
                drill, repetition, started, names, load, watchers, backlog
            )
        finally:
            await load.stop()
            await watchers.stop()
        evidence = await self._verify(evidence, load, integrity=integrity)
        evidence = await backlog.finish(evidence)
        record = replace(judge(evidence), load=self.size.load, capacity=self.size.capacity)
        return timed(record, evidence.requests)

    async def _refusal(self, drill: Drill, view: ClusterView) -> str:
        """Return why the drill must not start now, or "" if it may."""
        return not_now(drill, view, await self.active())

    async def _warm_up(self, drill: Drill, load: Clients) -> None:
        """Run the load until every class has had a success or the warm-up times out."""
        limit = time.monotonic() + _patience(drill) * WARM_UP_MAX_S
        await asyncio.sleep(WARM_UP_S)
        while time.monotonic() < limit and unfit(load.requests, drill):
            await asyncio.sleep(POLL_S)

    async def _prepare(self, drill: Drill, names: tuple[str, ...]) -> str:
        """Run the drill's preparation on the targets; return the error, or "" on success."""
        if not drill.prepare:
            return ""
        for name in names:
            self.say(f"preparing {name}: {drill.prepare.replace('_', ' ')}")
            script = PREPARATIONS[drill.prepare]
            try:
                done = await self.remote.run(self.site.node(name), script, timeout=PREPARE_S)
            except RemoteError as error:
                return str(error)
            if done.code:
                return f"{name} could not be prepared: {done.stderr.strip()[-200:]}"
        reason = await self._healthy_again(drill)
        return f"after the preparation: {reason}" if reason else ""

    async def _healthy_again(self, drill: Drill) -> str:
        """Wait until the cluster is healthy again; return why it is not, or "" on success."""
        until = time.monotonic() + _patience(drill) * SETTLE_S
        while reason := refusal(drill, await self.view(), []):
            if time.monotonic() > until:
                return reason
            await asyncio.sleep(POLL_S)
        return ""

    async def _inject_and_revert(
        self,
        drill: Drill,
        repetition: int,
        started: float,
        names: tuple[str, ...],
        load: Clients,
        watchers: Watchers,
        backlog: Backlog,
    ) -> Evidence:
        failure, steady = "", None
        fault_at = undo_at = time.time()
        undo = Undo()
        unsteady_reason = ""
        before = await self._invocations(drill)
        async with self._reverting(undo):
            try:
                fault_at = await self._inject(drill, names, undo)
                backlog.after_fault()
                await self._hold(drill, load, fault_at, backlog)
            except (RemoteError, OSError, ValueError) as error:
                failure = f"injection: {error}"
            self.say(f"undo after {time.time() - fault_at:.1f} s")
            undo_at = time.time()
            failure = await self._undo(undo) or failure
        backlog.after_undo()
        await asyncio.sleep(drill.watch_s)
        load_end = None
        if drill.safety_only:
            # Where the load saturates the machine, health checks time out in turns for as long as it runs.
            await _poll(lambda: self._serves(drill, names, load, undo_at), undo_at + drill.steady_s)
            load_end = await load.stop()
        steady, unsteady_reason = await self._steady(drill, names, load, undo_at)
        after = await self._invocations(drill)
        load_end = load_end or await load.stop()
        return Evidence(
            drill=drill,
            site=self.site.name,
            repetition=repetition,
            started=started,
            targets=names,
            nodes=frozenset(node.name for node in self.site.nodes if "balancer" in node.groups),
            without_power=frozenset(names if FAULTS[drill.fault].power else ()),
            fault_at=fault_at,
            undo_at=undo_at,
            load_end=load_end,
            steady_s=steady,
            unsteady=unsteady_reason,
            requests=load.requests,
            samples=watchers.samples,
            acknowledged=load.acknowledged,
            runs=load.runs,
            hooks=load.hooks,
            restarted=sorted(name for name, id_ in before.items() if after.get(name) != id_),
            execution_error=failure,
            seed=self.seed,
        )

    async def _invocations(self, drill: Drill) -> dict[str, str]:
        """Return LangFlow's systemd invocation id per reachable node, if the drill forbids restarts."""
        found = {}
        for node in self.site.nodes:
            if drill.no_restart and "langflow" in node.groups:
                with contextlib.suppress(RemoteError):
                    found[node.name] = (await self.remote.run(node, INVOCATION)).stdout.strip()
        return found

    async def active(self) -> list[str]:
        """Return the signs of an active fault on any node, each with the node's name."""
        return await active_faults(self.site, self.remote)

    async def _inject(self, drill: Drill, names: tuple[str, ...], undo: Undo) -> float:
        """Inject the fault on all targets and return the earliest injection time."""
        fault = FAULTS[drill.fault]
        moments: list[float] = []
        for phase in phases(self.site, fault, names, undo_after_s(drill)):
            moments += await self._break_all(phase, undo)
        if fault.power:
            return await self._power_off([self.site.node(name) for name in names], drill, undo)
        return min(moments, default=time.time())

    async def _break_all(self, orders: list[Order], undo: Undo) -> list[float]:
        """Register the orders for the undo, run them concurrently and return their start times. Raises the first error."""
        undo.broken += orders
        tried = await asyncio.gather(*map(self._break, orders), return_exceptions=True)
        for outcome in tried:
            if isinstance(outcome, BaseException):
                raise outcome
        return [moment for moment in tried if isinstance(moment, float)]

    async def _power_off(self, nodes: list[Node], drill: Drill, undo: Undo) -> float:
        limit = undo_after_s(drill)
        undo.guards = [guard for node in nodes if (guard := power_guard(node, limit))]
        undo.without_power = nodes
        # Take the time first, because the command returns about 0.5 s after the power is cut. Gaps are measured between successes, so an
        # early timestamp does not change them.
        ordered = time.time()
        await asyncio.gather(*(self.remote.power_off(node) for node in nodes))
        return ordered

    async def _break(self, order: Order) -> float:
        done = await self.remote.run(order.node, order.inject, timeout=order.fault.inject_s)
        if done.code:
            raise RemoteError(
                f"{order.node.name}: exit code {done.code}: {done.stderr.strip()[-300:]}"
            )
        return float(done.stdout.split()[0])

    async def _fill(self, drill: Drill, names: tuple[str, ...], backlog: Backlog) -> str:
        """Submit the target's background runs if the drill uses them; return the error, or "" on success."""
        if drill.backlog:
            try:
                if self.before_backlog:
                    await self.before_backlog(names)
                await backlog.fill(drill, names, self.counted_runs)
            except BacklogError as error:
                return f"no background runs in {', '.join(names)}: {error}"
            if backlog.uncounted:
                self.say(f"runs are NOT counted: {backlog.uncounted}")
        return ""

    async def _hold(self, drill: Drill, load: Clients, fault_at: float, backlog: Backlog) -> None:
        """Hold the fault for `hold_s`, then until the clients recover or `hold_max_s` has passed.

        Successes before `hold_s` do not count as recovery, because an outage may start long after its fault.
        """
        classes = drill.budget.classes or drill.classes
        held = fault_at + drill.hold_s
        while time.time() - fault_at < drill.hold_max_s:
            if backlog.settled and _recovered(drill, load, classes, held):
                return
            await asyncio.sleep(0.25)

    @contextlib.asynccontextmanager
    async def _reverting(self, undo: Undo) -> AsyncIterator[None]:
        """Attempt the undo on leaving this block, even after an error or cancellation."""
        try:
            yield
        finally:
            if not undo.done:
                reverting = asyncio.create_task(self._undo(undo))
                self._print_ignoring_errors("reverting the fault")
                if revert_error := await asyncio.shield(reverting):
                    self._print_ignoring_errors(
                        f"NOT reverted; the node's timer will try again: {revert_error}"
                    )

    def _print_ignoring_errors(self, text: str) -> None:
        """Print a line and ignore errors: rich exits the program if its output pipe is closed."""
        with contextlib.suppress(Exception, SystemExit):
            self.say(text)

    async def _undo(self, undo: Undo) -> str:
        """Revert all injected faults; return the errors, or "" if there were none."""
        errors = await restore_power(undo, self.remote)
        for order in reversed(undo.broken):
            name = order.node.name
            try:
                done = await self.remote.run(order.node, order.undo, timeout=order.fault.undo_s)
                if done.code:
                    errors.append(f"undo on {name}: {done.stderr.strip()[-200:]}")
            except RemoteError as error:
                errors.append(f"undo on {name}: {error}")
        undo.done = True
        return "; ".join(errors)

    async def _steady(
        self, drill: Drill, names: tuple[str, ...], load: Clients, since: float
    ) -> tuple[float | None, str]:
        """Wait until the cluster is as healthy as before; return the time it took, or why not."""
        healing: tuple[str, ...] = ()

        async def healthy() -> bool:
            nonlocal healing
            if await self._any_output(HEALING, healing):
                return False
            if not await self._serves(drill, names, load, since):
                return False
            view = await self.view()
            healing = tuple(node.name for node in view.nodes if node.store_healing)
            return not refusal(drill, view, [])

        if await _poll(healthy, since + drill.steady_s):
            return time.time() - since, ""
        reason = refusal(drill, await self.view(), []) or "the client has not recovered"
        return None, f"not within {drill.steady_s:g} s: {reason}"

    async def _serves(
        self, drill: Drill, names: tuple[str, ...], load: Clients, since: float
    ) -> bool:
        """Tell whether all clients have recovered and the targets have started LangFlow."""
        if await self._any_output(STARTING, names):
            return False
        for cls in drill.classes:
            # At load 0.1, three scheduled model runs would take two minutes.
            while not _recovered(drill, load, [cls], since):
                if time.time() > since + drill.steady_s or not await load.send_early(cls):
                    return False
        return True

    async def _any_output(self, command: str, names: tuple[str, ...]) -> bool:
        """Tell whether a command prints anything on one of the nodes. Polling the cluster view would cost each node 0.5 s of CPU."""
        for name in names:
            with contextlib.suppress(RemoteError, OSError):
                if (await self.remote.run(self.site.node(name), command)).stdout.strip():
                    return True
        return False

    async def _verify(self, evidence: Evidence, load: Clients, *, integrity: bool) -> Evidence:
        """Read back all acknowledged writes, wait for background runs and run LangFlow's integrity check."""
        lost, unverified = await self._missing(load, _patience(evidence.drill) * VERIFY_S)
        await load.settle(evidence.runs, _patience(evidence.drill) * SETTLE_S)
        found: str | None = None
        nodes = [node for node in self.site.nodes if "langflow" in node.groups]
        if integrity and nodes and not unverified:
            found = await self._integrity(nodes[0])
        return replace(evidence, lost=lost, unverified=unverified, integrity=found)

    async def _missing(self, load: Clients, wait_s: float) -> tuple[list[Acknowledged], str]:
        lost, unverified = await read_back(load, wait_s)
        if not unverified:
            with contextlib.suppress(httpx.HTTPError, ApiError, RemoteError):
                await load.clean([write for write in load.acknowledged if write not in lost])
        return lost, unverified

    async def _integrity(self, node: Node) -> str:
        """Return "" when `check-integrity` is clean on a LangFlow node, its last lines otherwise."""
        try:
            done = await self.remote.run(node, INTEGRITY, timeout=INTEGRITY_S)
        except RemoteError as error:
            return str(error)
        return (
            ""
            if done.code == 0
            else (done.stdout + done.stderr).strip()[-400:] or f"exit code {done.code}"
        )
