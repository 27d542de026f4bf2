"""The drill engine end to end, against a local HTTP server and fake nodes. Each run takes seconds."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import json
import re
import time
from collections.abc import AsyncIterator, Callable
from dataclasses import replace
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl

import pytest
from langflow_ha.controller.models.client import Flow
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.drills import during
from langflow_ha.drills import engine as engine_module
from langflow_ha.drills.api import http
from langflow_ha.drills.api.http import Api, client
from langflow_ha.drills.catalogue import CATALOGUE
from langflow_ha.drills.clients import heavy, verify
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.engine import HEALING, INTEGRITY, INVOCATION, STARTING, Engine
from langflow_ha.drills.faults import PREPARATIONS
from langflow_ha.drills.measure import STALE_S
from langflow_ha.drills.model import Budget, BudgetKind, Drill, Outcome, Record
from langflow_ha.drills.orders import drawn
from langflow_ha.drills.runs import pace
from langflow_ha.drills.series import TimedRecord
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import ClusterView, NodeStatus

from tests.support import run_cluster

GROUPS = frozenset({"cluster", "balancer", "langflow", "postgresql"})
NAMES = ("n1", "n2", "n3")


class FakeLangflow:
    """Enough of LangFlow's API for the load; `down` makes it drop every connection."""

    def __init__(self) -> None:
        self.flows: dict[str, str] = {}
        self.files: dict[str, bytes] = {}
        self.revisions: dict[str, str] = {}
        self.executions: dict[str, int] = {}
        self.jobs: dict[str, str] = {}
        self.down = False
        self.loses_writes = False
        self.stale = False
        self.first_job_state = "completed"
        self.job_s = 0.0
        self.job_ends: dict[str, float] = {}
        self.runs_each = 1
        self.serves_one_run_in = 1
        self.runs = itertools.count()
        self.last_page = 0.0
        self.hooks: list[str] = []
        self.hooks_each = 1
        self.numbers = itertools.count(1)
        self.port = 0

    async def serve(self) -> asyncio.Server:
        server = await asyncio.start_server(self._connection, "127.0.0.1", 0)
        self.port = server.sockets[0].getsockname()[1]
        return server

    async def _connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while not self.down:
                head = (await reader.readuntil(b"\r\n\r\n")).decode()
                if self.down:
                    break
                found = re.search(r"content-length: (\d+)", head, re.I)
                body = await reader.readexactly(int(found.group(1))) if found else b""
                method, path, _ = head.split(" ", 2)
                status, answer = self._answer(method, path, body)
                text = answer if isinstance(answer, bytes) else json.dumps(answer).encode()
                writer.write(
                    f"HTTP/1.1 {status} X\r\nContent-Length: {len(text)}\r\n\r\n".encode() + text
                )
                if "connection: close" in head.lower():
                    break
        except (asyncio.IncompleteReadError, asyncio.CancelledError, ConnectionError):
            pass
        finally:
            writer.close()

    def _sheds(self) -> bool:
        return bool(next(self.runs) % self.serves_one_run_in)

    def _answer(self, method: str, target: str, body: bytes) -> tuple[int, Any]:
        number = str(next(self.numbers))
        path, _, query = target.partition("?")
        params = dict(parse_qsl(query))
        match method, path:
            case "GET", "/health":
                self.last_page = time.time()
            case "POST", _ if params.get("stream") == "false" and self._sheds():
                return 503, {}
            case "POST", "/api/v1/login":
                return 200, {"access_token": "t"}
            case "POST", "/api/v1/api_key/":
                return 200, {"api_key": "sk", "id": number}
            case "POST", "/api/v1/flows/":
                if not self.loses_writes:
                    self.flows[number] = json.loads(body)["name"]
                return 201, {"id": number}
            case "GET", "/api/v1/flows/":
                return 200, [{"id": i, "name": n} for i, n in self.flows.items()]
            case "DELETE", "/api/v1/flows/":
                for id_ in json.loads(body):
                    del self.flows[id_]
            case "POST", "/api/v2/files/":
                self.files[number] = body.split(b"\r\n\r\n")[1].split(b"\r\n")[0]
                return 201, {"id": number}
            case "GET", _ if path.startswith("/api/v2/files/"):
                content = self.files.get(path.rsplit("/", 1)[1])
                return (200, content) if content is not None else (404, {})
            case "PATCH", _ if path.startswith("/api/v1/flows/"):
                if not self.stale and "description" in json.loads(body):
                    self.revisions[path.rsplit("/", 1)[1]] = json.loads(body)["description"]
            case "GET", _ if path.startswith("/api/v1/flows/"):
                return 200, {"description": self.revisions.get(path.rsplit("/", 1)[1], "")}
            case "POST", "/api/v2/workflows" if json.loads(body)["mode"] == "stream":
                text = json.loads(body)["input_value"]
                said = {"type": "TEXT_MESSAGE_CONTENT", "messageId": "m", "delta": text}
                return (
                    200,
                    f'data: {json.dumps(said)}\n\ndata: {{"type": "RUN_FINISHED"}}\n\n'.encode(),
                )
            case "POST", "/api/v1/run/model":
                message = {"text": f"You said: {json.loads(body)['input_value']}"}
                result = {"outputs": [{"outputs": [{"results": {"message": message}}]}]}
                return 200, json.dumps(
                    {"event": "end", "data": {"result": result}}
                ).encode() + b"\n"
            case "POST", "/api/v2/workflows":
                token = json.loads(body)["idempotency_key"]
                self.executions[token] = self.runs_each
                self.jobs[number] = "completed" if self.jobs else self.first_job_state
                self.job_ends[number] = time.time() + self.job_s
                return 200, {"job_id": number, "status": "queued"}
            case "GET", "/api/v2/workflows" if time.time() < self.job_ends[params["job_id"]]:
                return 200, {"status": "queued"}
            case "GET", "/api/v2/workflows":
                return 200, {"status": self.jobs[params["job_id"]]}
            case "POST", _ if path.startswith("/api/v1/webhook/"):
                self.hooks += [json.loads(body)["token"]] * self.hooks_each
                return 202, {"status": "in progress"}
            case "GET", "/api/v1/monitor/messages" if "flow_id" in params:
                return 200, [{"text": f'{{"token": "{token}"}}'} for token in self.hooks]
            case "GET", "/api/v1/monitor/messages":
                times = self.executions.get(params["session_id"], 0)
                return 200, [{"sender": "User"}, {"sender": "Machine"}] * times
            case "POST", _ if path.startswith("/api/v1/run/") and params["stream"] == "true":
                text = json.loads(body)["input_value"]
                events = [{"event": "add_message", "data": text}, {"event": "end", "data": {}}]
                return 200, "".join(json.dumps(e) + "\n\n" for e in events).encode()
            case "POST", _ if path.startswith("/api/v1/run/"):
                return 200, {"outputs": json.loads(body)["input_value"]}
        return 200, {}


class FakeRemote:
    """Three nodes; n1 owns the VIP until it loses power, then n2 takes over."""

    def __init__(self, langflow: FakeLangflow) -> None:
        self.langflow = langflow
        self.owner = "n1"
        self.off: set[str] = set()
        self.scripts: list[tuple[str, str]] = []
        self.outage_s = 0.4
        self.integrity = 0
        self.fail_injection = False
        self.steals_back = False
        self.harmless = False
        self.restarts = False
        self.unprepared = ""
        self.promotes = False
        self.starting_for = 0
        """Number of polls until LangFlow has started on a target."""
        self.log: list[str] = []
        self.last: dict[str, float] = {}
        """Time of the last sample from each node's watcher."""
        self.returned = 0.0

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        if node.name in self.off:
            raise RemoteError(f"{node.name}: no answer")
        if script == STARTING:
            self.starting_for = max(0, self.starting_for - 1)
            return Completed(0, "langflow.service" if self.starting_for else "", "")
        self.scripts.append((node.name, script))
        if script == INVOCATION:
            begun = any("systemd-run" in script for _, script in self.scripts)
            return Completed(0, f"start {node.name == 'n1' and self.restarts and begun}", "")
        if script == INTEGRITY:
            return Completed(self.integrity, "", "files missing")
        if script in PREPARATIONS.values():
            return Completed(int(bool(self.unprepared)), "", self.unprepared)
        if "patronictl" in script:
            self.log.append("pause" if "systemd-run" in script else "resume")
            return Completed(0, f"{time.time()}\n", "")
        if "systemd-run" in script:
            if self.fail_injection:
                return Completed(1, "", "no systemd here")
            if not self.harmless:
                await self._outage()
            return Completed(0, f"{time.time()}\n", "")
        return Completed(0, "", "")

    async def _outage(self) -> None:
        self.langflow.down = True

        async def end() -> None:
            await asyncio.sleep(self.outage_s)
            self.langflow.down = False

        self.task = asyncio.create_task(end())

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        if node.name in self.off:
            return
        while node.name not in self.off:
            now = self.last[node.name] = time.time()
            yield json.dumps({"at": now, "kind": "vip", "value": self.owner == node.name})
            promoted = node.name == "n2" and self.promotes and bool(self.off)
            yield json.dumps({"at": now, "kind": "pg", "value": node.name == "n3" or promoted})
            yield "Welcome to this host\n"
            await asyncio.sleep(0.05)

    async def power_off(self, node: Node) -> float:
        self.log.append(f"off {node.name}")
        self.off.add(node.name)
        await self._outage()
        self.owner = "n2"
        # Wait until the other nodes' samples make the powered-off node's last sample stale.
        while self.last["n2"] - self.last[node.name] <= 2 * STALE_S:
            await asyncio.sleep(0.05)
        return time.time()

    async def power_on(self, node: Node) -> None:
        self.log.append(f"on {node.name}")
        self.off.discard(node.name)
        self.returned = time.time()
        if self.steals_back:
            self.owner = node.name

    def is_unsampled(self, name: str) -> bool:
        """Return whether a node is off, or its watcher has sent no sample since power was restored."""
        return name in self.off or self.last.get(name, 0.0) < self.returned


class World:
    def __init__(self, tmp_path: Path) -> None:
        self.langflow = FakeLangflow()
        self.remote = FakeRemote(self.langflow)
        self.lines: list[str] = []
        self.sync = True
        self.views_during_start = 0
        self.saturated = False
        """Whether LangFlow misses its health checks for as long as the load runs."""
        self.tmp_path = tmp_path

    async def view(self) -> ClusterView:
        self.views_during_start += bool(self.remote.returned and self.remote.starting_for)
        nodes = tuple(
            NodeStatus(name, GROUPS, error="off")
            if self.remote.is_unsampled(name)
            else NodeStatus(
                name,
                GROUPS,
                holds_vip=self.remote.owner == name,
                standing="fit",
                langflow=not (self.saturated and time.time() - self.langflow.last_page < 1),
                postgresql="primary" if name == "n3" else "replica",
                synchronous=self.sync,
            )
            for name in NAMES
        )
        return ClusterView("test", ("127.0.0.1",), time.time(), nodes, decide(nodes, 0.0))

    async def drill(
        self,
        drill: Drill,
        runner: Callable[[Engine], Engine] = lambda engine: engine,
        **options: bool,
    ) -> Record:
        server = await self.langflow.serve()
        url = f"http://127.0.0.1:{self.langflow.port}"
        nodes = tuple(Node(n, n, n, GROUPS, ("ssh", n), sudo=False) for n in NAMES)
        site = Site(
            "test", self.tmp_path, nodes, "127.0.0.1", "", url, None, "admin", {"password": "p"},
            production=False, mode="active_active", lab=self.tmp_path,
        )  # fmt: skip
        api = Api(client(url, None))
        await api.login("admin", "p")
        await api.prepare()
        api.model_flow = Flow("model", {})

        def load() -> Load:
            made = Load(url, None, api)
            made.classes = {
                c: (min(0.3, max(0.05, i / 5)), action) for c, (i, action) in made.classes.items()
            }
            return made

        engine = Engine(site, self.remote, self.view, load, self.lines.append, 1)
        try:
            return await runner(engine).run(drill, **options)
        finally:
            await api.close()
            server.close()


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> World:
    monkeypatch.setattr(engine_module, "WARM_UP_S", 0.4)
    monkeypatch.setattr(engine_module, "POLL_S", 0.1)
    # A busy machine needs long timeouts. They hide nothing: injected faults fail at once or never respond.
    monkeypatch.setattr(engine_module, "WARM_UP_MAX_S", 120.0)
    for name in ("CONNECT_S", "REQUEST_S", "PAGE_S"):
        monkeypatch.setattr(http, name, 60.0)
    return World(tmp_path)


def quick(id_: str, **changes: Any) -> Drill:
    (drill,) = (drill for drill in CATALOGUE if drill.id == id_)
    # These limits only end a test that hangs, so they are high enough for a busy machine.
    values = {"hold_s": 1.0, "hold_max_s": 60.0, "steady_s": 60.0, **changes}
    return replace(drill, **values)


def test_a_reduced_load_does_not_wait_for_its_schedule_to_prove_the_recovery(world):
    def sparse(engine):
        load = engine.make_load()
        load.share, engine.make_load = 0.0001, lambda: load
        return engine

    drill = quick("none", classes=("ui", "run"), budget=Budget(BudgetKind.FAILED, 0, ("ui",)))
    record = asyncio.run(world.drill(drill, sparse, integrity=False))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.classes["run"].total == 3


def test_a_power_drill_measures_the_outage_and_cleans_up(world: World) -> None:
    generous = Budget(BudgetKind.GAP, 30, ("ui",))
    record = asyncio.run(world.drill(quick("vip-power", budget=generous)))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.targets == ("n1",)
    assert record.measured is not None
    assert record.measured > 0.35
    assert record.acknowledged > 2
    assert record.classes["ui"].failed > 0
    assert isinstance(record, TimedRecord)
    assert sum(record.timeline.classes["ui"].failed) >= record.classes["ui"].failed
    # The drill's writes are cleaned up; the echo and webhook flows stay for the next drill.
    assert list(world.langflow.flows.values()) == ["drill-echo", "drill-webhook"]


def test_the_cluster_is_not_polled_while_langflow_starts(world: World) -> None:
    world.remote.starting_for = 4
    record = asyncio.run(world.drill(quick("vip-power")))
    assert record.steady_s is not None
    assert (world.remote.starting_for, world.views_during_start) == (0, 0)


def test_only_the_healing_member_is_polled_until_its_heal_ends(world, monkeypatch):
    whole_view, run = world.view, world.remote.run
    asked = []

    async def view():
        found = await whole_view()
        if not world.remote.returned or len(asked) >= 4:
            return found
        asked.append("all")
        nodes = tuple(replace(node, store_healing=node.name == "n2") for node in found.nodes)
        verdict = replace(found.verdict, can_fail_over=False, because=("healing",))
        return replace(found, nodes=nodes, verdict=verdict)

    async def answer(node, script, **options):
        if script != HEALING:
            return await run(node, script, **options)
        asked.append(node.name)
        return Completed(0, "healing" if len(asked) < 4 else "", "")

    monkeypatch.setattr(world, "view", view)
    monkeypatch.setattr(world.remote, "run", answer)
    record = asyncio.run(world.drill(quick("vip-power")))
    assert record.steady_s is not None
    assert asked == ["all", "n2", "n2", "n2"]


def test_safety_only_passes_on_a_machine_that_the_load_saturates(world: World) -> None:
    world.saturated = True
    world.langflow.serves_one_run_in = 2
    record = asyncio.run(world.drill(quick("haproxy-kill", safety_only=True)))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.classes["run"].failed >= 3


@pytest.mark.parametrize(
    ("safety_only", "outcome"), [(True, Outcome.PASSED), (False, Outcome.SKIPPED)]
)
def test_only_safety_only_waits_for_slow_background_runs(world, monkeypatch, safety_only, outcome):
    monkeypatch.setattr(heavy, "TIMEOUT_S", 0.5)
    monkeypatch.setattr(engine_module, "SLOW_MACHINE", 100)
    monkeypatch.setattr(engine_module, "WARM_UP_MAX_S", 2.0)
    world.langflow.job_s = 1.0
    drill = quick("haproxy-kill", classes=("ui", "background"), safety_only=safety_only)
    record = asyncio.run(world.drill(drill))
    assert record.outcome is outcome, record.reason


def test_safety_only_fails_if_a_class_is_never_served_again(world: World) -> None:
    world.langflow.serves_one_run_in = 1_000_000
    record = asyncio.run(world.drill(quick("haproxy-kill", safety_only=True, steady_s=3.0)))
    assert record.outcome is Outcome.FAILED
    assert "the client has not recovered" in record.reason


def test_shed_runs_do_not_count_as_recovery_by_default(world: World) -> None:
    world.langflow.serves_one_run_in = 2
    record = asyncio.run(world.drill(quick("haproxy-kill", steady_s=3.0)))
    assert "the client has not recovered" in record.reason


def test_over_budget_fails(world: World) -> None:
    world.remote.outage_s = 2.0
    record = asyncio.run(world.drill(quick("vip-power")))
    assert record.outcome is Outcome.FAILED
    assert "over budget" in record.reason


def test_successes_before_an_outage_do_not_end_the_hold(world: World) -> None:
    """The outage starts late, as it does for a primary whose Patroni was killed, and outlasts `hold_s`."""
    world.remote.harmless = True

    async def late() -> Record:
        drill = quick("keepalived-kill", hold_s=2.5, budget=Budget(BudgetKind.GAP, 0.5, ("ui",)))
        task = asyncio.create_task(world.drill(drill))
        while not any("systemd-run" in script for _, script in world.remote.scripts):
            await asyncio.sleep(0.02)
        await asyncio.sleep(0.5)
        world.remote.outage_s = 3.0
        await world.remote._outage()
        return await task

    record = asyncio.run(late())
    assert record.undo_at - record.fault_at > 3.4
    assert "over budget" in record.reason


def test_a_lost_write_fails(world: World) -> None:
    world.langflow.loses_writes = True
    world.langflow.flows["0"] = "drill-echo"
    record = asyncio.run(world.drill(quick("none")))
    assert record.outcome is Outcome.FAILED
    assert record.lost > 0


def test_a_failed_integrity_check_fails(world: World) -> None:
    world.remote.integrity = 1
    record = asyncio.run(world.drill(quick("none")))
    assert "check-integrity: files missing" in record.reason


def test_vip_failback_to_the_returning_node_fails_the_drill(world: World) -> None:
    world.remote.steals_back = True
    record = asyncio.run(world.drill(quick("vip-power")))
    assert "did not take the VIP back" in record.reason


def test_every_kind_of_client_is_verified(world: World) -> None:
    record = asyncio.run(world.drill(quick("none")))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.runs > 0
    assert record.runs_wrong == 0
    assert {stats.failed for stats in record.classes.values()} == {0}
    assert all(stats.total for cls, stats in record.classes.items() if cls != "login")


@pytest.mark.parametrize(
    ("attribute", "value", "reason"),
    [
        ("stale", True, "acknowledged writes are intact"),
        ("runs_each", 2, "executed 2 times"),
        ("runs_each", 0, "completed without a recorded execution"),
        ("hooks_each", 2, "accepted webhooks ran once"),
        ("hooks_each", 0, "accepted webhooks ran once"),
    ],
)
def test_a_stale_write_or_wrong_execution_count_fails_the_drill(
    world: World, attribute: str, value: Any, reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(verify, "HOOKS_S", 0.1)
    setattr(world.langflow, attribute, value)
    record = asyncio.run(world.drill(quick("none")))
    assert record.outcome is Outcome.FAILED
    assert reason in record.reason


def test_a_run_that_never_ends_fails(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(engine_module, "SETTLE_S", 0.3)
    # The drill starts only after a later run has succeeded, so the stuck run is always included.
    world.langflow.first_job_state = "queued"
    record = asyncio.run(world.drill(quick("none")))
    assert record.runs_wrong > 0
    assert "no definite state (queued)" in record.reason


def test_a_drained_restart_drains_everywhere_first_and_undrains_last(world: World) -> None:
    world.remote.harmless = True
    record = asyncio.run(world.drill(quick("langflow-restart")))
    assert record.outcome is Outcome.PASSED, record.reason
    (target,) = record.targets
    steps = {
        "drain": "date +%s.%N\nfor name in $TARGETS; do /usr/local/libexec/langflow-ha-haproxy drain",
        "restart": "date +%s.%N\nsystemctl restart --no-block langflow",
        "wait": "\nfor attempt in",
        "undrain": "\nfor name in $TARGETS; do /usr/local/libexec/langflow-ha-haproxy undrain",
    }
    done = [
        (step, name)
        for name, script in world.remote.scripts
        for step, text in steps.items()
        if text in script and script.startswith("set -eu" if "date" in text else "TARGETS=")
    ]
    assert [step for step, _ in done] == ["drain"] * 3 + ["restart", "wait"] + ["undrain"] * 3
    assert sorted(name for step, name in done if step == "undrain") == list(NAMES)
    assert {name for step, name in done if step in ("restart", "wait")} == {target}


def test_a_large_file_is_uploaded_once_and_read_back(world: World) -> None:
    drill = quick("none", classes=("ui", "large"), budget=Budget(BudgetKind.FAILED, 0, ("large",)))
    record = asyncio.run(world.drill(drill))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.acknowledged == 1
    assert record.classes["large"].total > 2


def test_a_corrupted_download_counts_as_failed_and_lost(world: World) -> None:
    async def corrupting() -> Record:
        drill = quick("none", classes=("ui", "large"), hold_s=2, hold_max_s=2, steady_s=2)
        budget = Budget(BudgetKind.FAILED, 0, ("large",))
        task = asyncio.create_task(world.drill(replace(drill, budget=budget)))
        while not any("n3: " in line or "undo after" in line for line in world.lines):
            await asyncio.sleep(0.05)
        world.langflow.files = {i: b"x" + text[1:] for i, text in world.langflow.files.items()}
        return await task

    record = asyncio.run(corrupting())
    assert record.outcome is Outcome.FAILED
    assert record.classes["large"].notes == {"wrong bytes": record.classes["large"].failed}
    assert record.lost == 1


def test_a_langflow_restart_fails_a_no_restart_drill(world: World) -> None:
    world.remote.harmless = True
    drill = quick("none", fault="haproxy_killed", target="langflow", no_restart=True)
    world.remote.restarts = True
    assert "recovered without a restart: n1" in asyncio.run(world.drill(drill)).reason


def test_drill_is_skipped_without_a_synchronous_standby(world: World) -> None:
    world.sync = False
    record = asyncio.run(world.drill(quick("haproxy-kill")))
    assert record.outcome is Outcome.SKIPPED
    assert not any("systemd-run" in script for _, script in world.remote.scripts)


def test_a_failed_injection_is_undone_and_fails(world: World) -> None:
    world.remote.fail_injection = True
    record = asyncio.run(world.drill(quick("haproxy-kill")))
    assert record.outcome is Outcome.FAILED
    assert "no systemd here" in record.reason
    assert any("systemctl stop" in script for _, script in world.remote.scripts)


async def ctrl_c(world: World, silent: str = "") -> None:
    """Interrupt a drill while its fault is active and the node `silent` is unreachable."""
    task = asyncio.create_task(world.drill(quick("haproxy-kill", hold_s=30, hold_max_s=30)))
    while not any("systemd-run" in script for _, script in world.remote.scripts):
        assert not task.done(), task.result().reason
        await asyncio.sleep(0.05)
    await asyncio.sleep(0.3)
    world.remote.off.add(silent)
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task


@pytest.mark.parametrize("deaf", [False, True])
def test_ctrl_c_reverts_the_fault_even_if_output_fails(world: World, deaf: bool) -> None:
    class Output(list[str]):
        def append(self, line: str) -> None:
            if deaf and line.startswith("undo"):
                raise SystemExit(1)
            super().append(line)

    world.lines = Output()
    asyncio.run(ctrl_c(world))
    assert any("systemctl stop" in script for name, script in world.remote.scripts if name == "n1")


def test_a_failed_undo_after_ctrl_c_is_reported(world: World) -> None:
    asyncio.run(ctrl_c(world, silent="n1"))
    assert "undo on n1: n1: no answer" in world.lines[-1]


def test_drill_is_skipped_if_requests_fail_before_the_fault(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    # No request will succeed, and one second is enough for the test load to send many.
    monkeypatch.setattr(engine_module, "WARM_UP_MAX_S", 1.0)

    async def deaf() -> Record:
        task = asyncio.create_task(world.drill(quick("none")))
        while len(world.langflow.flows) < 2:
            await asyncio.sleep(0.01)
        world.langflow.down = True
        return await task

    record = asyncio.run(deaf())
    assert record.outcome is Outcome.SKIPPED
    assert "before the fault" in record.reason


def test_a_random_hold_time_is_kept_even_without_an_outage(world: World) -> None:
    world.remote.harmless = True
    drill = quick("haproxy-kill", hold_s=0.5, hold_max_s=60.0, hold_drawn=True)
    expected = drawn(drill, 1, 1).hold_s
    assert 1.0 < expected < 3.0, "the random hold time must be distinguishable from the limits"
    generous = replace(drill, budget=Budget(BudgetKind.GAP, 60, ("ui",)))
    record = asyncio.run(world.drill(generous))
    assert record.outcome is Outcome.PASSED, record.reason
    assert expected - 0.1 <= record.undo_at - record.fault_at < 30.0
    assert record.seed == 1


def test_the_seed_determines_the_random_hold_times() -> None:
    drill = quick("haproxy-kill", hold_s=1.0, hold_max_s=100.0, hold_drawn=True)
    times = [drawn(drill, 7, repetition).hold_s for repetition in range(1, 11)]
    assert times == [drawn(drill, 7, repetition).hold_s for repetition in range(1, 11)]
    assert len(set(times)) == 10
    assert all(1.0 <= time <= 100.0 for time in times)
    assert drawn(drill, 8, 1) != drawn(drill, 7, 1)
    assert drawn(quick("haproxy-kill"), 7, 1) == quick("haproxy-kill")


def test_a_failed_preparation_skips_the_drill_before_the_fault(world: World) -> None:
    world.remote.unprepared = "no etcd member on this node"
    record = asyncio.run(world.drill(quick("etcd-leader-power")))
    assert record.outcome is Outcome.SKIPPED
    assert "n3 could not be prepared: no etcd member on this node" in record.reason
    assert not world.remote.off


def test_patroni_is_paused_before_power_off_and_resumed_after_power_on(world: World) -> None:
    record = asyncio.run(world.drill(quick("paused-power", hold_s=0.5, hold_max_s=1.0)))
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.targets == ("n3",)
    steps = [(name, script) for name, script in world.remote.scripts if "patronictl" in script]
    paused = [name for name, script in steps if "systemd-run" in script]
    resumed = [name for name, script in steps if "systemd-run" not in script]
    assert sorted(paused) == sorted(resumed) == ["n1", "n2"]
    log = world.remote.log
    assert log.index("pause") < log.index("off n3") < log.index("on n3") < log.index("resume")


def test_a_promotion_while_patroni_is_paused_fails_the_drill(world: World) -> None:
    world.remote.promotes = True
    record = asyncio.run(world.drill(quick("paused-power", hold_s=1.0, hold_max_s=1.5)))
    assert "no failover during the fault: n2" in record.reason


def run_during(world: World, script: str, outage_s: float | None = None) -> Record:
    """Run a shell script under the load."""
    command = ("sh", "-c", script)
    drill = replace(during.drill(command, outage_s), steady_s=60.0)
    engine = world.drill(drill, lambda made: during.During(made, command), integrity=False)
    return asyncio.run(engine)


def test_a_command_without_an_outage_passes(world: World) -> None:
    record = run_during(world, "sleep 1")
    assert record.outcome is Outcome.PASSED, record.reason
    assert record.undo_at - record.fault_at >= 1
    assert record.acknowledged > 2 and record.classes["run"].total > 2
    assert record.title == "sh -c 'sleep 1'"


@pytest.mark.parametrize("callbacks", [True, False])
def test_a_lost_run_fails_planned_work_and_a_missing_callback_server_is_reported(
    world: World, monkeypatch: pytest.MonkeyPatch, callbacks: bool
) -> None:
    monkeypatch.setattr(during, "QUIET_S", 0)

    def engine(made: Engine) -> during.During:
        made.counted_runs = (
            run_cluster.Cluster("drops webhooks").counted_runs if callbacks else None
        )
        return during.During(made, ["true"], long_runs=during.LongRuns(0))

    record = asyncio.run(world.drill(during.drill(["true"], None), engine, integrity=False))
    assert ("every accepted run finished" in record.reason) == callbacks
    assert set(record.tally) == ({"webhook", "background", "stream"} if callbacks else set())
    assert bool(record.uncounted) != callbacks


def test_long_runs_are_awaited_while_the_writes_are_read_back(world, monkeypatch):
    monkeypatch.setattr(during, "QUIET_S", 0)
    settling, settle = asyncio.Event(), during.Runs.settle

    async def announced(runs, quiet_s):
        settling.set()
        return await settle(runs, quiet_s)

    async def read_back(*_):
        await asyncio.wait_for(settling.wait(), 10)
        return [], "the read-back failed"

    def engine(made):
        made.counted_runs = run_cluster.Cluster("drops webhooks").counted_runs
        return during.During(made, ["true"], long_runs=during.LongRuns(0))

    monkeypatch.setattr(during.Runs, "settle", announced)
    monkeypatch.setattr(Engine, "_missing", read_back)
    record = asyncio.run(world.drill(during.drill(["true"], None), engine, integrity=False))
    assert "the read-back failed" in record.reason
    assert "every accepted run finished" in record.reason


@pytest.mark.parametrize(("load", "seconds"), [(2, 4), (1, 4), (0.5, 8), (0.1, 15)])
def test_long_runs_follow_a_light_load_and_always_overlap(load, seconds):
    assert pace.intervals(load) == {
        "webhook": seconds,
        "background": seconds,
        "stream": 10 / load,
    }


def test_a_nonzero_command_exit_code_fails_the_drill(world: World) -> None:
    record = run_during(world, "exit 4")
    assert record.outcome is Outcome.FAILED
    assert "the command succeeded: exit code 4" in record.reason


@pytest.mark.parametrize(
    ("allowed", "outcome"), [(None, Outcome.FAILED), (0.3, Outcome.FAILED), (60.0, Outcome.PASSED)]
)
def test_an_outage_passes_only_within_the_allowed_downtime(
    world: World, tmp_path: Path, allowed: float | None, outcome: Outcome
) -> None:
    """The outage counts in full, including the part after the command has exited."""
    world.remote.outage_s = 1.5

    async def breaking() -> Record:
        command = ("sleep", "0.5")
        drill = replace(during.drill(command, allowed), steady_s=60.0)
        task = asyncio.create_task(
            world.drill(drill, lambda made: during.During(made, command), integrity=False)
        )
        while not any("undo after" in line for line in world.lines):
            await asyncio.sleep(0.02)
        await world.remote._outage()
        return await task

    record = asyncio.run(breaking())
    assert record.outcome is outcome, record.reason
    assert record.lost == 0


def test_a_write_that_is_lost_fails_whatever_outage_is_allowed(world: World) -> None:
    world.langflow.loses_writes = True
    world.langflow.flows["0"] = "drill-echo"
    record = run_during(world, "sleep 0.5", 60.0)
    assert record.outcome is Outcome.FAILED and record.lost > 0


@pytest.mark.parametrize(
    ("allow_degraded", "outcome"), [(True, Outcome.PASSED), (False, Outcome.SKIPPED)]
)
def test_a_degraded_cluster_needs_allow_degraded(
    world: World, allow_degraded: bool, outcome: Outcome
) -> None:
    world.sync = False

    async def reverting() -> Record:
        command = ("sleep", "0.5")
        drill = replace(during.drill(command, None), steady_s=60.0)
        task = asyncio.create_task(
            world.drill(
                drill,
                lambda made: during.During(made, command, allow_degraded=allow_degraded),
                integrity=False,
            )
        )
        while not task.done() and not any("sleep" in line for line in world.lines):
            await asyncio.sleep(0.02)
        world.sync = True
        return await task

    record = asyncio.run(reverting())
    assert record.outcome is outcome, record.reason


def test_an_interrupted_drill_terminates_its_command(world: World, tmp_path: Path) -> None:
    command = (
        "sh",
        "-c",
        f"trap 'echo over > {tmp_path}/end; exit' TERM; touch {tmp_path}/on; sleep 60 & wait",
    )

    async def interrupted() -> None:
        task = asyncio.create_task(
            world.drill(during.drill(command, None), lambda made: during.During(made, command))
        )
        while not (tmp_path / "on").exists():
            await asyncio.sleep(0.02)
        await asyncio.sleep(0.2)  # the command may start before the caller has its process handle
        task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await task

    asyncio.run(interrupted())
    assert (tmp_path / "end").read_text() == "over\n"
