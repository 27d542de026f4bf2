"""A run that waits for a person goes through the shared queue again when it resumes."""

import asyncio

import pytest
from lab_runs import WAIT_S, all_finish_once
from langflow_ha.drills.runs import flow, user

pytestmark = pytest.mark.anyio


async def test_a_paused_run_resumes_through_another_node(runs, names):
    flow_id, api = runs.flow_ids["chat"], runs.api
    data = (await user.call(api, "GET", f"/api/v1/flows/{flow_id}"))["data"]
    component = (await user.call(api, "GET", "/api/v1/all"))["flow_controls"]["HumanInput"]
    source, start, _ = data["nodes"]
    identity = {"id": "HumanInput-ask"}
    ask = source | identity | {"data": identity | {"type": "HumanInput", "node": component}}
    data["nodes"].append(ask)
    data["edges"][:1] = [flow.edge(source, ask, "prompt"), flow.edge(ask, start, "url_input")]
    await user.call(api, "PATCH", f"/api/v1/flows/{flow_id}", json={"data": data})

    run = await runs.background(node=min(names), seconds=1)
    async with asyncio.timeout(WAIT_S):
        while (state := await runs.state(run)) in ("queued", "in_progress"):
            await asyncio.sleep(1)
    assert (state, run.starts) == ("suspended", []), run.note

    (pending,) = await user.call(api, "GET", f"/api/v2/workflows/pending?flow_id={flow_id}")
    answer = await api.http.post(
        f"/api/v2/workflows/{run.job}/resume",
        json={"request_id": pending["request_id"], "decision": {"action_id": "approve"}},
        headers={"x-api-key": api.key, "x-langflow-node": max(names)},
    )
    assert answer.status_code == 200, answer.text
    await all_finish_once(runs)
