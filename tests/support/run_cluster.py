"""A LangFlow cluster in memory, whose runs call a real callback server from one loopback address per node."""

from __future__ import annotations

import ast
import asyncio
import contextlib
import json
import ssl
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import httpx
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed
from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.model import DEFINITE
from langflow_ha.drills.runs.callbacks import CallbackServer
from langflow_ha.drills.runs.client import Runs

NODES = tuple(
    Node(f"n{i}", f"127.0.0.{i}", f"127.0.0.{i}", frozenset({"langflow"}), (), sudo=False)
    for i in (1, 2, 3)
)
SITE = Site(
    "t", Path(), NODES, "127.0.0.1", "", "", None, "", {}, production=False, mode="", lab=None
)
UNUSED_TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)


async def execute(url: str, address: str = "127.0.0.1", **body: str) -> str:
    """Make the two requests of a counted flow and return the last answer."""
    transport = httpx.AsyncHTTPTransport(verify=UNUSED_TLS, local_address=address)
    async with httpx.AsyncClient(transport=transport, timeout=60, trust_env=False) as http:
        started = await http.post(url, json=body)
        end = url.partition("/start")[0] + "/end"
        return (await http.post(end, json={"result": started.json()})).text


class Cluster:
    """The API and the nodes' shells. `defect` names what it does wrong."""

    def __init__(self, defect: str = "", slots: int = 5) -> None:
        self.defect, self.slots = defect, slots
        self.refusals = 0
        self.outcome = "completed"
        """The state that a job gets after its last component."""
        self.states: dict[str, str] = {}
        self.inputs: dict[str, str] = {}
        self.executing: dict[str, dict[str, asyncio.Task[None]]] = {n.name: {} for n in NODES}
        self.tasks: list[asyncio.Task[None]] = []
        self.slept = asyncio.Event()
        self.callbacks = CallbackServer(0, {node.address: node.name for node in NODES})
        self.api = Api(
            httpx.AsyncClient(transport=httpx.MockTransport(self.answer), base_url="http://x")
        )

    @contextlib.asynccontextmanager
    async def counted_runs(self) -> AsyncIterator[Runs]:
        runs = Runs(self.api, self.callbacks)
        runs.flow_ids, runs.probed_from = {"chat": "c", "webhook": "w"}, "n1"
        async with self.callbacks.listening("127.0.0.1"):
            yield runs
            await tasks.end(self.tasks)
            await runs.close()

    def accept(self, job: str, text: str) -> str:
        self.states.setdefault(job, "queued")
        self.inputs[job] = text
        self.claim()
        return job

    def claim(self) -> None:
        for job in [job for job, state in self.states.items() if state == "queued"]:
            node, jobs = min(self.executing.items(), key=lambda item: len(item[1]))
            if len(jobs) < self.slots:
                self.states[job] = "in_progress"
                jobs[job] = asyncio.create_task(self.work(job, node))
                self.tasks.append(jobs[job])

    async def work(self, job: str, node: str) -> None:
        if self.inputs[job].startswith("http"):
            times = 2 if self.defect == "runs twice" else 1
            await asyncio.gather(
                *(execute(self.inputs[job], SITE.node(node).address) for _ in range(times))
            )
        else:
            await self.slept.wait()
        if node in self.executing:
            self.states[job] = self.outcome
            del self.executing[node][job]
            self.claim()

    def lose(self, node: str) -> None:
        for job, task in self.executing.pop(node).items():
            self.states[job] = "failed"
            if self.defect != "no fence":
                task.cancel()
        if self.defect == "cancels the queue":
            self.states |= {
                job: "cancelled" for job, state in self.states.items() if state == "queued"
            }

    async def answer(self, request: httpx.Request) -> httpx.Response:
        path, body = request.url.path, json.loads(request.content or "{}")
        if job := request.url.params.get("job_id"):
            return httpx.Response(200, json={"status": self.states[job]})
        if self.refusals:
            self.refusals -= 1
            return httpx.Response(503, json={"detail": "no primary"})
        if path == "/api/v2/workflows":
            job = self.accept(body["idempotency_key"], body["input_value"])
            return httpx.Response(
                200, json={"job_id": "new" if self.defect == "ignores keys" else job}
            )
        if path == "/api/v1/webhook/w":
            if self.defect != "drops webhooks":
                await execute(f"{self.callbacks.url}/start", **body)
            return httpx.Response(503 if self.defect == "false 503" else 202)
        if path == "/api/v1/run/c":
            event = "token" if self.defect == "cuts streams" else "end"
            return httpx.Response(
                200, json={"event": event, "data": json.loads(await execute(body["input_value"]))}
            )
        return httpx.Response(200, json=[{"sender": "User"}] if "messages" in path else {"id": "f"})

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        failed = [job for job, state in self.states.items() if state == "failed"]
        lost = [{"job": job, "flow": "c"} for job in failed if self.defect != "lists nothing"]
        return Completed(0, json.dumps({"lost": lost}), "")

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        options: dict[str, Any] = json.loads(ast.literal_eval(ast.parse(stdin).body[1].value)[1])
        for body in options.get("bodies", ()):
            job = self.accept(body["idempotency_key"], body["input_value"])
            yield json.dumps({"token": job, "job": job})
        for job in options.get("jobs", ()):
            yield json.dumps({"job": job, "attached": 1.0})
            while self.states[job] not in DEFINITE or self.defect == "readers hang":
                await asyncio.sleep(0.005)
            yield json.dumps({"job": job, "ended": 2.0})

    async def power_off(self, node: Node) -> float:
        raise NotImplementedError

    async def power_on(self, node: Node) -> None:
        raise NotImplementedError
