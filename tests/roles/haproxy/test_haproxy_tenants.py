"""Routing by host name, with a real HAProxy in front of fake LangFlows."""

import shutil
from contextlib import ExitStack

import pytest

from tests.support.fake_langflow import SCRIPT_PATH, TOKEN, LangFlow
from tests.support.real_haproxy import configuration, edge, free_port, until

ACME = {"host": "acme.test"}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    directory, port = tmp_path_factory.mktemp("tenants"), free_port()
    configuration(directory)
    (directory / "tenants").mkdir()
    shutil.copy(directory / "edge.pem", directory / "tenants/acme.pem")
    tenant = ACME | {"name": "acme", "port": port, "nodes": ["n2", "n1"]}
    tenant |= {"requests": 0, "requests_per_credential": 0}
    with ExitStack() as stack:
        fakes = [stack.enter_context(LangFlow(f"acme{n}", (f"127.0.0.{n}", port))) for n in (1, 2)]
        settings = {"haproxy_tenants": [tenant], "haproxy_tls_directory": str(directory)}
        yield stack.enter_context(edge(directory, 2, **settings)), fakes


def served_by(balancer, host):
    return balancer.client.get("/api/v1/flows/", headers={"host": host}).headers.get("x-node")


@pytest.mark.parametrize("host", ["acme.test", "ACME.Test:443", "acme.test."])
def test_the_host_name_chooses_the_tenants_active_node(site, host):
    until(lambda: served_by(site[0], host) == "acme2", "the active node serves")


def test_other_names_reach_the_first_langflow(site):
    assert served_by(site[0], "x.acme.test") in ("n1", "n2")


def test_a_tenant_is_drained_alone_or_with_its_node(site):
    balancer, _ = site
    for name, first_langflow in [("n2/acme", "UP"), ("n2", "DRAIN")]:
        balancer.command.drain(name, 1)
        until(lambda: served_by(balancer, "acme.test") == "acme1", "the standby serves")
        assert balancer.stats("langflow", "n2")["status"].startswith(first_langflow)
        with pytest.raises(balancer.command.RefusedError, match="tenant acme"):
            balancer.command.spare("n1", 0)
        balancer.command.undrain(name)
        until(lambda: served_by(balancer, "acme.test") == "acme2", "the active node serves")


def test_a_tenant_stays_drained_on_a_node_in_maintenance(site):
    balancer, _ = site
    balancer.command.drain("n2", 1)
    balancer.command.undrain("n2/acme")
    state = balancer.stats("langflow.acme", "n2")["status"]
    balancer.command.undrain("n2")
    until(lambda: served_by(balancer, "acme.test") == "acme2", "the active node serves")
    assert state.startswith("DRAIN")


def test_a_tenant_does_not_fill_the_cache_of_another(site):
    balancer, fakes = site
    for headers in (ACME, {}):
        assert balancer.client.get(SCRIPT_PATH, headers=headers).status_code == 200
    assert [sum(n.seen[SCRIPT_PATH] for n in nodes) for nodes in (fakes, balancer.nodes)] == [1, 1]


def test_tenants_langflow_checks_the_login_of_a_large_upload(site):
    balancer, fakes = site
    headers = ACME | {"authorization": TOKEN}
    answer = balancer.client.post("/api/v1/files/x", headers=headers, content=b"x" * 2**25)
    assert answer.status_code == 200
    login_checks = [
        sum(n.seen["/api/v1/users/whoami"] for n in ns) for ns in (fakes, balancer.nodes)
    ]
    assert login_checks == [1, 0]
