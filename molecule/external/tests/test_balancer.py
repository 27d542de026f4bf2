"""Users reach the site through the company's load balancer, also during planned work and after a node loss."""

import asyncio
import ssl
import subprocess
from contextlib import contextmanager
from functools import partial

import httpx
import pytest
from lab_commands import run
from lab_fixtures import until
from lab_runs import all_finish_once
from lab_user import ordinary_user_of
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.runs.client import counted_runs
from langflow_ha.drills.session import logged_in

pytestmark = pytest.mark.anyio
# A lab's disks are the host's. The scenario has crashed LangFlow on purpose, and its offline upgrades gave clients 503.
CRITICAL = 'ALERTS{alertstate="firing",severity="critical",alertname!~"Langflow(DiskFilling|CrashLoop|ErrorBudgetBurn)"}'


@pytest.fixture
def active(status):
    """The active balancer, once the cluster is healthy."""

    def healthy():
        found = status()
        return found["verdict"]["can_fail_over"] and found["summary"]["vip_owners"]

    (name,) = until(healthy, "the cluster is healthy", 900)
    return name


@pytest.fixture
def query(lab):
    """Asks Prometheus."""
    (node,) = (node for node in lab.nodes if "monitoring" in node.groups)
    vault = Vault(paths(lab.inventory)[0], lab.vault_password_file).read()
    login = ("operator", vault["secret_monitoring_password"])
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    with httpx.Client(verify=trust, auth=login, timeout=30, trust_env=False) as client:
        url = f"https://{node.address}:9090/api/v1/query"
        yield lambda text: client.get(url, params={"query": text}).json()["data"]["result"]


@contextmanager
def editor_tab(site, directory):
    """Poll on one HTTP/2 connection, and check that it was replaced without an error. httpx cannot follow a GOAWAY."""
    log = directory / "tab"
    form = "%{stderr}%{http_version} %{http_code} %{num_connects}\n"
    options = ["--silent", "--http2", "--noproxy", "*", "--rate", "1/s", "--write-out", form]
    command = ["curl", *options, "--cacert", str(site.ca_file), f"{site.url}/health?[1-3600]"]

    def answers():
        return [line.split() for line in log.read_text().split("\n")[:-1]]

    with (
        log.open("w") as output,
        subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=output) as tab,
    ):
        try:
            until(answers, "the tab's first answer", 30)
            yield
            until(lambda: sum(int(new) for *_, new in answers()) > 1, "the tab reconnects", 30)
        finally:
            tab.kill()
    assert {(version, code) for version, code, _ in answers()} == {("2", "200")}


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


def test_no_alert_fires_while_the_monitoring_node_cannot_reach_itself(
    site, playbook, query, active, tmp_path
):
    if active != "n1":
        with editor_tab(site, tmp_path):
            playbook("switchover.yml", "-e", "switchover_what=vip")
    # Longer than the alert waits.
    failing = 'max_over_time(probe_success{job="probe_api",node=""}[30s]) == 0'
    until(lambda: query(failing), "n1's probe fails at the load balancer", 90)
    assert [one["metric"] for one in query(CRITICAL)] == []


def test_the_flow_exporter_reads_the_external_database(query):
    until(lambda: query("langflow_exporter_up == 1"), "a flow exporter is up", 90)


async def test_maintenance_of_the_active_balancer_loses_no_run(
    site, on, status, playbook, active, tmp_path
):
    def maintenance(state):
        return playbook(
            "maintenance.yml", "-e", f"maintenance_node={active} maintenance_state={state}"
        )

    admin = await logged_in(site)
    try:
        async with counted_runs(site, admin) as runs:
            runs.every(4, partial(runs.sync, seconds=15))
            runs.every(4, partial(runs.stream, seconds=15))
            with editor_tab(site, tmp_path):
                output = await asyncio.to_thread(maintenance, "on")
            assert "Connections are still open" not in output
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
