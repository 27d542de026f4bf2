"""Send runs as an ordinary user and count what becomes of them.

async with counted_runs(site, admin) as runs:
    runs.every(4, runs.webhook)
    ...
    tally = await runs.settle(120)
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import time
import uuid
from collections.abc import AsyncIterator, Callable, Coroutine
from functools import partialmethod
from http.cookiejar import DefaultCookiePolicy
from typing import Any

import httpx

from langflow_ha.controller.models.client import NODE_HEADER
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import FLOW_PREFIX, Api, ApiError, tls_context
from langflow_ha.drills.model import DEFINITE, Run, Tally
from langflow_ha.drills.runs import count, flow, user
from langflow_ha.drills.runs.callbacks import CallbackServer, address_towards

SECONDS = 30.0
ANSWER_S = 90.0
"""Timeout of a request, in addition to the duration of an attached run."""
POLL_S = 0.2
JOB_POLL_S = 1.0
EVENTS_PAGE = 100
DORMANT = {"cron": "0 0 29 2 *", "timezone": "UTC"}
FAILURES = (httpx.HTTPError, ApiError, OSError, ValueError, LookupError)


class RunsError(Exception):
    """Runs cannot be counted; the message says why."""


class Runs:
    """The senders and their runs. A sender makes one request, never repeats it, and records errors in its `Run`."""

    def __init__(self, api: Api, callbacks: CallbackServer) -> None:
        self.api = api
        self.callbacks = callbacks
        self.flow_ids: dict[str, str] = {}
        self.probed_from = ""
        """The node, or else the address, from which the first run reached the callback server."""
        self._components: dict[str, flow.Json] = {}
        self._cookies = httpx.Cookies()
        self._trigger = ""
        self._timers: list[asyncio.Task[None]] = []
        self._requests: list[asyncio.Task[Any]] = []

    @property
    def all(self) -> list[Run]:
        """Every run so far, oldest first."""
        return list(self.callbacks.runs.values())

    def tally(self, kind: str = "") -> Tally:
        """Count all runs, or one kind."""
        return count.tally([run for run in self.all if kind in ("", run.kind)])

    async def prepare(self) -> None:
        """Create the flows and check with one run, which is not counted, that they reach the callback server."""
        wanted = {"APIRequest", *(kind for kind, _, _ in flow.INPUTS.values())}
        for category, found in (await user.call(self.api, "GET", "/api/v1/all")).items():
            if category != "component_display_names":
                self._components |= {name: found[name] for name in wanted if name in found}
        await self._add_flow("chat")
        await self._add_flow("webhook")
        probe = await self.sync(seconds=0)
        del self.callbacks.runs[probe.token]
        if not probe.ends:
            url = httpx.URL(self.callbacks.url)
            raise RunsError(
                f"a flow could not reach this machine at {url.host}:{url.port} ({probe.note}). "
                f"Add {url.host} to langflow_ssrf_allowed_hosts, choose a port with --witness-port, "
                "and allow it in firewalls and in sandbox_allow"
            )
        self.probed_from = probe.ran_on[0]

    async def _add_flow(self, name: str) -> None:
        data = flow.graph(name, self._components, self.callbacks.url)
        body = {"name": f"{FLOW_PREFIX}{name}-{uuid.uuid4().hex}", "data": data}
        self.flow_ids[name] = (await user.call(self.api, "POST", "/api/v1/flows/", json=body))["id"]

    def new(self, kind: str, node: str = "", seconds: float | None = None) -> Run:
        """Announce a run to the callback server."""
        seconds = self.callbacks.seconds if seconds is None else seconds
        run = Run(kind, uuid.uuid4().hex, time.time(), seconds, node=node)
        self.callbacks.runs[run.token] = run
        return run

    def request(self, run: Run) -> tuple[str, flow.Json]:
        """Return the path and the body that start a run."""
        if run.kind == "webhook":
            return f"/api/v1/webhook/{self.flow_ids['webhook']}", {"token": run.token}
        chat = self.flow_ids["chat"]
        body = {"input_value": f"{self.callbacks.url}/start/{run.token}"}
        if run.kind == "background":
            body |= {"flow_id": chat, "mode": "background", "idempotency_key": run.token}
            return "/api/v2/workflows", body
        body |= {"input_type": "chat", "output_component": flow.END}
        return f"/api/v1/run/{chat}?stream={json.dumps(run.kind == 'stream')}", body

    async def send(
        self, kind: str, *, node: str = "", seconds: float | None = None, cookies: bool = False
    ) -> Run:
        """Send one run through the balancer, to `node` if given. Senders with `cookies` share one jar."""
        run = self.new(kind, node, seconds)
        path, body = self.request(run)
        headers = {"x-api-key": self.api.key} | ({NODE_HEADER: node} if node else {})
        request = self.api.http.build_request(
            "POST", path, json=body, headers=headers, timeout=None
        )
        if cookies:
            self._cookies.set_cookie_header(request)
        try:
            async with asyncio.timeout(ANSWER_S + run.attached * run.seconds):
                answer = await self.api.http.send(request, stream=True)
                async with contextlib.aclosing(answer):
                    run.status = answer.status_code
                    run.retry_after = answer.headers.get("retry-after", "")
                    if cookies:
                        self._cookies.extract_cookies(answer)
                    await answer.aread()
            if kind == "background" and answer.is_success:
                run.job = answer.json()["job_id"]
            run.note = _problem(run, answer)
        except FAILURES as error:
            run.note = type(error).__name__
        run.answered, run.replied = not run.note, time.time()
        return run

    webhook = partialmethod(send, "webhook")
    background = partialmethod(send, "background")
    sync = partialmethod(send, "sync")
    stream = partialmethod(send, "stream")

    async def state(self, run: Run) -> str:
        """Return the state of a run's job, or "" if LangFlow cannot report it now."""
        try:
            return await self.api.background_state(run.job)
        except FAILURES:
            return ""

    async def schedule(self) -> bool:
        """Start a run every minute; return False if this LangFlow has no schedules. Raises RunsError."""
        if "ScheduleTrigger" not in self._components:
            return False
        async with _failing_as("the schedule could not be created"):
            await self._add_flow("schedule")
            of_flow = {"flow_id": self.flow_ids["schedule"]}
            (trigger,) = await user.call(self.api, "GET", "/api/v1/triggers", params=of_flow)
            self._trigger = f"/api/v1/triggers/{trigger['id']}"
            # Otherwise one lost run would hold back all later ones.
            await user.call(self.api, "PATCH", self._trigger, json={"concurrency_limit": 100})
            await user.call(self.api, "POST", f"{self._trigger}/enable")
        return True

    def every(self, seconds: float, sender: Callable[[], Coroutine[Any, Any, Run]]) -> None:
        """Call a sender now and at every interval until `stop`, even if earlier requests are pending."""

        async def repeat() -> None:
            while True:
                self._requests.append(asyncio.create_task(sender()))
                await asyncio.sleep(seconds)

        self._timers.append(asyncio.create_task(repeat()))

    async def stop(self) -> None:
        """Stop the senders and the schedule, and wait for pending answers. Raises RunsError."""
        await tasks.end(self._timers)
        try:
            if self._trigger:
                async with _failing_as("the schedule's events could not be read"):
                    await self._stop_schedule()
        finally:
            await asyncio.gather(*self._requests)

    async def _stop_schedule(self) -> None:
        # Disabling the trigger would also stop the events that it has already accepted.
        await user.call(self.api, "PATCH", self._trigger, json={"config": DORMANT})
        page = {"limit": EVENTS_PAGE, "offset": 0}
        while events := await user.call(self.api, "GET", f"{self._trigger}/events", params=page):
            for event in events:
                run = self.callbacks.scheduled(event["id"])
                run.job, run.note = event["job_id"] or "", event["error"] or ""
            page["offset"] += len(events)
        self._trigger = ""

    async def settle(self, quiet_s: float) -> Tally:
        """Stop, then wait until all accepted runs have ended, or none has started or ended for `quiet_s`.

        Their jobs then get another `quiet_s` to reach a final state.
        """
        await self.stop()
        since = time.time()
        while any(run.accepted and not run.ends for run in self.all):
            # Only first executions are progress, so that a run that repeats for ever cannot prolong the wait.
            progress = [at for run in self.all for at in run.starts[:1] + run.ends[:1]]
            if time.time() > max([since, *progress]) + quiet_s:
                break
            await asyncio.sleep(POLL_S)
        await self._read_states(quiet_s)
        return self.tally()

    async def _read_states(self, wait_s: float) -> None:
        end = time.monotonic() + wait_s
        pending = [run for run in self.all if run.job and run.state not in DEFINITE]
        while True:
            for run in pending:
                run.state = await self.state(run) or "unknown"
            pending = [run for run in pending if run.ends and run.state not in DEFINITE]
            if not pending or time.monotonic() > end:
                return
            await asyncio.sleep(JOB_POLL_S)

    async def close(self) -> None:
        """Let the remaining runs end, and delete the flows."""
        await tasks.end(self._timers)
        await tasks.end(self._requests)
        for run in self.all:
            self.callbacks.release(run.token)
        for id_ in reversed(self.flow_ids.values()):
            with contextlib.suppress(*FAILURES):
                await user.call(self.api, "DELETE", f"/api/v1/flows/{id_}")


CountedRuns = Callable[[], contextlib.AbstractAsyncContextManager[Runs]]
"""`counted_runs` with its arguments bound."""


def _problem(run: Run, answer: httpx.Response) -> str:
    """Return what is wrong with an answer, or ""."""
    if not answer.is_success:
        return f"HTTP {answer.status_code}: {answer.text[:200]}"
    result = answer.text
    if run.kind == "stream":
        result = result.strip().rpartition("\n")[2]
        if not result or json.loads(result)["event"] != "end":
            return "the stream broke off"
    # The token alone would not do: the answer repeats the input, which contains it.
    return "wrong answer" if run.attached and f'"{run.token}"' not in result else ""


@contextlib.asynccontextmanager
async def _failing_as(text: str) -> AsyncIterator[None]:
    try:
        yield
    except FAILURES as error:
        raise RunsError(f"{text}: {type(error).__name__} {error}".strip()) from error


@contextlib.asynccontextmanager
async def counted_runs(
    site: Site, admin: Api, seconds: float = SECONDS, port: int = 0
) -> AsyncIterator[Runs]:
    """Set up a user, its flows and the callback server at the URL of `admin`, and remove them afterwards. Raises RunsError."""
    names = {at: node.name for node in site.nodes for at in (node.address, node.cluster_address)}
    callbacks = CallbackServer(seconds, names)
    http = httpx.AsyncClient(
        base_url=admin.http.base_url,
        headers=admin.http.headers,
        event_hooks=admin.http.event_hooks,
        verify=tls_context(site.ca_file),
        timeout=admin.http.timeout,
        # A request on a kept connection can cross the server's close, and must not be repeated.
        limits=httpx.Limits(max_connections=None, max_keepalive_connections=0),
        trust_env=False,
    )
    http.cookies.jar.set_policy(DefaultCookiePolicy(allowed_domains=[]))
    async with http, contextlib.AsyncExitStack() as stack:
        async with _failing_as("the callback server, its user or its flows could not be set up"):
            await stack.enter_async_context(callbacks.listening(address_towards(site.vip4), port))
            runs = Runs(await stack.enter_async_context(user.temporary(admin, http)), callbacks)
            stack.push_async_callback(runs.close)
            await runs.prepare()
        yield runs
