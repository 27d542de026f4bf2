"""Each tenant has its row in `status`, its label in Prometheus, and a daemon that settles its orphaned runs."""

from __future__ import annotations

import json
import shlex
import ssl
import subprocess
import uuid
from collections.abc import Callable, Iterator
from importlib.resources import files
from typing import Any

import httpx
import pytest
from lab_fixtures import until
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio

On = Callable[..., str]
Status = Callable[[], dict[str, Any]]
Query = Callable[[str], list[dict[str, str]]]
NODES = {"acme": ["n1", "n2"], "beta": ["n2", "n3"]}
INSTANCES = {(tenant, node) for tenant, nodes in NODES.items() for node in nodes}


def rows(status: Status) -> dict[str, dict[str, Any]]:
    return {row["name"]: row for row in status()["summary"]["tenants"]}


@pytest.fixture(scope="module")
def query(site: Site) -> Iterator[Query]:
    """Returns the labels of each series that an expression finds."""
    assert site.lab
    command = [tool("langflow-ha"), "secrets", "show", "monitoring", "-i", str(site.inventory)]
    command += ["--vault-password-file", str(site.lab / "vault-password")]
    password = subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()
    node = next(node for node in site.nodes if "monitoring" in node.groups)
    with httpx.Client(
        base_url=f"https://{node.cluster_address}:9090",
        auth=("operator", password),
        verify=ssl.create_default_context(cafile=str(site.ca_file)),
        timeout=30,
        trust_env=False,
    ) as http:

        def ask(expression: str) -> list[dict[str, str]]:
            answer = http.get("/api/v1/query", params={"query": expression}).raise_for_status()
            return [series["metric"] for series in answer.json()["data"]["result"]]

        yield ask


def test_status_has_a_row_for_each_tenant(status: Status) -> None:
    until(lambda: {n: row["ready"] for n, row in rows(status).items()} == NODES, "all are ready")
    for name, row in rows(status).items():
        assert (row["host"], row["serving"]) == (f"{name}.lab.test", NODES[name][0])


def test_a_tenant_without_a_standby_rules_out_a_failover(
    status: Status, on: On, query: Query
) -> None:
    try:
        on("n3", "systemctl stop langflow@beta")
        until(lambda: rows(status)["beta"]["ready"] == ["n2"], "the balancers have noticed")
        assert [why for why in status()["verdict"]["because"] if "tenant" in why] == [
            "without n2: tenant beta has no LangFlow that is ready and in traffic"
        ]
        pending = 'ALERTS{alertname="LangflowTenantWithoutStandby",tenant="beta"}'
        until(lambda: query(pending), "a pending alert")
    finally:
        on("n3", "systemctl start --no-block langflow@beta")
    until(lambda: rows(status)["beta"]["ready"] == NODES["beta"], "the standby is back", 600)


@pytest.mark.parametrize("job", ["tenant", "tenant_runs"])
def test_prometheus_scrapes_each_instance_with_its_tenant(query: Query, job: str) -> None:
    def scraped() -> set[tuple[str, str]]:
        return {(labels["tenant"], labels["node"]) for labels in query(f'up{{job="{job}"}} == 1')}

    until(lambda: scraped() == INSTANCES, f"all targets of {job} are up")


def test_only_the_backends_of_a_tenant_have_its_label(query: Query) -> None:
    backends = until(lambda: query('haproxy_backend_sessions_total{job="haproxy"}'), "a scrape")
    found = {labels["proxy"]: labels.get("tenant", "") for labels in backends}
    assert found == {proxy: proxy.partition(".")[2] for proxy in found}
    assert set(found.values()) == {"", *NODES}


async def test_a_run_of_an_ended_langflow_is_declared_lost(
    acme: Client, status: Status, on: On, code: str
) -> None:
    (primary,) = status()["summary"]["postgresql_primaries"]
    until(lambda: rows(status)["acme"]["serving"], "acme is served")

    def sql(text: str) -> str:
        return on(
            primary, f"runuser -u postgres -- psql -XAtq tenant_acme -c {shlex.quote(text)}"
        ).strip()

    text = (files("langflow_ha.drills") / "data/echo_flow.json").read_text("utf-8")
    flow = await acme.add({"name": code, "data": json.loads(text)["data"]})
    body = {"flow_id": flow.id, "input_value": code, "mode": "background"}
    real = (await acme.call("POST", "/api/v2/workflows", json=body))["job_id"]
    owner = f"SELECT job_metadata::jsonb ->> 'langflow_ha_run_by' FROM job WHERE job_id = '{real}'"
    process = until(lambda: sql(owner), "the run is claimed")
    _, start, node = process.split("/")
    assert start == on(node, "systemctl show -P InvocationID langflow@acme").strip()

    # The same run once more, as if an ended process on that node had been executing it.
    orphan = uuid.uuid4()
    sql(
        f"""SET application_name = '{process.replace(start, "0" * 32)}';
        INSERT INTO job SELECT (jsonb_populate_record(job, jsonb_build_object('job_id', '{orphan}', 'status', 'in_progress',
          'job_metadata', jsonb_build_object('request', job_metadata::jsonb -> 'request')))).* FROM job WHERE job_id = '{real}'"""
    )
    until(
        lambda: sql(f"SELECT status FROM job WHERE job_id = '{orphan}'") == "failed",
        "the run has failed",
    )
    journal = "cat /var/lib/langflow-ha-runs@acme/events.jsonl"
    until(lambda: str(orphan) in on(node, journal), "the daemon has recorded it")
    await acme.call("DELETE", f"/api/v1/flows/{flow.id}")
