"""Measure what each speed-up in langflow_ha.inside saves, in CPU time. See docs/patches.md.

This file runs alone, with the interpreter of a LangFlow release and LANGFLOW_DATABASE_URL set to a scratch database.
"""

from __future__ import annotations

import argparse
import asyncio
import gc
import json
import logging
import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import replace
from importlib import import_module
from pathlib import Path
from statistics import median, quantiles
from types import ModuleType
from typing import IO, Any

import httpx

sys.path.append(str(Path(__file__).resolve().parents[3]))

from langflow_ha.inside.core import hook
from langflow_ha.inside.core.patch import Patch

Work = Callable[[], Awaitable[httpx.Response]]
AT_START = ("deferred_litellm", "package_records", "rare_collections")
WHILE_SERVING = {
    "cached_labels": ("scrape",),
    "skipped_routers": ("request",),
}
PAIRS = {"request": 400, "scrape": 100}
LOGIN = {"username": "bench", "password": "only-for-the-benchmark"}


class Switch:
    """Records which attributes a patch replaces, to turn it off and on in a running process."""

    def __init__(self, patch: Patch) -> None:
        self._patch = patch
        self._changes: list[tuple[Any, str, Any, Any]] = []

    def apply(self, module: ModuleType) -> None:
        owners = [module, *(value for value in vars(module).values() if isinstance(value, type))]
        before = [(owner, name, old) for owner in owners for name, old in vars(owner).items()]
        hook.change(module, [self._patch])
        self._changes = [(o, n, old, vars(o)[n]) for o, n, old in before if vars(o)[n] is not old]

    def follow_imports(self) -> None:
        """Include the copies that `from module import name` has made."""
        if not self._changes:
            raise RuntimeError(f"{self._patch.name} has replaced nothing")
        modules = [module for module in list(sys.modules.values()) if type(module) is ModuleType]
        for _, name, old, new in list(self._changes):
            self._changes += [(m, name, old, new) for m in modules if vars(m).get(name) is new]

    def turn(self, on: bool) -> None:
        for owner, name, old, new in self._changes:
            setattr(owner, name, new if on else old)


def row(name: str, work: str, without: list[float], patched: list[float]) -> str:
    """Give the medians, and the quartiles of the pairs' savings."""
    saved = [1 - on / off for off, on in zip(without, patched, strict=True)]
    low, middle, high = quantiles(saved, method="inclusive")
    times = f"{median(without) * 1000:.1f} -> {median(patched) * 1000:.1f} ms"
    return f"{name}, {work}: {times}, saves {middle:.1%} ({low:.1%} to {high:.1%})"


async def cost(work: Work) -> float:
    """Return the CPU seconds of all threads for one request."""
    began = time.process_time()
    (await work()).raise_for_status()
    return time.process_time() - began


async def workloads(client: httpx.AsyncClient, scraper: httpx.AsyncClient) -> dict[str, Work]:
    """Log in, and return the requests to measure."""
    login = (await client.post("/api/v1/login", data=LOGIN)).raise_for_status().json()
    client.headers["authorization"] = f"Bearer {login['access_token']}"
    metrics = f"http://127.0.0.1:{os.environ['LANGFLOW_PROMETHEUS_PORT']}/metrics"
    return {
        "request": lambda: client.get("/api/v1/users/whoami"),
        "scrape": lambda: scraper.get(metrics, headers={"accept": "application/openmetrics-text"}),
    }


async def compare(app: Any, switches: dict[str, Switch]) -> list[str]:
    """Alternate single requests with and without each patch, while the other patches are on."""
    logging.getLogger("httpx").disabled = True
    client = httpx.AsyncClient(transport=httpx.ASGITransport(app), base_url="http://127.0.0.1")
    works = await workloads(client, httpx.AsyncClient(timeout=60))
    for work in [*works.values()] * 3:
        await cost(work)

    async def collecting() -> httpx.Response:
        gc.collect()
        return await works["request"]()

    unfrozen = [await cost(collecting) for _ in range(3)]
    gc.freeze()
    frozen = [await cost(collecting) for _ in range(3)]
    rows = [row("frozen_heap", "request during a full collection", unfrozen, frozen)]
    for name, switch in switches.items():
        switch.follow_imports()
        for kind in WHILE_SERVING[name]:
            costs: dict[bool, list[float]] = {False: [], True: []}
            for on in (True, False, False, True) * (PAIRS[kind] // 2):
                switch.turn(on)
                costs[on].append(await cost(works[kind]))
            rows.append(row(name, kind, costs[False], costs[True]))
    return rows


def serve(variant: str, pipe: int) -> None:
    """Run `langflow run` without the patch `variant`. Its worker reports the start's CPU time, or the comparisons."""
    # Counts each process until it forks the next. What the launcher spends on polling depends on the machine's load.
    spent = {"inherited": 0.0, "at fork": 0.0}
    os.register_at_fork(
        before=lambda: spent.update({"at fork": spent["inherited"] + time.process_time()}),
        after_in_child=lambda: spent.update(inherited=spent["at fork"]),
    )
    chosen = [
        p for p in hook.fitting_patches() if p.kind == "speed" or p.name == "no_version_check"
    ]
    chosen = [p for p in chosen if p.name not in (variant, "frozen_heap")]
    switches = {p.name: Switch(p) for p in chosen if p.name in WHILE_SERVING}
    hook.install(
        [
            replace(p, wraps={}, apply=switches[p.name].apply) if p.name in switches else p
            for p in chosen
        ]
    )
    server = import_module("uvicorn.server").Server
    startup = server.startup

    async def measure(self: Any, sockets: Any) -> None:
        app = self.config.app
        result: object = None
        try:
            await startup(self, sockets)
            if self.started and variant == "serving":
                result = await compare(app, switches)
            elif self.started:
                result = spent["inherited"] + time.process_time()
        except Exception:
            sys.excepthook(*sys.exc_info())
        os.write(pipe, f"{json.dumps(result)}\n".encode())
        await asyncio.Event().wait()

    server.startup = measure
    sys.argv = ["langflow", "run"]
    import_module("langflow.langflow_launcher").main()


def free_port() -> str:
    """Return an unused TCP port."""
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return str(probe.getsockname()[1])


@contextmanager
def started(variant: str) -> Iterator[IO[str]]:
    """Start a LangFlow and yield the pipe with its report."""
    reading, writing = os.pipe()
    with tempfile.TemporaryDirectory() as home, os.fdopen(reading) as report:
        environment = {
            "HOME": home,
            "DO_NOT_TRACK": "true",
            "LITELLM_LOCAL_MODEL_COST_MAP": "True",
            "LITELLM_LOCAL_ANTHROPIC_BETA_HEADERS": "True",
            "OPIK_SENTRY_ENABLE": "false",
        }
        settings = {
            "DATABASE_URL": os.environ["LANGFLOW_DATABASE_URL"],
            "HOST": "127.0.0.1",
            "PORT": free_port(),
            "PROMETHEUS_PORT": free_port(),
            "SUPERUSER": LOGIN["username"],
            "SUPERUSER_PASSWORD": LOGIN["password"],
            "WORKER_TIMEOUT": "3600",
        }
        for name in ("PROMETHEUS_ENABLED", "SKIP_MCP_AUTO_INIT", "DISABLE_TRACK_APIKEY_USAGE"):
            settings[name] = "true"
        for name in ("AUTO_LOGIN", "MODELS_DEV_REFRESH", "OTEL_DB_SPANS", "AGENTIC_EXPERIENCE"):
            settings[name] = "false"
        process = subprocess.Popen(
            [sys.executable, "-I", Path(__file__).resolve(), "--serve", variant, str(writing)],
            env=environment | {f"LANGFLOW_{name}": value for name, value in settings.items()},
            cwd=home,
            stdout=sys.stderr,
            pass_fds=[writing],
            process_group=0,
        )
        os.close(writing)
        try:
            yield report
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def reports(*variants: str) -> dict[str, Any]:
    """Run the variants at the same time, so that the machine's load affects them alike."""
    with ExitStack() as stack:
        pipes = {variant: stack.enter_context(started(variant)) for variant in variants}
        found = {variant: json.loads(pipe.readline() or "null") for variant, pipe in pipes.items()}
    if None in found.values():
        sys.exit("LangFlow failed: see its output above")
    return found


def main() -> None:
    """Print one line for each patch and workload."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=["serving", "start"], help="start needs a used database")
    parser.add_argument("--rounds", type=int, choices=range(2, 10), default=2, help="of starts")
    parser.add_argument("--serve", nargs=2, help=argparse.SUPPRESS)
    options = parser.parse_args()
    if "LANGFLOW_DATABASE_URL" not in os.environ:
        parser.error("LANGFLOW_DATABASE_URL is not set: give the URL of a scratch database")
    if options.serve:
        serve(options.serve[0], int(options.serve[1]))
        return
    if options.only != "start":
        print(*reports("serving")["serving"], sep="\n", flush=True)
    if options.only != "serving":
        rounds = [reports("all", *AT_START) for _ in range(options.rounds)]
        for name in AT_START:
            print(row(name, "start", [r[name] for r in rounds], [r["all"] for r in rounds]))


if __name__ == "__main__":
    main()
