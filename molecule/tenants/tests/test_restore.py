"""One tenant is restored alone, while another keeps its rows and serves every request."""

from __future__ import annotations

import asyncio
import json
import shlex
from collections.abc import Callable
from uuid import uuid4

import pytest
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site

pytestmark = pytest.mark.anyio


async def flow_ids(client: Client) -> set[str]:
    flows = await client.call("GET", "/api/v1/flows/", params={"header_flows": True})
    return {flow["id"] for flow in flows}


async def add_flow(client: Client) -> str:
    return (await client.add({"name": f"restore-{uuid4()}", "data": {"nodes": [], "edges": []}})).id


async def test_a_tenant_is_restored_alone(
    site: Site, on: Callable[..., str], acme: Client, beta: Client, playbook: Callable[..., str]
) -> None:
    def sql(node: str, query: str, role: str = "postgres") -> str:
        psql = f"runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1 -U {role} -d {role}"
        return on(node, f"cd /; {psql} -c {shlex.quote(query)}").strip()

    databases = [node.name for node in site.nodes if "postgresql" in node.groups]
    (primary,) = (node for node in databases if sql(node, "SELECT pg_is_in_recovery()") == "f")
    flow, content = await add_flow(acme), uuid4().hex
    upload = {"file": (f"{content}.txt", content.encode())}
    file = (await acme.call("POST", "/api/v2/files", files=upload))["id"]
    for job in ("diff", "files", "flows"):
        await asyncio.to_thread(on, primary, f"systemctl start langflow-ha-backup-run@{job}")
    told = json.loads(on(primary, "langflow-ha-backup list"))
    recent = {state["kind"] for state in told["states"] if state["young"]}
    assert recent >= {f"{kind}.{name}" for kind in ("files", "flows") for name in ("acme", "beta")}
    on(primary, f"ls /var/lib/langflow-ha-backup/flows.acme/*/{flow}.json")
    moment = sql(primary, "SELECT to_json(now()) #>> '{}'").replace("T", " ")

    await acme.call("DELETE", f"/api/v1/flows/{flow}")
    await acme.call("DELETE", f"/api/v2/files/{file}")
    later, betas = await add_flow(acme), await add_flow(beta)
    rows = "SELECT md5(string_agg(f::text, '' ORDER BY id)) FROM flow f"
    before = sql(primary, rows, "tenant_beta")
    choice = {"tenant": "acme", "restore_type": "time", "restore_target": moment}
    options = ("restore_tenant.yml", "-e", json.dumps(choice | {"restore_confirm": site.name}))

    assert "only that tenant stops" in await asyncio.to_thread(playbook, *options, "--check")
    assert flow not in await flow_ids(acme)

    restore = asyncio.create_task(asyncio.to_thread(playbook, *options))
    served = 0
    try:
        while not restore.done():
            assert betas in await flow_ids(beta)
            served += 1
            await asyncio.sleep(0.5)
    finally:
        await restore
    assert served
    assert sql(primary, rows, "tenant_beta") == before

    # The balancers need a few checks to see the tenant again.
    headers = {"Authorization": f"Bearer {acme.token}"}
    for _ in range(60):
        download = await acme.http.get(f"/api/v2/files/{file}", headers=headers)
        if download.status_code != 503:
            break
        await asyncio.sleep(1)
    assert (download.status_code, download.text) == (200, content)
    assert {flow, later} & await flow_ids(acme) == {flow}
    open_to_beta = "has_database_privilege('tenant_beta', oid, 'CONNECT')"
    found = sql(primary, f"SELECT {open_to_beta} FROM pg_database WHERE datname ~ '^tenant_acme'")
    assert len(found.split()) >= 4, "the replaced databases are kept"
    assert set(found.split()) == {"f"}
