"""The site on the company's PostgreSQL: a promotion, a restore, retention and a refused change of the database."""

import asyncio
import json
import time
from functools import partial

import pytest
from lab_commands import run
from lab_fixtures import until
from lab_runs import WAIT_S, started
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.runs import client, count
from langflow_ha.drills.runs.client import counted_runs
from langflow_ha.drills.session import logged_in

pytestmark = pytest.mark.anyio
NAME = "db.company.test"
PSQL = "cd /; runuser -u postgres -- psql -XqtA flows -c"
FILES = "/api/v2/files"
FLOWS = "/api/v1/flows/"
FAILOVER_S = 90


@pytest.fixture
def clients(site, status):
    until(lambda: status()["verdict"]["can_fail_over"], "the cluster is healthy", 900)
    return [node.name for node in site.nodes if "langflow" in node.groups]


@pytest.fixture
def servers(lab, on):
    """The primary, then the standby."""
    found = [node for node in lab.nodes if "company_database" in node.groups]
    return sorted(found, key=lambda node: on(node.name, f"{PSQL} 'SELECT pg_is_in_recovery()'"))


async def new_flow(user, name):
    return await user.call("POST", FLOWS, json={"name": name, "data": {"nodes": [], "edges": []}})


def promote(new, clients, on):
    on(new.name, f"{PSQL} 'SELECT pg_promote()'")
    for name in clients:
        on(
            name,
            f'text=$(sed "s/.* {NAME}/{new.address} {NAME}/" /etc/hosts); echo "$text" > /etc/hosts',
        )


def test_status_does_not_judge_the_database(status, clients, on):
    assert status()["summary"]["external_database"] == {
        "reached_from": clients,
        "redundancy": "unknown",
    }
    on(clients[0], "test ! -e /etc/patroni; test ! -e /usr/bin/etcd")


async def test_a_write_waits_for_a_promotion_and_langflow_keeps_running(
    clients, servers, on, user, code
):
    def starts():
        return [on(name, "systemctl show -p InvocationID langflow") for name in clients]

    (old, new), before = servers, starts()
    on(old.name, "systemctl stop postgresql@17-main")
    write = asyncio.create_task(new_flow(user, code))
    await asyncio.sleep(2)
    waited = not write.done()
    promote(new, clients, on)
    try:
        await write
    finally:
        on(old.name, f"become-standby {new.address}")
    assert waited and code in on(new.name, f"{PSQL} 'SELECT name FROM flow'")
    assert starts() == before


async def test_no_accepted_run_is_lost_in_a_long_failover(site, clients, servers, on, monkeypatch):
    monkeypatch.setattr(client, "ANSWER_S", FAILOVER_S + WAIT_S)
    old, new = servers
    admin = await logged_in(site)
    try:
        async with counted_runs(site, admin) as runs:
            await started([await runs.send(kind, seconds=30) for kind in ("webhook", "background")])
            for send in (runs.webhook, runs.background, runs.sync):
                runs.every(10, partial(send, seconds=5))
            await asyncio.sleep(3)
            await asyncio.to_thread(on, old.name, "systemctl stop postgresql@17-main")
            stopped = time.time()
            try:
                await asyncio.sleep(FAILOVER_S)
                await asyncio.to_thread(promote, new, clients, on)
                await asyncio.sleep(10)
                print(await runs.settle(WAIT_S))
            finally:
                on(old.name, f"become-standby {new.address}")
    finally:
        await admin.close()
    # Requests may fail until the lab's slow checks have noticed. Later ones wait at the balancer.
    refused = [one for one in runs.all if one.sent > stopped + 30 and not one.answered]
    checks = count.planned_work_checks(runs.all, stopped, outage=True)
    checks.append(count.none_of("requests waited for the new primary", refused, stopped))
    assert [f"{check.name}: {check.detail}" for check in checks if not check.ok] == []


async def test_a_restore_returns_to_the_dump(lab, site, clients, servers, on, user, playbook, code):
    def vectors(sql):
        return on(
            servers[0].name, f"{PSQL} 'SET ROLE flows; {sql}'".replace("flows", "flows_kb", 1)
        )

    flow = await new_flow(user, code)
    file = await user.call("POST", FILES, files={"file": (f"{code}.json", json.dumps([code]))})
    vectors(f"CREATE TABLE {code} AS SELECT ARRAY[1, 2]::vector")
    for job in ("full", "files", "flows", "config"):
        on(
            clients[-1],
            f"systemctl start langflow-ha-backup-run@{job}; langflow-ha-backup run {job}",
        )
    await user.call("DELETE", FLOWS + flow["id"])
    await user.call("DELETE", f"{FILES}/{file['id']}")
    vectors(f"DELETE FROM {code}")
    await new_flow(user, f"{code}-later")
    playbook("restore.yml", "-e", f"restore_what=all restore_confirm={lab.name}")
    names = on(servers[0].name, f"{PSQL} 'SELECT name FROM flow'").splitlines()
    assert code in names and f"{code}-later" not in names
    assert await user.call("GET", f"{FILES}/{file['id']}") == [code]
    assert vectors(f"TABLE {code}").strip() == "[1,2]"
    listed = json.loads(run(site, tool("langflow-ha"), "backup", "list", "--json"))
    assert ("database", "replaced") in {(one["kind"], one["type"]) for one in listed["backups"]}


def test_retention_runs_on_a_langflow_node(clients, on):
    on(clients[0], "timeout 100 systemctl start langflow-ha-retention")
    until(
        lambda: "message: deleted" in on(clients[0], "journalctl -u langflow-ha-retention"),
        "its log",
        30,
    )


def test_another_database_is_refused(clients, playbook):
    with pytest.raises(AssertionError, match=r'(?s)database_switch.*CREATE DATABASE "other"'):
        playbook("preflight.yml", "-e", "external_database_name=other")
