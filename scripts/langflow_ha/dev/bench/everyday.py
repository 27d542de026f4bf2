"""Everyday work on two whole rigs, the kit's and stock LangFlow's: starter flows, large webhooks and long lists."""

from __future__ import annotations

import json
import os
import time
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from statistics import median

from langflow_ha.dev.bench.on_rig import MIB, timed
from langflow_ha.dev.bench.sharing import COPY
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.rig.flows import EMBEDDINGS
from langflow_ha.dev.rig.kit import STOCK
from langflow_ha.dev.rig.site import Rig, running

STARTERS = ("Basic Prompting", "Memory Chatbot", "Simple Agent", "Document Q&A")
RUNS, ROUNDS, SETTLE_S = 8, 3, 0.7
BASE = "handbook"


class Side:
    """One node with an ordinary user, who has a model and a knowledge base."""

    def __init__(self, rig: Rig) -> None:
        self.rig, self.node = rig, rig.add_node(langflow_workers=1).ready()
        self.user = user = rig.add_user()
        rig.add_model(user)
        model = {
            "embedding_provider": EMBEDDINGS[0]["provider"],
            "embedding_model": EMBEDDINGS[0]["name"],
        }
        bases = "/api/v1/knowledge_bases"
        user.call("POST", bases, json={"name": BASE, "model_selection": EMBEDDINGS[0], **model})
        document = {"files": ("handbook.txt", b"The spare key hangs behind the blue door.")}
        rig.outcomes(user.call("POST", f"{bases}/{BASE}/ingest", files=document)["id"])
        self.flows = {
            name: user.starter(name, knowledge_base=BASE, memory_base="memory") for name in STARTERS
        }
        memory = {"name": "memory", "flow_id": self.flows["Memory Chatbot"], **model}
        user.call("POST", "/api/v1/memories", json=memory)

    def cpu_seconds(self) -> float:
        """Count LangFlow, the kit's daemon, PostgreSQL and Valkey, with all their descendants, also those that have ended."""
        programs = (
            self.node.langflow,
            self.node.daemon,
            self.rig.database.process,
            self.rig.valkey.process,
        )
        pending, ticks = [str(program.popen.pid) for program in programs if program], 0
        while pending:
            with suppress(OSError):
                process = Path("/proc", pending.pop())
                ticks += sum(
                    map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:15])
                )
                for children in process.glob("task/*/children"):
                    pending += children.read_text().split()
        return ticks / os.sysconf("SC_CLK_TCK")

    def cost(self, work: Callable[[Side], object], times: int) -> float:
        """Traces and records are written after the answer."""
        before = self.cpu_seconds()
        for _ in range(times):
            work(self)
        time.sleep(SETTLE_S)
        return (self.cpu_seconds() - before) / times

    def by_api(self, starter: str) -> None:
        request = {"input_value": "Where is the key?", "session_id": uuid.uuid4().hex}
        self.user.call("POST", f"/api/v1/run/{self.flows[starter]}", json=request)

    def in_playground(self, starter: str) -> None:
        request = {"inputs": {"input_value": "Where is the key?", "session": uuid.uuid4().hex}}
        job = self.user.call("POST", f"/api/v1/build/{self.flows[starter]}/flow", json=request)[
            "job_id"
        ]
        events = self.user.send("GET", f"/api/v1/build/{job}/events").raise_for_status().text
        if '"event": "error"' in events or "You said" not in events:
            raise RuntimeError(f"{starter} gave no answer: {events[-500:]}")

    def webhook(self, size: int) -> tuple[str, float, float]:
        """Send JSON records, and return the run's status, its seconds, and the longest wait of a light request."""
        record = {
            "id": 1234567,
            "name": "A customer",
            "amount": 12.5,
            "tags": ["a", "b"],
            "city": "Zurich",
        }
        body = json.dumps({"records": [record] * (size // (len(json.dumps(record)) + 2) - 1)})
        canvas = self.rig.canvas()
        canvas.add("ChatOutput", input_value=canvas.add("Webhook"))
        flow, waits = self.user.save(canvas), [0.0]

        def run() -> list[str]:
            self.user.webhook(flow, content=body).raise_for_status()
            return self.rig.outcomes(flow, 600)

        with ThreadPoolExecutor() as pool:
            running_ = pool.submit(timed, run)
            while not running_.done():
                waits.append(timed(lambda: self.user.call("GET", "/api/v1/users/whoami"))[0])
                time.sleep(0.1)
        seconds, (status,) = running_.result()
        return status, seconds, max(waits)

    def page(self, count: int) -> dict[str, float]:
        """Time the lists of a user who has `count` flows of the size of a starter."""
        user = self.rig.add_user()
        self.rig.database.sql(COPY, count, flow := user.starter("Simple Agent"))
        project = user.call("GET", f"/api/v1/flows/{flow}")["folder_id"]
        paths = {
            "a project's page": f"/api/v1/projects/{project}?page=1&size=12",
            "the editor's list": "/api/v1/flows/?get_all=true&header_flows=true&remove_example_flows=true",
        }
        return {
            name: median(timed(partial(user.call, "GET", path))[0] for _ in range(ROUNDS))
            for name, path in paths.items()
        }


@contextmanager
def sides() -> Iterator[tuple[Side, Side]]:
    """Yield the kit's and stock LangFlow's."""
    with running(pgvector=True) as kit, running(commit=STOCK, pgvector=True) as stock:
        yield Side(kit), Side(stock)


def starters(kit: Side, stock: Side) -> list[Target]:
    """The sides take turns, so that the machine's load affects both alike."""
    found = []
    for starter in STARTERS:
        for way, run in (("by API", Side.by_api), ("in the playground", Side.in_playground)):
            work = partial(run, starter=starter)
            for side in (kit, stock):
                side.cost(work, 2)
            pairs = [(kit.cost(work, RUNS), stock.cost(work, RUNS)) for _ in range(ROUNDS)]
            ours, theirs = map(median, zip(*pairs, strict=True))
            target = f"a run of {starter} {way} takes at most half the CPU time"
            measured = f"{ours * 1000:.0f} ms; ratio {ours / theirs:.2f}"
            found.append(
                Target(
                    target, measured, ours <= theirs / 2, f"stock LangFlow: {theirs * 1000:.0f} ms"
                )
            )
    return found


def webhooks(kit: Side, stock: Side) -> list[Target]:
    """Each webhook has a flow of its own, so that none is isolated because of an earlier one."""
    times = []
    for side in (kit, stock):
        side.webhook(1000)
        times.append(
            [
                median(each)
                for each in zip(*(side.webhook(10**6)[1:] for _ in range(ROUNDS)), strict=True)
            ]
        )
    (ours, wait), (theirs, their_wait) = times
    status, seconds, longest = kit.webhook(50 * MIB)
    return [
        Target(
            "a webhook of 1 MB of JSON records takes at most a tenth of the time",
            f"{ours:.2f} s; ratio {ours / theirs:.2f}; others wait {wait:.2f} s",
            ours <= theirs / 10,
            f"stock LangFlow: {theirs:.2f} s; others wait {their_wait:.2f} s",
        ),
        Target(
            "a webhook of 50 MiB of JSON records finishes",
            f"{status} after {seconds:.0f} s; others wait {longest:.1f} s",
            status == "completed",
        ),
    ]


def lists(kit: Side, stock: Side) -> list[Target]:
    """The editor's list has a header for each flow, so it cannot be as short as for fewer."""
    few, many, theirs = kit.page(100), kit.page(1000), stock.page(1000)
    page, headers = few
    return [
        Target(
            f"{page} takes at most twice as long with 1,000 flows as with 100",
            f"{many[page]:.2f} and {few[page]:.2f} s",
            many[page] <= 2 * few[page],
            f"stock LangFlow: {theirs[page]:.2f} s",
        ),
        Target(
            f"{headers} of 1,000 flows takes at most half the time",
            f"{many[headers]:.2f} s; ratio {many[headers] / theirs[headers]:.2f}",
            many[headers] <= theirs[headers] / 2,
            f"stock LangFlow: {theirs[headers]:.2f} s",
        ),
    ]
