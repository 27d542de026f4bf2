"""The rows that need no lab: real LangFlow processes on this machine, on the test rig."""

from __future__ import annotations

import asyncio
import json
import os
import time
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from statistics import median
from typing import TypeVar

import httpx

from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.dev.rig.node import Node
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.dev.rig.site import Rig
from langflow_ha.inside.config.settings import WEBHOOK, Settings
from langflow_ha.inside.queue.body import Body
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.store import Store

T = TypeVar("T")
MIB = 2**20
BACKLOGS, FLOW_BYTES, SAMPLES = (100, 10_000), 180_000, 40
CLIENTS, LOAD_SECONDS = 12, 8
CLONE = """
INSERT INTO job (job_id, flow_id, user_id, status, type, created_timestamp, job_metadata)
SELECT gen_random_uuid(), flow_id, user_id, 'queued', type, created_timestamp, job_metadata
FROM bench_job, generate_series(1, %s)
"""


def _processes(node: Node) -> Iterator[list[str]]:
    """Yield the fields of /proc/PID/stat, from the third on, for each of LangFlow's processes."""
    for file in Path("/proc").glob("[0-9]*/stat"):
        with suppress(OSError):
            fields = file.read_text().rpartition(")")[2].split()
            if node.langflow and int(fields[3]) == node.langflow.popen.pid:
                yield fields


def cpu_seconds(node: Node) -> float:
    """Include the child processes that have ended."""
    ticks = sum(int(value) for fields in _processes(node) for value in fields[11:15])
    return ticks / os.sysconf("SC_CLK_TCK")


def _resident_bytes(node: Node) -> int:
    return sum(int(fields[21]) for fields in _processes(node)) * os.sysconf("SC_PAGE_SIZE")


def timed(work: Callable[[], T]) -> tuple[float, T]:
    """Return the seconds and the result."""
    began = time.monotonic()
    result = work()
    return time.monotonic() - began, result


class Bench:
    """A node with one worker and an ordinary user, which all rows share."""

    def __init__(self, rig: Rig) -> None:
        self.rig = rig
        self.node = rig.add_node(langflow_workers=1, langflow_webhook_concurrency=1).ready()
        self.user = rig.add_user()
        self.model = rig.add_model(self.user)
        canvas = rig.canvas()
        canvas.add("ChatOutput", input_value=canvas.add("ChatInput"))
        self.echo = self.user.save(canvas)

    def _run(self, flow: str, node: Node) -> None:
        request = {"input_value": "hello", "session_id": uuid.uuid4().hex}
        self.user.send("POST", f"/api/v1/run/{flow}", node, json=request).raise_for_status()

    @contextmanager
    def beside(self, kit: Kit | None, workers: int) -> Iterator[Node]:
        node = self.rig.add_node(kit, langflow_workers=workers)
        try:
            yield node.ready()
        finally:
            node.remove()

    def _rate(self, node: Node, seconds: float) -> float:
        end = time.monotonic() + seconds

        def client(_: int) -> int:
            count = 0
            while time.monotonic() < end:
                self._run(self.echo, node)
                count += 1
            return count

        with ThreadPoolExecutor(CLIENTS) as pool:
            taken, runs = timed(lambda: sum(pool.map(client, range(CLIENTS))))
        return runs / taken

    def two_workers(self) -> list[Target]:
        """The clients and PostgreSQL need CPU time too, so a machine with two cores in all falls short."""
        with self.beside(None, 2) as double:
            wait_for(lambda: len(double.workers()) >= 2, "the second worker")
            for node in (self.node, double):
                self._rate(node, 3)
            one, two = (self._rate(node, LOAD_SECONDS) for node in (self.node, double))
        target = "given two free cores, two workers finish 1.7 times the runs of one"
        measured = f"{two:.1f} runs/s; ratio {two / one:.2f}"
        return [Target(target, measured, two / one >= 1.7, f"one worker: {one:.1f} runs/s")]

    def killed_worker(self) -> list[Target]:
        """Both times end with the answer to a run."""

        def serves() -> bool:
            with suppress(httpx.HTTPError):
                self._run(self.echo, self.node)
                return True
            return False

        self.node.kill()
        start, _ = timed(lambda: self._run(self.echo, self.node.start().ready()))
        gate, canvas = self.rig.gates.new(), self.rig.canvas()
        canvas.request(gate, canvas.add("Webhook"))
        job = self.user.background(self.user.save(canvas))
        gate.reached()
        self.node.kill_worker_of(job)
        again, _ = timed(lambda: wait_for(serves, "the next worker"))
        gate.open()
        target = "a killed worker serves again in at most 0.12 of the unit's start time"
        measured = f"{again:.1f} s; ratio {again / start:.3f}"
        return [Target(target, measured, again / start <= 0.12, f"a start: {start:.1f} s")]

    def large_webhook(self) -> list[Target]:
        """Another webhook holds the node's only slot, because what the run would need depends on its flow."""
        gate, canvas = self.rig.gates.new(), self.rig.canvas()
        canvas.request(gate, canvas.add("Webhook"))
        flow = self.user.save(canvas)
        self.user.webhook(flow, json={}).raise_for_status()
        gate.reached()
        limit = Settings.read(self.node.environment).max_body_bytes
        body = json.dumps({"text": "報" * (limit // 3 - 10)}, ensure_ascii=False).encode()
        huge = "報告".encode() * 18_000_000
        refusal, refused = timed(lambda: self.user.webhook(flow, content=huge))
        before = peak = _resident_bytes(self.node)
        with ThreadPoolExecutor() as pool:
            sending = pool.submit(timed, lambda: self.user.webhook(flow, content=body))
            while not sending.done():
                peak = max(peak, _resident_bytes(self.node))
                time.sleep(0.02)
        seconds, accepted = sending.result()
        self.rig.database.sql("DELETE FROM job WHERE status = 'queued'")
        gate.open()
        growth, size = peak - before, f"{limit // MIB} MiB"
        return [
            Target(
                f"storing a webhook of {size} takes at most twice that in memory",
                f"{growth / MIB:.0f} MiB",
                growth <= 2 * limit,
            ),
            Target(
                f"a webhook of {size} gets 202 within 5 s",
                f"{accepted.status_code} after {seconds:.1f} s",
                accepted.status_code == 202 and seconds <= 5,
            ),
            Target(
                "108 MB of Chinese text get 413 within 2 s",
                f"{refused.status_code} after {refusal:.1f} s",
                refused.status_code == 413 and refusal <= 2,
            ),
        ]

    def backlog(self) -> list[Target]:
        """This process takes the node's place, so no row can follow."""
        canvas, sql = self.rig.canvas(), self.rig.database.sql
        source = canvas.add("ChatInput")
        while len(json.dumps(canvas.data)) < FLOW_BYTES:
            canvas.add("ChatOutput", input_value=source)
        flow = self.user.save(canvas)
        # The trigger keeps the row as it was stored, before the node claims it.
        sql("""
            CREATE TABLE bench_job (LIKE job);
            CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql
              AS 'BEGIN INSERT INTO bench_job SELECT NEW.*; RETURN NULL; END';
            CREATE TRIGGER keep AFTER INSERT ON job FOR EACH ROW EXECUTE FUNCTION keep()""")
        self.user.background(flow)
        self.node.remove()
        sql("DROP FUNCTION keep CASCADE; DELETE FROM job")
        costs = []
        for size in BACKLOGS:
            ((queued,),) = sql("SELECT count(*) FROM job WHERE status = 'queued'")
            sql(CLONE, size - queued)
            costs.append(asyncio.run(self._queue_costs(flow)))
            sql("DELETE FROM job WHERE status = 'in_progress' OR job_id IN (SELECT job_id FROM job_checkpoints)")  # fmt: skip
        short, long = costs
        return [
            Target(
                f"a {name} takes at most twice as long with {BACKLOGS[1]:,} queued runs as with {BACKLOGS[0]}",
                f"{long[name] * 1000:.1f} and {short[name] * 1000:.1f} ms",
                long[name] <= 2 * short[name],
            )
            for name in short
        ]

    async def _queue_costs(self, flow: str) -> dict[str, float]:
        settings = Settings.read(self.node.environment)
        store, held = Store(self.rig.database.url, settings), list[Run]()

        async def claim() -> None:
            if not (run := await store.claim(await store.lanes(), [])):
                raise TimeoutError("no queued run was due")
            held.append(run)

        async def chunks() -> AsyncIterator[bytes]:
            yield b"{}"

        async def add() -> None:
            body, run = Body(MIB), Run(str(uuid.uuid4()), flow, WEBHOOK, user=self.user.id)
            await body.read(chunks())
            await body.decode(None)
            body.finish({"flow": flow})
            await store.admits(WEBHOOK, run.user)
            await store.add_webhook(run, body, {}, feed=False)

        async def cost(work: Callable[[], Awaitable[object]]) -> float:
            times = []
            for _ in range(SAMPLES):
                began = time.monotonic()
                await work()
                times.append(time.monotonic() - began)
            return median(times)

        # The node that accepted the runs has a head start.
        await asyncio.sleep(1)
        return {
            "claim": await cost(claim),
            "heartbeat": await cost(lambda: asyncio.to_thread(store.renew, held)),
            "store": await cost(add),
        }
