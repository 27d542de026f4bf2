"""The site on the company's PostgreSQL: a promotion, a restore, retention and a refused change of the database."""

import asyncio
import json

import pytest
from lab_commands import run
from lab_fixtures import until
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio
NAME = "db.company.test"
PSQL = "cd /; runuser -u postgres -- psql -XqtA flows -c"
FLOWS = "/api/v1/flows/"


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
    on(new.name, f"{PSQL} 'SELECT pg_promote()'")
    for name in clients:
        on(
            name,
            f'text=$(sed "s/.* {NAME}/{new.address} {NAME}/" /etc/hosts); echo "$text" > /etc/hosts',
        )
    try:
        await write
    finally:
        on(old.name, f"become-standby {new.address}")
    assert waited and code in on(new.name, f"{PSQL} 'SELECT name FROM flow'")
    assert starts() == before


async def test_a_restore_returns_to_the_dump(lab, site, clients, servers, on, user, playbook, code):
    flow = await new_flow(user, code)
    for job in ("full", "files", "flows", "config"):
        on(
            clients[-1],
            f"systemctl start langflow-ha-backup-run@{job}; langflow-ha-backup run {job}",
        )
    await user.call("DELETE", FLOWS + flow["id"])
    await new_flow(user, f"{code}-later")
    playbook("restore.yml", "-e", f"restore_what=all restore_confirm={lab.name}")
    names = on(servers[0].name, f"{PSQL} 'SELECT name FROM flow'").splitlines()
    assert code in names and f"{code}-later" not in names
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
