"""A tenant is removed. This file runs last, because the others need that tenant."""

import pytest
from lab_tenants import answers_during, declared, invocations, status_of

pytestmark = pytest.mark.anyio


async def test_a_removed_tenant_keeps_its_data(site, on, status, playbook, user, acme, beta, code):
    await beta.add({"name": code, "data": {"nodes": [], "edges": []}})
    with declared(site) as tenants:
        del tenants["beta"]
    with pytest.raises(AssertionError, match="beta runs on this node but is not in `tenants`"):
        playbook("site.yml", "--tags=haproxy")
    before = invocations(site, on)

    answers = await answers_during(
        lambda: playbook("remove_tenant.yml", "-e", "tenant=beta"), user, acme
    )

    assert set(answers) == {200}, answers
    assert {line.split()[1] for line in before - invocations(site, on)} == {
        f"{unit}@beta.service" for unit in ("langflow", "langflow-ha-runs", "langflow-ha-egress")
    }
    # The balancers no longer have a certificate for its name.
    assert await status_of(beta) == "ConnectError"
    for node in site.nodes:
        assert on(node.name, "find /etc/langflow /etc/langflow-ha/tls -name 'beta.*'") == ""
    summary = status()["summary"]
    assert [row["name"] for row in summary["tenants"]] == ["acme"]
    query = "runuser -u postgres -- psql -XAtq tenant_beta -c 'SELECT name FROM flow'"
    assert code in on(summary["postgresql_primaries"][0], f"cd /; {query}").split()
