"""Which health checks share a result, and for how long."""

from __future__ import annotations

import asyncio
import runpy
import subprocess
import sys
import time
from contextlib import nullcontext
from types import SimpleNamespace

import httpx
import pytest
from langflow_ha import ROOT

MODULE = runpy.run_path(str(ROOT / "scripts/langflow_ha/inside/web/health_checks.py"))
SharedHealthChecks = MODULE["SharedHealthChecks"]


class Langflow:
    """Answers with the number of requests that have reached it."""

    def __init__(self):
        self.now, self.status, self.reached, self.finishes = 100.0, 200, 0, True
        self.database = None
        self.served = SharedHealthChecks(self, lambda: self.now)

    async def __call__(self, scope, receive, send):
        self.reached += 1
        body = str(self.reached).encode()
        if self.database:
            await self.database.wait()
        if scope["type"] == "http":
            await send({"type": "http.response.start", "status": self.status, "headers": []})
            await send({"type": "http.response.body", "body": body, "more_body": True})
            if self.finishes:
                await send({"type": "http.response.body"})

    def fetch(self, path="/health_check", method="GET", headers=None):
        async def request():
            async with httpx.AsyncClient(transport=httpx.ASGITransport(self.served)) as client:
                return await client.request(method, f"http://langflow{path}", headers=headers)

        answer = asyncio.run(request())
        return answer.status_code, answer.text


def test_a_result_is_shared_for_a_second_and_by_path():
    langflow = Langflow()
    assert [langflow.fetch(), langflow.fetch("/health")] == [(200, "1"), (200, "2")]
    langflow.now += 0.9
    langflow.status = 500
    assert langflow.fetch() == (200, "1")
    langflow.now += 0.2
    assert [langflow.fetch(), langflow.fetch()] == [(500, "3"), (500, "4")]
    langflow.status = 200
    assert langflow.fetch() == (200, "5")


@pytest.mark.parametrize(
    ("before", "in_switchover", "answer"),
    [(200, True, "2"), (200, False, "3"), (500, True, "3")],
)
def test_only_a_node_that_was_ready_stays_so_in_a_switchover(before, in_switchover, answer):
    langflow = Langflow()
    langflow.served = SharedHealthChecks(
        langflow, lambda: langflow.now, in_switchover=lambda: in_switchover
    )
    for langflow.status in (200, before):
        langflow.fetch()
        langflow.now += 2
    langflow.database = SimpleNamespace(wait=lambda: asyncio.sleep(3 * MODULE["LATE_SECONDS"]))
    assert langflow.fetch()[1] == answer


@pytest.mark.parametrize(
    "other",
    [
        {"headers": {"X-Forwarded-For": "192.0.2.7"}},
        {"headers": {"Cache-Control": "no-cache"}},
        {"method": "POST"},
        {"path": "/api/v1/projects/"},
    ],
)
def test_other_requests_always_reach_langflow(other):
    langflow = Langflow()
    langflow.fetch()
    assert [langflow.fetch(**other), langflow.fetch(**other)] == [(200, "2"), (200, "3")]


@pytest.mark.parametrize(
    ("headers", "waits"),
    [([b"cache-control"], True), ([b"cache-control", b"x-forwarded-for"], False), ([], False)],
)
def test_only_the_probe_for_lag_waits_for_other_work(headers, waits):
    async def finishes_after_other_work():
        async def work():
            for _ in range(50):
                await asyncio.sleep(0)

        async def send(_):
            pass

        other = asyncio.create_task(work())
        scope = {"method": "GET", "path": "/health", "headers": [(h, b"") for h in headers]}
        await Langflow().served(scope | {"type": "http"}, None, send)
        return other.done()

    assert asyncio.run(finishes_after_other_work()) == waits


def test_the_probe_for_lag_waits_for_a_busy_database(monkeypatch):
    waits, sleep = [], asyncio.sleep
    monkeypatch.setattr(asyncio, "sleep", lambda seconds: waits.append(seconds) or sleep(0))
    langflow = Langflow()
    langflow.served = SharedHealthChecks(langflow, lambda: langflow.now, lambda: 1)
    langflow.fetch("/health")
    assert sum(waits) == 0
    langflow.fetch("/health", headers={"Cache-Control": "no-cache"})
    assert sum(waits) == 1


class Database:
    """A dialect whose statements take as long as their argument says. Those with a negative one fail."""

    def __init__(self, statements, loop_share=0.0):
        self.now = 100.0
        self.delay = MODULE["DatabaseDelay"](lambda: self.now, lambda: loop_share * self.now)
        self.delay.watch(self)
        for seconds in statements:
            with pytest.raises(ConnectionError) if seconds < 0 else nullcontext():
                self.do_execute(seconds)

    def do_execute(self, seconds):
        self.now += abs(seconds)
        if seconds < 0:
            raise ConnectionError

    do_commit = do_execute


@pytest.mark.parametrize(
    ("statements", "delay"),
    [
        pytest.param([], 0, id="idle"),
        pytest.param([0.001] * 100 + [0.101] * 8, 0.1, id="busy"),
        pytest.param([0.001] * 100 + [1], 0, id="one slow query"),
        pytest.param([0.001] * 100 + [5], 0, id="only a slow query is recent"),
        pytest.param([0.04] * 100, 0, id="far away"),
        pytest.param([0.001] + [0.04] * 600, 0, id="moved far away"),
        pytest.param([0.001] + [0.1] * 8 + [-0.2] * 8, 0, id="gone"),
        pytest.param([0.001] + [0.1] * 100 + [0.001] * 8, 0, id="recovered"),
    ],
)
def test_the_database_delay_is_the_recent_excess_of_its_statements(statements, delay):
    assert Database(statements).delay.seconds() == pytest.approx(8 * delay, abs=1e-9)


@pytest.mark.parametrize(
    ("commits", "idle", "delay"),
    [
        pytest.param([0, 0, 0.6] * 3, 0, 0.2, id="only writes wait"),
        pytest.param([0, 0, 0.6] * 3, 2, 0.2, id="all requests are stuck"),
        pytest.param([0, 0, 0.6] * 3, 6, 0, id="long ago"),
        pytest.param([0, 0.6], 0, 0, id="too few"),
        pytest.param([15] + [0] * 19, 0, 0.05, id="after a standby's failover"),
        pytest.param([0.04] * 20, 0, 0, id="far away"),
    ],
)
def test_slow_commits_add_to_the_database_delay(commits, idle, delay):
    database = Database([])
    for seconds in commits:
        database.do_commit(seconds)
    database.now += idle
    assert database.delay.seconds() == pytest.approx(delay, abs=1e-9)


def test_the_time_of_a_busy_event_loop_is_not_the_databases():
    database = Database([0] + [0.1] * 8, loop_share=0.75)
    assert database.delay.seconds() == pytest.approx(8 * 0.025)


def test_work_counts_as_busy_time():
    before, end = MODULE["busy_seconds"](), time.thread_time() + 0.05
    while time.thread_time() < end:
        pass
    assert MODULE["busy_seconds"]() > before


@pytest.mark.parametrize("status", [200, 500])
def test_checks_during_a_database_failover_wait_for_the_one_in_progress(status):
    async def check_every_second():
        langflow = Langflow()
        langflow.status, langflow.database = status, asyncio.Event()
        async with httpx.AsyncClient(transport=httpx.ASGITransport(langflow.served)) as client:
            checks = []
            for _ in range(7):
                checks.append(asyncio.create_task(client.get("http://langflow/health_check")))
                await asyncio.sleep(0.02)
                langflow.now += 1
            # The first balancer gives up.
            checks.pop(0).cancel()
            await asyncio.sleep(0.02)
            langflow.database.set()
            return [(answer.status_code, answer.text) for answer in await asyncio.gather(*checks)]

    # After five seconds a second check starts, in case the first one hangs.
    assert asyncio.run(check_every_second()) == [(status, "1")] * 4 + [(status, "2")] * 2


def test_a_check_that_raises_is_not_shared_afterwards():
    langflow = Langflow()
    langflow.database = "no event"
    with pytest.raises(AttributeError):
        langflow.fetch()
    langflow.database = None
    assert langflow.fetch() == (200, "2")


def test_an_unfinished_response_is_not_shared():
    langflow = Langflow()
    langflow.finishes = False
    scope = {"type": "http", "method": "GET", "path": "/health_check", "headers": []}
    asyncio.run(langflow.served(scope, None, lambda _: asyncio.sleep(0)))
    langflow.finishes = True
    assert langflow.fetch() == (200, "2")


def test_the_lifespan_reaches_langflow():
    langflow = Langflow()
    asyncio.run(langflow.served({"type": "lifespan"}, None, None))
    assert langflow.reached == 1


def test_a_forked_worker_counts_its_own_busy_time():
    program = """
import os, runpy, sys, time
busy = runpy.run_path(sys.argv[1])["busy_seconds"]
busy()
if os.fork():
    sys.exit(os.waitstatus_to_exitcode(os.wait()[1]))
time.sleep(0.1)
before, end = busy(), time.thread_time() + 0.1
while time.thread_time() < end:
    pass
sys.exit(busy() - before < 0.05)
"""
    subprocess.run([sys.executable, "-c", program, MODULE["__file__"]], check=True)
