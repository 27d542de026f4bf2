"""Users reach the site through the company's load balancer, also during planned work and after a node loss."""

import asyncio
from functools import partial

import pytest
from lab_commands import run
from lab_fixtures import until
from lab_runs import all_finish_once
from lab_user import ordinary_user_of
from langflow_ha.controller.drill.runs.client import witnessed
from langflow_ha.controller.drill.session import logged_in
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio


@pytest.fixture
def active(status):
    """The active balancer, once the cluster is healthy."""

    def healthy():
        found = status()
        return found["verdict"]["can_fail_over"] and found["summary"]["vip_owners"]

    (name,) = until(healthy, "the cluster is healthy", 900)
    return name


def test_only_the_active_balancer_is_ready_and_none_has_keepalived(site, on, active):
    balancers = [node.name for node in site.nodes if "balancer" in node.groups]
    ask = "curl -s --noproxy '*' http://127.0.0.1:8407/ready"
    until(lambda: [n for n in balancers if on(n, ask).strip() == "yes"] == [active], "one is ready")
    for name in balancers:
        on(name, "test ! -e /usr/sbin/keepalived")
        assert f"{site.vip4}/" not in on(name, "ip address")


async def test_an_ordinary_user_runs_a_model_flow(lab, user, code):
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    async with ordinary_user_of(user) as client:
        flow = await starters.add(client, starters.BASIC_PROMPTING, server, code)
        for send in (client.stream, client.run_in_editor):
            assert (await send(flow, code)).text == f"You said: {code}"


async def test_maintenance_of_the_active_balancer_loses_no_run(site, on, status, playbook, active):
    def maintenance(state):
        playbook("maintenance.yml", "-e", f"maintenance_node={active} maintenance_state={state}")

    admin = await logged_in(site)
    try:
        async with witnessed(site, admin) as runs:
            runs.every(4, partial(runs.sync, seconds=15))
            runs.every(4, partial(runs.stream, seconds=15))
            await asyncio.to_thread(maintenance, "on")
            await asyncio.to_thread(on, active, "systemctl restart haproxy")
            await all_finish_once(runs)
    finally:
        await admin.close()
        maintenance("off")
    (successor,) = status()["summary"]["vip_owners"]
    assert successor != active


def test_the_site_survives_a_power_loss_of_the_active_balancer(site, status, active):
    options = "--drill=vip-power --repeat=1 --integrity=never --safety-only --load=auto"
    print(run(site, tool("langflow-ha"), "drill", "run", *options.split()))
    (successor,) = status()["summary"]["vip_owners"]
    assert successor != active
