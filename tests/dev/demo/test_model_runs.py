"""The demo's model runs against a simulated LangFlow."""

import asyncio
import json
import time
from types import SimpleNamespace

import httpx
import pytest
from langflow_ha.controller.models.server import VLLM, ModelServer
from langflow_ha.dev.demo import cli, model_runs
from langflow_ha.dev.demo.result import failover_table
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.model import Outcome, Record


class Site:
    """The runs on n1 end in `state`, with messages from `senders`."""

    def __init__(self, state, senders, fault_ago):
        self.state, self.senders, self.fault_ago = state, senders, fault_ago
        self.nodes = [SimpleNamespace(name=name, groups={"langflow"}) for name in ("n1", "n2")]
        self.placed, self.cut = {}, False
        self.api = Api(
            httpx.AsyncClient(base_url="http://site", transport=httpx.MockTransport(self.answer))
        )

    def answer(self, request):
        path, query = request.url.path, request.url.params
        on_n1 = self.placed.get(query.get("job_id") or query.get("session_id")) == "n1"
        body = {"/api/v1/variables/": [], "/api/v1/flows/": {"id": "f", "data": {}}}.get(path, {})
        if path == "/api/v2/workflows" and request.method == "POST":
            body = {"job_id": json.loads(request.content)["session_id"]}
            self.placed[body["job_id"]] = request.headers["x-langflow-node"]
        elif path == "/api/v2/workflows":
            ended = self.state if on_n1 else "completed"
            body = {"status": ended if self.cut else "in_progress"}
        elif path.endswith("messages"):
            body = [{"sender": name} for name in (self.senders if on_n1 else ["User", "Machine"])]
        return httpx.Response(200, json=body)

    async def run(self, _drill):
        await self.before_backlog(("n1",))
        self.cut, at = True, time.time() - self.fault_ago
        return Record("vip-power", "", 1, "demo", 0, Outcome.PASSED, targets=("n1",), fault_at=at)


@pytest.mark.parametrize(
    ("state", "senders", "fault_ago", "shown", "outcome"),
    [
        ("completed", ["User", "Machine"], 100, "once; 2 started again", Outcome.PASSED),
        ("failed", ["User"], 100, "1 of 3 finished", Outcome.FAILED),
        ("completed", ["User", "User", "Machine"], 100, "1 with each chat", Outcome.FAILED),
        ("completed", ["User", "Machine"], 0, "0 started again", Outcome.PASSED),
    ],
)
def test_every_run_must_finish_once(monkeypatch, state, senders, fault_ago, shown, outcome):
    monkeypatch.setattr(model_runs, "POLL_S", 0.01)
    monkeypatch.setattr(model_runs, "graph", lambda *_: {})
    monkeypatch.setattr(cli, "scripted_server", lambda _: ModelServer(VLLM, "http://model", "m"))
    site = Site(state, senders, fault_ago)
    record = asyncio.run(cli._with_runs(site, site, None))
    assert record.outcome is outcome
    assert sorted(site.placed.values()) == ["n1", "n1", "n2"]
    assert shown in next(failover_table(record).columns[1].cells)
