"""The rows of the document reader. Runs alternate between the kit and a baseline, and are compared by CPU time."""

from __future__ import annotations

import json
import os
import subprocess
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from typing import Any

import httpx

from langflow_ha import ROOT
from langflow_ha.controller.bundle.langflow import VERSION
from langflow_ha.dev.bench.on_rig import MIB, Bench, cpu_seconds, timed
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.rig import documents, release
from langflow_ha.dev.rig.flows import MODEL
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.dev.rig.node import Node

PAGES, ROWS, PEOPLE, MODEL_SECONDS = 250, 50_000, 24, 8
BEFORE = "95301390"
"""Stock LangFlow reads no workbook without Docling."""
_PARSE = """
import json, resource, sys
sys.path.insert(0, sys.argv[1])
from langflow_ha.inside.documents import child, model
answer = child.parse(sys.stdin.buffer.read(), model.Request(sys.argv[2]))
used = resource.getrusage(resource.RUSAGE_CHILDREN)
print(json.dumps([used.ru_utime + used.ru_stime, used.ru_maxrss * 1024, json.loads(answer).get("error")]))
"""


def _flow(bench: Bench, name: str, content: bytes, *, table: bool = False) -> str:
    """A PDF goes to the model as its instructions, and a workbook to the chat."""
    path = bench.user.call("POST", "/api/v2/files", files={"file": (name, content)})["path"]
    canvas = bench.rig.canvas()
    last = documents.read_file(canvas, [path], table=table)
    if name.endswith(".pdf"):
        question = canvas.add("ChatInput")
        values = {"input_value": question, "system_message": last, "model": MODEL}
        last = canvas.add("LanguageModelComponent", **values)
    canvas.add("ChatOutput", input_value=last)
    return bench.user.save(canvas)


def _run(bench: Bench, flow: str, node: Node) -> httpx.Response:
    request = {"input_value": "What is it about?", "session_id": uuid.uuid4().hex}
    return bench.user.send("POST", f"/api/v1/run/{flow}", node, json=request, timeout=900)


def _cost(bench: Bench, flow: str, node: Node) -> float:
    """It includes the parser's process, and the records that are written after the answer."""
    before = cpu_seconds(node)
    if not (answer := _run(bench, flow, node)).is_success:
        raise RuntimeError(f"a run on {node.name} got {answer.status_code}: {answer.text[:500]}")
    time.sleep(0.5)
    return cpu_seconds(node) - before


def _ratio(name: str, ours: float, theirs: float, bound: float, baseline: str) -> Target:
    target = f"{name} takes at most {bound:g} of the CPU time"
    measured = f"{ours:.2f} s; ratio {ours / theirs:.3f}"
    return Target(target, measured, ours / theirs <= bound, f"{baseline}: {theirs:.2f} s")


def _not_isolated(bench: Bench, name: str, flows: list[str]) -> Target:
    query = "SELECT flow_id::text FROM langflow_ha_flow WHERE isolated_by IS NOT NULL"
    count = len({flow for (flow,) in bench.rig.database.sql(query)}.intersection(flows))
    return Target(f"no flow with {name} is isolated", f"{count} of {len(flows)}", not count)


def _slowest_beside(bench: Bench, node: Node, work: Callable[[], object]) -> float:
    """Return the longest wait of a light request while `work` goes on."""
    with ThreadPoolExecutor(1) as pool:
        working, waits = pool.submit(work), list[float]()
        while not (waits and working.done()):
            waits.append(timed(lambda: bench.user.call("GET", "/api/v1/version", via=node))[0])
            time.sleep(0.05)
        working.result()
    return max(waits)


def long_pdf(bench: Bench) -> list[Target]:
    """Each pair of first runs has a new document."""
    flows, first, later, theirs = [], [], [], []
    with bench.beside(Kit.stock(bench.rig.directory / "stock"), 1) as stock:
        # The first run imports the components.
        warm = _flow(bench, "warm.pdf", documents.pdf("Hello"))
        for node in (bench.node, stock):
            _cost(bench, warm, node)
        for seed in range(2):
            flows.append(flow := _flow(bench, f"{seed}.pdf", documents.long_pdf(PAGES, seed)))
            first.append(_cost(bench, flow, bench.node))
            theirs.append(_cost(bench, flow, stock))
            later += [_cost(bench, flow, bench.node) for _ in range(2)]
        file = {"files": ("new.pdf", documents.long_pdf(PAGES, 2))}
        route = "/api/v1/knowledge_bases/preview-chunks"
        waits = [
            _slowest_beside(bench, n, lambda n=n: bench.user.call("POST", route, via=n, files=file))  # type: ignore[misc]
            for n in (bench.node, stock)
        ]
    flows.append(flow := _flow(bench, "all.pdf", documents.long_pdf(PAGES, 3)))
    answered = _crowd(bench, flow)
    name, baseline = f"a PDF of {PAGES} pages", "stock LangFlow"
    return [
        _ratio(f"the first run on {name}", median(first), median(theirs), 0.5, baseline),
        _ratio(f"a later run on {name}", median(later), median(theirs), 0.1, baseline),
        Target(
            "beside its preview, a light request waits at most a fifth as long",
            f"{waits[0]:.2f} s",
            waits[0] <= waits[1] / 5,
            f"{baseline}: {waits[1]:.2f} s",
        ),
        Target(
            f"{PEOPLE} people who ask about a new one at once are answered",
            f"{answered} of {PEOPLE}",
            answered == PEOPLE,
        ),
        _not_isolated(bench, name, flows),
    ]


def _crowd(bench: Bench, flow: str) -> int:
    reply = bench.model.answer

    def slowly(path: str, request: Any) -> tuple[str, str]:
        time.sleep(MODEL_SECONDS if request else 0)
        return reply(path, request)

    bench.model.answer = slowly
    try:
        with ThreadPoolExecutor(PEOPLE) as pool:
            return sum(pool.map(lambda _: _run(bench, flow, bench.node).is_success, range(PEOPLE)))
    finally:
        bench.model.answer = reply


def workbook(bench: Bench) -> list[Target]:
    """The earlier kit has flows of its own, because it isolates them for all nodes."""
    found, flows = [], []
    with bench.beside(Kit.released(bench.rig.directory / "before", BEFORE), 1) as before:
        warm = _flow(bench, "warm.xlsx", documents.orders(2), table=True)
        for node in (bench.node, before):
            _cost(bench, warm, node)
        for table, form in ((False, "text"), (True, "a table")):
            content = documents.orders(ROWS, table)
            ours, theirs = (_flow(bench, f"{n}{table}.xlsx", content, table=table) for n in "ab")
            first, later = (_cost(bench, ours, bench.node) for _ in range(2))
            old, name = _cost(bench, theirs, before), f"{ROWS:,} rows as {form}"
            found.append(_ratio(f"the first run on {name}", first, old, 0.2, BEFORE))
            found.append(_ratio(f"a later run on {name}", later, old, 0.2, BEFORE))
            flows.append(ours)
    return [*found, _not_isolated(bench, f"{ROWS:,} rows", flows)]


def _parse(python: Path, content: bytes, kind: str) -> tuple[float, int, str | None]:
    argv = [str(python), "-I", "-c", _PARSE, str(ROOT / "scripts"), kind]
    seconds, memory, error = json.loads(
        subprocess.check_output(argv, input=content, env={"PATH": os.defpath})
    )
    return seconds, memory, error


def growth() -> list[Target]:
    """Measure the parser's process alone, with the interpreter of a LangFlow release."""
    found, python = [], release.install(VERSION) / "bin/python"
    paragraph = "The valve is delivered with a warranty of two years. " * 5
    samples: dict[str, tuple[str, Callable[[int], bytes]]] = {
        f"{PAGES} pages": ("pdf", lambda times: documents.long_pdf(PAGES * times)),
        f"{ROWS:,} rows": ("xlsx", lambda times: documents.orders(ROWS * times)),
        "2,500 paragraphs": ("docx", lambda times: documents.word(*[paragraph] * 2500 * times)),
    }
    for name, (kind, make) in samples.items():
        (cpu, memory, _), (more_cpu, more_memory, error) = (
            _parse(python, make(times), kind) for times in (1, 10)
        )
        measured = error or f"{more_cpu:.1f} s, {more_memory // MIB} MiB"
        linear = not error and more_cpu <= 12 * cpu and more_memory <= 12 * memory
        target = f"ten times {name} take at most 12 times the CPU time and memory"
        found.append(Target(target, measured, linear, f"{cpu:.1f} s, {memory // MIB} MiB"))
    for name, content, kind in (
        ("a Word file that unpacks to 1 GB", documents.word("Hello", padding=1000), "docx"),
        ("a PDF of 5,001 pages", documents.pdf(*["Hello"] * 5001), "pdf"),
    ):
        cpu, _, error = _parse(python, content, kind)
        target = f"{name} is refused within 1 s of CPU time"
        found.append(Target(target, f"{cpu:.2f} s", "limit" in (error or "") and cpu <= 1))
    return found
