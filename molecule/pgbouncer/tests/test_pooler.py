"""With `pgbouncer_enabled`, every LangFlow uses the database through the primary's PgBouncer. The tests run in order."""

import asyncio
import re
import time

import pytest
from lab_code import run_code
from lab_fixtures import until
from lab_load import none_lost, steady_runs
from lab_tenants import CALLBACK_PORT, answers_during, declared

pytestmark = pytest.mark.anyio

SESSION = """
import psycopg
from lfx.services.deps import get_settings_service
with psycopg.connect(get_settings_service().settings.database_url) as link:
    query = "SELECT current_user, ssl, inet_client_port() FROM pg_stat_ssl WHERE pid = pg_backend_pid()"
    message.text = " ".join(map(str, (link.info.port, *link.execute(query).fetchone())))
"""


def psql(on, node, query):
    return on(node, f'runuser -u postgres -- psql -XAtc "{query}"').split()


def sockets(on, node, selection, unit):
    """Return the local ports of a unit's established connections."""
    lines = on(node, f"ss -Htn --cgroup state established '{selection}'").splitlines()
    return {line.split()[2].rpartition(":")[2] for line in lines if f"/{unit}" in line}


@pytest.fixture
def primary(site, on):
    members = [node.name for node in site.nodes if "postgresql" in node.groups]
    (found,) = (n for n in members if psql(on, n, "SELECT pg_is_in_recovery()") == ["f"])
    return found


def pooled(on, primary):
    return sockets(on, primary, "dport = :5432", "langflow-ha-pooler.service")


@pytest.fixture
def switch(lab, site, playbook, user, acme):
    """Sets `pgbouncer_enabled` and deploys it; returns the responses that users got meanwhile."""

    with declared(site) as tenants:
        tenants["acme"]["sandbox_allow"] = [f"{lab.gateway}:{CALLBACK_PORT}"]

    def deploy(value):
        settings = site.inventory / "group_vars/all/pgbouncer.yml"
        settings.write_text(f"pgbouncer_enabled: {value}\n")
        return answers_during(lambda: playbook("site.yml"), user, acme)

    return deploy


async def test_turning_it_on_fails_no_request(switch):
    answers = await switch("true")
    assert set(answers) == {200}, answers


async def test_flows_run_through_pgbouncer(user, acme, on, primary):
    for client, owner in ((user, "langflow"), (acme, "tenant_acme")):
        port, role, tls, origin = (await run_code(client, SESSION)).split()
        assert (port, role, tls) == ("6432", owner, "True")
        assert origin in pooled(on, primary)


@pytest.mark.parametrize("unit", ["langflow.service", "langflow@acme.service"])
async def test_an_idle_langflow_holds_no_connection(user, acme, on, unit):
    # A run also uses the engine for telemetry.
    for client in (user, acme):
        assert await run_code(client, "message.text = 'ran'") == "ran"
    for node in ("n1", "n2"):
        assert unit in on(node, "ss -Htln --cgroup"), "ss does not name the unit's sockets"
        assert not sockets(on, node, "dport = :5432", unit)
        # Health checks and LangFlow's timers open short-lived connections.
        until(
            lambda node=node: not sockets(on, node, "dport = :6432", unit),
            f"{unit} on {node} has no database connection",
            60,
        )


async def test_systemd_restarts_a_dead_pgbouncer(user, on, primary):
    show = "systemctl show -P MainPID langflow-ha-pooler"
    before = on(primary, show).strip()
    on(primary, "systemctl kill --signal=KILL langflow-ha-pooler")
    until(lambda: on(primary, show).strip() not in (before, "0"), "a new PgBouncer runs")
    assert await run_code(user, "message.text = 'ran'") == "ran"


def test_the_verdict_is_no_while_the_standbys_have_no_pgbouncer(site, on, status, primary):
    standbys = [n.name for n in site.nodes if "postgresql" in n.groups and n.name != primary]
    until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")
    try:
        for node in standbys:
            on(node, "systemctl stop langflow-ha-pooler")
        reason = f"without {primary}: PgBouncer is not running"
        until(lambda: reason in str(status()["verdict"]["because"]), "a no for PgBouncer")
    finally:
        for node in standbys:
            on(node, "systemctl start langflow-ha-pooler")
    until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")


async def test_a_slow_failover_under_load_loses_no_run(site, on, status, primary):
    """PostgreSQL and Patroni die. Their PgBouncer lives on, and must not keep its clients."""

    def successors():
        return set(status()["summary"]["postgresql_primaries"]) - {primary}

    def signal_standbys(name):
        for node in site.nodes:
            if "postgresql" in node.groups and node.name != primary:
                on(node.name, f"systemctl kill --kill-whom=main --signal={name} patroni")

    until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster")
    async with steady_runs(site, ["acme"]) as senders:
        await asyncio.sleep(20)
        assert all(any(run.starts and not run.ends for run in runs.all) for runs in senders)
        assert pooled(on, primary)
        try:
            crash = "systemctl kill --signal=KILL patroni || true; systemctl stop patroni"
            try:
                await asyncio.to_thread(signal_standbys, "STOP")
                await asyncio.to_thread(on, primary, crash)
                fault_at = time.monotonic()
                # Longer than a run's lease, and than LangFlow's own of 45 s.
                await asyncio.sleep(50)
            finally:
                await asyncio.to_thread(signal_standbys, "CONT")
            (successor,) = await asyncio.to_thread(until, successors, "a new primary")
            print(f"status shows {successor} as primary after {time.monotonic() - fault_at:.0f} s")
            await asyncio.to_thread(until, lambda: pooled(on, successor), "its PgBouncer serves")
            await none_lost(senders)
        finally:
            await asyncio.to_thread(on, primary, "systemctl start patroni")
    until(lambda: status()["verdict"]["can_fail_over"], "the previous primary is a standby", 600)


def test_a_second_run_changes_nothing(playbook):
    assert set(re.findall(r"changed=(\d+)", playbook("site.yml"))) == {"0"}


async def test_turning_it_off_fails_no_request(switch, user, on, primary):
    answers = await switch("false")
    assert set(answers) == {200}, answers
    assert (await run_code(user, SESSION)).startswith("5432 ")
    assert not on(primary, "ss -Htln 'sport = :6432'")
