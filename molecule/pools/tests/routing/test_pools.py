"""Pools on a lab with one editor and two runners, or one runner and one worker.

`LAB_NAME=demo pytest molecule/pools/tests/routing` tests an existing lab.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import contextmanager
from importlib.resources import files
from typing import Any

import httpx
import pytest
from lab_fixtures import until
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.site.inventory import Site

pytestmark = pytest.mark.anyio

RUN = {"input_value": "hello", "input_type": "chat", "output_type": "chat"}
FLOOD_CLIENTS, EDITOR_REQUESTS = 80, 100
Status = Callable[[], dict[str, Any]]


class Traffic:
    """Requests that share a trace id, so that the balancers' access logs show which nodes served them."""

    def __init__(self, site: Site, user: Client, on: Callable[..., str]) -> None:
        self._site, self._user, self._on = site, user, on
        self._trace, self._sent = secrets.token_hex(16), 0

    async def send(
        self, method: str, path: str, *, browser: bool = False, **options: Any
    ) -> httpx.Response:
        user = self._user
        login = (
            {"cookie": f"access_token_lf={user.token}"} if browser else {"x-api-key": user.api_key}
        )
        headers = login | {"traceparent": f"00-{self._trace}-{'1' * 16}-00"}
        self._sent += 1
        return await user.http.request(method, path, headers=headers, timeout=120, **options)

    async def run(self, flow: Flow) -> int:
        return (await self.send("POST", f"/api/v1/run/{flow.id}", json=RUN)).status_code

    def servers(self) -> set[str]:
        script = f"journalctl --since=-20min --output=cat --identifier=haproxy --grep={self._trace}"
        balancers = [node.name for node in self._site.nodes if "balancer" in node.groups]

        def logged() -> list[str]:
            lines = "\n".join(
                self._on(name, script, check=False) for name in balancers
            ).splitlines()
            found = [json.loads(line)["server"] for line in lines if line.startswith("{")]
            return found if len(found) >= self._sent else []

        return set(until(logged, "every request is in an access log", 60))


@pytest.fixture(scope="module")
def pools(site: Site) -> dict[str, set[str]]:
    found = {
        pool: {node.name for node in site.nodes if f"langflow_{pool}" in node.groups}
        for pool in ("editor", "runner", "worker")
    }
    assert found["editor"] and found["runner"], f"lab {site.name} has no pools"
    return found


@pytest.fixture
def traffic(site: Site, user: Client, on: Callable[..., str]) -> Callable[[], Traffic]:
    return lambda: Traffic(site, user, on)


@pytest.fixture
async def flow(user: Client, code: str) -> AsyncIterator[Flow]:
    text = (files("langflow_ha.drills") / "data/echo_flow.json").read_text("utf-8")
    added = await user.add({"name": f"pools {code}", "data": json.loads(text)["data"]})
    yield added
    await user.call("DELETE", f"/api/v1/flows/{added.id}")


def serving(status: Status) -> set[str]:
    return {name for pool in status()["summary"]["pools"] for name in pool["serving"]}


@contextmanager
def stopped(names: set[str], on: Callable[..., str], status: Status) -> Iterator[None]:
    def traffic_states() -> set[str]:
        return {node["traffic"] for node in status()["nodes"] if node["name"] in names}

    try:
        for name in names:
            on(name, "systemctl stop langflow")
        until(lambda: traffic_states() == {"DOWN"}, "the balancers have noticed")
        yield
    finally:
        for name in names:
            on(name, "systemctl start --no-block langflow")
        until(lambda: names <= serving(status), "the nodes serve again", 600)


def test_status_shows_the_pools(pools: dict[str, set[str]], status: Status) -> None:
    shown = {pool["name"]: set(pool["serving"]) for pool in status()["summary"]["pools"]}
    assert shown == {pool: names for pool, names in pools.items() if names}


def test_only_the_background_pool_dispatches_triggers(
    pools: dict[str, set[str]], on: Callable[..., str]
) -> None:
    script = "grep -z ^LANGFLOW_TRIGGER_DISP /proc/$(systemctl show -P MainPID langflow)/environ"
    names = set().union(*pools.values())
    dispatching = {name for name in names if "=false" not in on(name, script, check=False)}
    assert dispatching == (pools["worker"] or pools["runner"])


async def test_runs_reach_all_runners_and_no_editor(
    pools: dict[str, set[str]], traffic: Callable[[], Traffic], flow: Flow
) -> None:
    runs = traffic()
    assert Counter([await runs.run(flow) for _ in range(200)]) == {200: 200}
    assert runs.servers() == pools["runner"]


async def test_the_editor_keeps_its_runs(
    pools: dict[str, set[str]], traffic: Callable[[], Traffic], flow: Flow
) -> None:
    editor = traffic()
    body = {"flow_id": flow.id, "input_value": "hello", "mode": "stream", "stream_protocol": "agui"}
    answer = await editor.send("POST", "/api/v2/workflows", browser=True, json=body)
    assert "RUN_FINISHED" in answer.text
    assert editor.servers() <= pools["editor"]


async def test_a_background_run_completes_in_its_pool(
    pools: dict[str, set[str]],
    traffic: Callable[[], Traffic],
    flow: Flow,
    status: Status,
    on: Callable[..., str],
) -> None:
    submit, poll = traffic(), traffic()
    body = {"flow_id": flow.id, "input_value": "hello", "mode": "background"}
    job = (await submit.send("POST", "/api/v2/workflows", json=body)).raise_for_status().json()
    for _ in range(120):
        state = await poll.send("GET", "/api/v2/workflows", params={"job_id": job["job_id"]})
        if state.json().get("status") == "completed":
            break
        await asyncio.sleep(1)
    assert state.json().get("status") == "completed", state.text
    (primary,) = status()["summary"]["postgresql_primaries"]
    query = (
        f"SELECT job_metadata ->> 'langflow_ha_run_by' FROM job WHERE job_id = '{job['job_id']}'"
    )
    process = on(primary, f'runuser -u postgres -- psql -XAt langflow -c "{query}"')
    executed_on = process.strip().rpartition("/")[2]
    assert {executed_on, *submit.servers()} <= (pools["worker"] or pools["runner"])


async def test_flooded_runners_cost_the_editor_no_request(
    pools: dict[str, set[str]], traffic: Callable[[], Traffic], flow: Flow
) -> None:
    editor, flood = traffic(), Counter[int]()

    async def client() -> None:
        runs = traffic()
        while True:
            code = await runs.run(flow)
            flood[code] += 1
            # As Retry-After asks. Quicker retries would use up the gateway's limit for this key.
            await asyncio.sleep(0 if code == 200 else 5)

    clients = [asyncio.create_task(client()) for _ in range(FLOOD_CLIENTS)]
    try:
        for _ in range(240):
            await asyncio.sleep(0 if flood[503] else 0.5)
        assert flood[503], f"the runners never shed a run: {flood}"
        path = f"/api/v1/flows/{flow.id}"
        answers = [await editor.send("GET", path, browser=True) for _ in range(EDITOR_REQUESTS)]
    finally:
        for task in clients:
            task.cancel()
        await asyncio.gather(*clients, return_exceptions=True)
    assert set(flood) == {200, 503}, flood
    assert Counter(answer.status_code for answer in answers) == {200: EDITOR_REQUESTS}
    assert editor.servers() <= pools["editor"]


async def test_without_editors_the_runners_serve_everything(
    pools: dict[str, set[str]],
    traffic: Callable[[], Traffic],
    flow: Flow,
    on: Callable[..., str],
    status: Status,
) -> None:
    with stopped(pools["editor"], on, status):
        runs = traffic()
        assert Counter([await runs.run(flow) for _ in range(100)]) == {200: 100}
        for path in ("/flows", f"/api/v1/flows/{flow.id}"):
            assert (await runs.send("GET", path, browser=True)).status_code == 200
        assert runs.servers() <= pools["runner"]
