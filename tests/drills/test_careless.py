"""The drill `careless-flow` against a simulated LangFlow."""

import asyncio
import json
from dataclasses import replace
from types import SimpleNamespace

import httpx
import pytest
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.careless import flow, judge, runner, users
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.judge import Evidence
from langflow_ha.drills.model import Outcome, Request
from langflow_ha.node.cluster_status.flows import parse

(DRILL,) = chosen(["careless-flow"], "full")
ENTRY = {
    "flow": "f",
    "flow_name": "n",
    "owner": "o",
    "state": "isolated",
    "isolated_by": "incident",
}
ENTRY |= {"cause": "blocked", "component": "If-Else", "ended": False, "incident_at": 1}


class LangFlow:
    def __init__(self, trouble):
        self.trouble, self.texts, self.deleted = trouble, [], []

    def has(self, trouble):
        return self.trouble == trouble and flow.BAD in self.texts

    def answer(self, request):
        path = request.url.path.removeprefix("/api/v1")
        if request.method == "DELETE":
            self.deleted.append(path)
        elif path == "/webhook/f":
            if self.has("refuses"):
                return httpx.Response(500)
            if not self.has("drops") and self.trouble != "broken":
                self.texts.append(json.loads(request.content)["text"])
        elif path == "/monitor/messages":
            return httpx.Response(200, json=[{"text": text} for text in self.texts])
        elif path.startswith("/run/") and self.has("fails runs"):
            raise httpx.ReadTimeout("")
        body = {"id": "f", "access_token": "t", "api_key": "k"}
        return httpx.Response(200, json={} if path == "/all" else body)

    def client(self, *_):
        return httpx.AsyncClient(base_url="http://site", transport=httpx.MockTransport(self.answer))

    async def ask(self, *_):
        other = {"flow": "another"} if self.has("unlisted") else {}
        return {"contained_flows": [ENTRY | other]}

    async def invocations(self, _):
        return {"n1": "new" if self.has("restarts") else "old"}


@pytest.mark.parametrize(
    ("trouble", "outcome", "reason"),
    [
        ("", Outcome.PASSED, ""),
        ("broken", Outcome.SKIPPED, "before the fault"),
        ("drops", Outcome.FAILED, "a good input"),
        ("refuses", Outcome.FAILED, "answered 500"),
        ("fails runs", Outcome.FAILED, "2 %"),
        ("unlisted", Outcome.FAILED, "not listed"),
        ("restarts", Outcome.FAILED, "restarted: n1"),
    ],
)
def test_the_drill_finds_each_failure_and_deletes_its_flow_and_user(
    monkeypatch, trouble, outcome, reason
):
    langflow = LangFlow(trouble)
    for name, value in {
        "APART_S": 0.01,
        "WARM_UP_S": 0.01,
        "GOOD_S": 0.1,
        "client": langflow.client,
        "ask": langflow.ask,
    }.items():
        monkeypatch.setattr(runner, name, value)
    monkeypatch.setattr(users, "EVERY_S", 0.005)
    monkeypatch.setattr(flow, "graph", lambda _: {})
    site = SimpleNamespace(name="site", url="", ca_file=None)
    drill, other = replace(DRILL, hold_s=0), Api(langflow.client())
    record = asyncio.run(runner.run(drill, 1, site, None, other, langflow.invocations))
    assert record.outcome is outcome and reason in record.reason
    assert langflow.deleted == ["/flows/f", "/users/f"]
    assert trouble or langflow.texts.count(flow.BAD) == 3


@pytest.mark.parametrize(
    ("failing", "within_budget", "served"),
    [(1, True, True), (2, False, True), (10, False, True), (25, False, False)],
)
def test_safety_only_ignores_the_budget_but_not_an_outage(failing, within_budget, served):
    requests = [
        Request(cls, at, at + 0.1, cls == "ui" or not 5 <= at < 5 + failing)
        for cls in DRILL.classes
        for at in range(-3, 45)
    ]
    for safety_only, passes in ((False, within_budget), (True, served)):
        drill = replace(DRILL, safety_only=safety_only)
        nobody = frozenset()
        evidence = Evidence(
            drill, "s", 1, 0, (), nobody, nobody, 0, 45, 45, None, requests=requests
        )
        record = judge.judge(evidence, judge.Findings([parse(ENTRY)], good_completed=True))
        assert (record.outcome is Outcome.PASSED) == passes
