"""The two-site drills, against a simulated pair of sites."""

from __future__ import annotations

import asyncio
import hashlib
import json
import sys
import time
from collections.abc import AsyncIterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import httpx
import pytest
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed
from langflow_ha.drills import cli, record
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.catalogue.two_sites import DRILLS, FAILBACK, LOSS, SWITCHOVER
from langflow_ha.drills.judge import Evidence
from langflow_ha.drills.model import (
    Acknowledged,
    Drill,
    Outcome,
    Record,
    Request,
    Rpo,
    Sample,
)
from langflow_ha.drills.report.metrics import exposition
from langflow_ha.drills.report.render import page
from langflow_ha.drills.sites import clients, command, runner, state
from langflow_ha.drills.sites.judge import Course, judge
from typer.testing import CliRunner

URL = "https://langflow.sites.test"


def site(name: str, vip: str) -> Site:
    node = Node(f"{name}1", "", "", frozenset({"postgresql"}), ("ssh",), sudo=False)
    return Site(name, Path(name), (node,), vip, "", URL, None, "admin", {}, False, "", None)


SITES = (site("north", "192.0.2.100"), site("south", "192.0.2.101"))


class Pair:
    """Fakes the nodes, the `sites` command and LangFlow for two sites."""

    def __init__(self) -> None:
        self.modes = {"north": "following", "south": "writing"}
        self.events: list[str] = []
        self.off: set[str] = set()
        self.fails = ""
        self.stored: dict[str, dict[str, Any]] = {"flows": {}, "files": {}, "variables": {}}

    async def run(self, node: Node, script: str, *, timeout: float = 0) -> Completed:
        name = node.name[:-1]
        pair = {"can_switch": True, "because": [], "automatic": False, "files_lag_seconds": 0}
        status = {"at": time.time(), "site": name, "mode": self.modes[name], "pair": pair}
        text = json.dumps(status | {"database_role": "primary"})
        return Completed(0, text if script == state.FRESH_STATUS else "", "")

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        while True:
            writable = self.modes[node.name[:-1]] == "writing" and node.name not in self.off
            yield json.dumps({"at": time.time(), "kind": "pg", "value": writable})
            await asyncio.sleep(0.002)

    async def power_off(self, node: Node) -> float:
        self.events.append(f"off {node.name}")
        self.off.add(node.name)
        return time.time()

    async def power_on(self, node: Node) -> None:
        self.events.append(f"on {node.name}")
        self.off.discard(node.name)

    async def sites(self, words: list[str], say: Any) -> None:
        _, action, _, target, _, confirm = words
        self.events.append(f"{action} {target} {confirm}")
        if self.fails:
            raise command.CommandError(self.fails)
        if action == "rejoin":
            self.modes[target] = "following"
            return
        self.modes = dict.fromkeys(self.modes, "stopped" if action == "failover" else "following")
        await asyncio.sleep(0.05)
        self.modes[target] = "writing"

    def langflow(self, request: httpx.Request) -> httpx.Response:
        kind, _, id_ = request.url.path.split("/", 3)[3].partition("/")
        if kind == "run":
            (variable,) = self.stored["variables"].values()
            text = hashlib.sha256(variable["value"].encode()).hexdigest()
            outputs = [{"outputs": [{"results": {"message": {"text": text}}}]}]
            return httpx.Response(200, json={"outputs": outputs})
        table = self.stored.get(kind, {})
        if request.method == "POST":
            new = {"id": str(len(table))}
            if kind == "files":
                content = request.content.split(b"\r\n\r\n")[1].split(b"\r\n")[0]
                table[new["id"]] = new | {"name": "file", "text": content.decode()}
            else:
                table[new["id"]] = new | json.loads(request.content)
            return httpx.Response(201, json=table[new["id"]])
        if request.method == "DELETE":
            table.pop(id_, None)
        elif kind == "files" and id_:
            return httpx.Response(200, text=table[id_]["text"])
        return httpx.Response(200, json=list(table.values()))

    def drill(self, drill: Drill) -> Record:
        api = Api(httpx.AsyncClient(base_url=URL, transport=httpx.MockTransport(self.langflow)))
        drills = runner.Runner(SITES, self, api, print, share=50)
        return asyncio.run(drills.run(replace(drill, safety_only=True, steady_s=5)))


@pytest.fixture
def pair(monkeypatch: pytest.MonkeyPatch) -> Pair:
    made = Pair()
    monkeypatch.setattr(command, "run", made.sites)
    for name in ("POLL_S", "WARM_UP_S"):
        monkeypatch.setattr(runner, name, 0.01)
    return made


def test_drills_find_the_writing_site_and_confirm_the_right_site_names(pair: Pair) -> None:
    results = [pair.drill(drill) for drill in DRILLS]
    assert [(r.outcome, r.reason) for r in results] == [(Outcome.PASSED, "")] * 3
    assert pair.events == [
        "switchover north north",
        *("off north1", "failover south north", "on north1"),
        *("rejoin north north", "switchover north north"),
    ]
    assert all(r.rpo["rows"].acknowledged and r.rpo["files"].acknowledged for r in results)
    assert "the old file is intact" in [check.name for check in results[1].checks]
    assert pair.stored["variables"] == {}


def test_a_failed_failover_fails_the_drill_and_powers_the_site_on(pair: Pair) -> None:
    pair.fails = "refused"
    result = pair.drill(LOSS)
    assert (result.outcome, result.measured) == (Outcome.FAILED, None)
    assert "drill execution: refused" in result.reason
    assert pair.events[-1] == "on south1"


@pytest.mark.parametrize(
    ("drill", "north", "reason"),
    [
        (LOSS, "stopped", "north waits for its rejoin"),
        (SWITCHOVER, "writing", "north is in mode writing and south is in mode writing"),
        (FAILBACK, "following", "no site waits for its rejoin"),
    ],
)
def test_a_drill_is_skipped_in_another_state(
    pair: Pair, drill: Drill, north: str, reason: str
) -> None:
    pair.modes["north"] = north
    result = pair.drill(drill)
    assert (result.outcome, pair.events) == (Outcome.SKIPPED, [])
    assert reason in result.reason


def test_a_failback_does_not_start_while_a_node_of_the_lost_site_boots(pair: Pair) -> None:
    pair.modes |= {"north": "stopped", "booting": "unknown"}
    late = replace(SITES[0].nodes[0], name="booting1", groups=frozenset({"langflow"}))
    north = replace(SITES[0], nodes=(*SITES[0].nodes, late))
    states = asyncio.run(state.read((north, SITES[1]), pair))
    assert state.not_awaiting_rejoin(*states).endswith("north is in mode unknown")


def judged(drill: Drill, *lost: tuple[str, float], both: bool = False) -> Record:
    """The fault is at 1000 s, a failover's confirmation at 1001 s, the promotion at 1010 s and the first write at 1040 s."""
    writes = [Acknowledged(kind, "id", at, "") for kind, at in lost]
    samples = [Sample("a1", 1010 if both else 999, "pg", True), Sample("b1", 1010, "pg", True)]
    requests = [Request("write", end - 0.1, end, ok=True) for end in (999.0, 1040.0, 1041.0)]
    evidence = Evidence(
        drill, "north", 1, 990.0, ("north",), frozenset(), frozenset(), 1000.0, 1035.0, 1041.0, 6.0,
        requests=requests, samples=samples, lost=writes,
        acknowledged=[*writes, Acknowledged("flow", "kept", 900.0, "")],
    )  # fmt: skip
    times = {"confirmed_at": 1001.0, "answered_at": 1051.0} if drill.id == LOSS.id else {}
    return judge(evidence, Course(1000.0, **times), ["b1"])


def test_rto_and_rpo_are_measured() -> None:
    loss = judged(LOSS, ("flow", 999.0), ("flow", 1000.0), ("file", 961.0))
    assert (loss.outcome, loss.measured) == (Outcome.PASSED, 50.0)
    assert loss.rpo == {"rows": Rpo(2.0, 2, 3), "files": Rpo(40.0, 1, 1)}
    assert judged(SWITCHOVER).measured == 41.0


@pytest.mark.parametrize(
    ("drill", "lost", "reason", "safety"),
    [
        (LOSS, ("flow", 995.0), "RPO of rows within 5 s", False),
        (LOSS, ("file", 880.0), "RPO of files within 120 s", False),
        (LOSS, ("flow", 1040.0), "the new site's writes are intact", True),
        (SWITCHOVER, ("file", 999.0), "acknowledged writes are intact", True),
    ],
)
def test_lost_writes_fail(drill: Drill, lost: tuple[str, float], reason: str, safety: bool) -> None:
    assert judged(drill, lost).reason.startswith(reason)
    assert judged(replace(drill, safety_only=True), lost).safe is not safety


def test_split_brain_fails() -> None:
    assert judged(LOSS, both=True).reason.startswith("never two writable databases")


def test_the_rpo_is_saved_and_reported_beside_an_old_record(tmp_path: Path) -> None:
    journal = record.Journal(tmp_path)
    old = {"drill": "none", "title": "", "repetition": 1, "site": "s", "started": 1}
    journal.file.write_text(json.dumps(old | {"outcome": "passed"}))
    journal.add(judged(LOSS, ("file", 961.0)))
    journal.add(replace(judged(LOSS), repetition=2))
    records = journal.read()
    assert [bool(r.rpo) for r in records] == [False, True, True]
    for text in (page(records, "s", 2000), record.markdown(record.summarise(records), "s")):
        assert "RPO of rows 0.0 s (0 of 1 lost), RPO of files 40.0 s (1 of 1 lost)" in text
    assert 'rpo_files_seconds{site="s",drill="site-loss",kind="rto"} 40' in exposition(records, "s")


def test_the_client_moves_only_to_a_healthy_site_and_keeps_the_public_name() -> None:
    health, used = {"192.0.2.100": 200, "192.0.2.101": 200}, []

    def edge(request: httpx.Request) -> httpx.Response:
        assert request.headers["host"] == request.extensions["sni_hostname"] == URL[8:]
        if request.url.path == "/":
            used.append(request.url.host[-3:])
        elif not health[request.url.host]:
            raise httpx.ConnectTimeout("")
        return httpx.Response(health[request.url.host] or 200)

    async def use() -> None:
        transport = clients.HealthChecked(URL, list(health), httpx.MockTransport(edge))
        for statuses in ((200, 200), (0, 503), (0, 200), (200, 200)):
            health.update(zip(health, statuses, strict=True))
            await transport.choose()
            await httpx.AsyncClient(transport=transport).get(f"{URL}/")

    asyncio.run(use())
    assert used == ["100", "100", "101", "101"]


def test_a_failed_command_reports_its_last_output_line(monkeypatch: pytest.MonkeyPatch) -> None:
    script = "print('one'); print('too much lag'); print(); raise SystemExit(1)"
    monkeypatch.setattr(command, "PROGRAM", (sys.executable, "-c", script))
    with pytest.raises(
        command.CommandError, match="failover failed with exit code 1: too much lag"
    ):
        asyncio.run(command.run(command.arguments("failover", SITES[0], "south"), print))


def test_two_site_drills_are_only_in_the_sites_profile() -> None:
    assert chosen([], "sites") == DRILLS
    assert not {*chosen([], "full"), *chosen([], "kernel")} & set(DRILLS)


@pytest.mark.parametrize(
    ("words", "error"),
    [([], "has no peer_inventory"), (["-d", "none"], "changes the writing site")],
)
def test_two_site_drills_need_a_peer_and_cannot_mix_with_other_drills(
    monkeypatch: pytest.MonkeyPatch, words: list[str], error: str
) -> None:
    monkeypatch.setattr(cli, "site_or_exit", lambda *_: SITES[0])
    result = CliRunner().invoke(cli.app, ["run", "-d", "site-loss", *words])
    assert result.exit_code == 2
    assert error in result.output
