"""A tenant joins a site that is serving."""

import pytest
from lab_code import run_code
from lab_commands import run
from lab_tenants import CALLBACK_PORT, admin_of, answers_during, declared, invocations
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio

BETA = {"name": "beta", "number": 2, "host": "beta.lab.test", "nodes": ["n2", "n3"]}


async def test_adding_a_tenant_restarts_nothing_and_fails_no_request(
    site, lab, on, playbook, user, acme
):
    with declared(site) as tenants:
        tenants["beta"] = BETA | {
            "sandbox_allow": [f"{lab.gateway}:{port}" for port in (11480, CALLBACK_PORT)]
        }
    run(site, tool("langflow-ha"), "secrets", "init")
    before = invocations(site, on)

    answers = await answers_during(lambda: playbook("site.yml"), user, acme)

    assert (set(answers), before - invocations(site, on)) == ({200}, set()), answers
    async with admin_of(site, "beta") as beta:
        assert await run_code(beta, "pass", "hello") == "hello"
