"""A tenant calls a model, is restarted alone, and survives a lost node."""

import asyncio

import pytest
from lab_code import run_code
from lab_fixtures import until
from lab_runs import all_finish_once
from lab_tenants import CALLBACK_PORT, answers_during, api_of, declared, invocations, status_of
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.dev.lab import service
from langflow_ha.drills.runs.client import counted_runs

pytestmark = pytest.mark.anyio

NODES = {"acme": ["n1", "n2"], "beta": ["n2", "n3"]}


@pytest.fixture(autouse=True)
def all_ready(status):
    def ready():
        return {row["name"]: row["ready"] for row in status()["summary"].get("tenants", [])}

    until(lambda: ready() == NODES, "every instance is ready", 900)


async def test_a_tenant_calls_the_model_on_its_own_allow_list(lab, acme, beta, code):
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    flow = await starters.add(beta, starters.BASIC_PROMPTING, server, code)
    assert (await beta.run_in_editor(flow, code)).text.startswith(f"You said: {code}")

    source = (
        f"import socket\nmessage.text = str(socket.socket().connect_ex(('{lab.gateway}', 11480)))"
    )
    assert [await run_code(each, source) == "0" for each in (acme, beta)] == [False, True]


async def test_a_changed_setting_restarts_only_that_tenant_and_loses_no_run(
    site, on, playbook, acme, beta, code
):
    with declared(site) as tenants:
        tenants["beta"]["environment"] = {"GREETING": code}
    before = invocations(site, on)

    async with api_of(site, "beta") as admin, counted_runs(site, admin, port=CALLBACK_PORT) as runs:
        # One process has five slots for these runs of 30 s.
        runs.every(8, runs.background)
        runs.every(8, runs.webhook)
        answers = await answers_during(lambda: playbook("site.yml", "--tags=langflow"), acme, beta)
        await all_finish_once(runs)

    restarted = {line.split()[1] for line in before - invocations(site, on)}
    assert set(answers) == {200}, answers
    assert restarted == {"langflow@beta.service", "langflow-ha-egress@beta.service"}
    assert await run_code(beta, "import os\nmessage.text = os.environ['GREETING']") == code


async def test_the_standby_serves_a_tenant_whose_node_is_lost(lab, status, acme, beta, code):
    """n2 serves beta, and is acme's standby."""
    flows = [
        await each.add({"name": code, "data": {"nodes": [], "edges": []}}) for each in (acme, beta)
    ]
    lost = service.select(lab, ["n2"], every=False)
    service.power_off(lost)
    try:
        for each, flow in zip((acme, beta), flows, strict=True):
            async with asyncio.timeout(180):
                while await status_of(each) != 200:
                    await asyncio.sleep(1)
            assert (await each.call("GET", f"/api/v1/flows/{flow.id}"))["name"] == code
            assert await run_code(each, "pass", code) == code
    finally:
        service.power_on(lost)
    until(lambda: not status()["verdict"]["because"], "the node is back", 900)
