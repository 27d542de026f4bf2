"""Tenants: valid ones pass, and each mistake gets exactly one finding."""

from functools import cache
from typing import Any

import pytest
from langflow_ha.controller.filters.tenants import resolve
from langflow_ha.controller.preflight.checks import pair
from langflow_ha.controller.preflight.model import Site, World
from langflow_ha.controller.secrets.catalogue import generators

from tests.controller.preflight.test_inventory import Inventory, good, message, specs
from tests.controller.preflight.test_nodes import judge, listener, record

__all__ = ["good"]

ACME = {"name": "acme", "number": 1, "host": "acme.example.org", "nodes": ["n1", "n2"]}
BETA = {"name": "beta", "number": 2, "host": "beta.example.org"}
OWN = {"certificate_file": "/pki/wildcard.crt", "private_key_file": "/pki/good.key"}


@cache
def secrets() -> dict[str, str]:
    made = generators(["acme", "beta"])
    return {name: make() for name, make in made.items() if name.startswith("secret_tenant_")}


def findings(inventory: Inventory, beta: Any, **settings: Any) -> list[str]:
    for name, value in {**secrets(), "tenants": [ACME, beta], **settings}.items():
        inventory.set(name, value)
    return [message(problem) for problem in inventory.problems()]


def test_valid_tenants_pass(good: Inventory) -> None:
    beta = BETA | OWN | {"sandbox_allow": "api.example.org", "environment": {"A": 1}}
    assert findings(good, beta, secret_tenant_beta_token_key="") == []


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"name": "acme"}, "name of tenant acme = acme: is also the name of tenant acme"),
        ({"number": "1"}, "is also the number of tenant acme"),
        ({"host": "ACME.example.org"}, "is also the host of tenant acme"),
        ({"host": "langflow.example.org"}, "is also the host of the site"),
        ({"bucket": "tenant-acme"}, "is also the bucket of tenant acme"),
        ({"bucket": "langflow"}, "is also the bucket of the site"),
        ({"name": "be-ta"}, "name of tenant #2 = be-ta: is not 2 to 16"),
        ({"name": "beta\n"}, "is not 2 to 16"),
        ({"host": "beta.example.org:443"}, "is not a host name"),
        ({"number": 100}, "from 1 to 99"),
        ({"memory": "2G"}, "memory of tenant beta: is an unknown key"),
        ({"memory_max": 2048}, "is not a size"),
        ({"cpu_quota": 1}, "is not a percentage"),
        ({"repeatable_flows": ["invoices"]}, "is not a list of flow IDs"),
        ({"sandbox_allow": ["https://example.org"]}, "sandbox_allow of tenant beta = https://"),
        ({"nodes": ["n1", "n9"]}, "does not have n9"),
        ({"nodes": ["n1", "n1"]}, "names a host twice"),
        ({"nodes": "n1"}, "a tenant with one node"),
        ({"environment": {"A B": "x"}}, "A B: is not the name of an environment variable"),
        ({"environment": ["KEY=hidden"]}, "= (list): is not a mapping"),
        (OWN | {"certificate_file": "/pki/none"}, "no such file"),
        (
            OWN | {"certificate_file": "/pki/good.crt"},
            "not valid for the public name beta.example.org",
        ),
        (OWN | {"private_key_file": "/pki/other.key"}, "is not the key of the first certificate"),
        ({"database_connections": 30}, "8 LangFlow workers open 310 connections and the kit 21"),
    ],
)
def test_a_bad_entry_is_refused(good: Inventory, change: dict[str, Any], expected: str) -> None:
    (found,) = findings(good, BETA | change)
    assert expected in found


def test_an_incomplete_entry_is_refused(good: Inventory) -> None:
    assert findings(good, "beta") == ["tenants = beta: is not a mapping"]
    assert findings(good, {"name": "beta", "number": 2}) == ["host of tenant beta: is not set"]


def test_nfs_is_refused(good: Inventory) -> None:
    assert any("need object storage" in m for m in findings(good, BETA, storage_backend="nfs"))


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        ("key", "short", "is not a Fernet key"),
        ("token_key", "", "is not set"),
        ("database_password", "secret_tenant_acme_database_password", "has the same value as"),
    ],
)
def test_a_bad_secret_is_refused(good: Inventory, kind: str, value: str, expected: str) -> None:
    change = {f"secret_tenant_beta_{kind}": secrets().get(value, value)}
    (found,) = findings(good, BETA, gateway_verify_tokens=True, **change)
    assert expected in found


def test_a_pair_needs_the_same_tenants_and_keys() -> None:
    def site(tenant: dict[str, Any], key: str) -> Site:
        variables = {"tenants": [tenant], "secret_tenant_acme_key": key}
        return Site("s", {"n1": variables}, {}, specs(), (), World())

    north = site(ACME, "a")
    assert not list(pair.tenants(north, site(ACME | {"nodes": ["b1"]}, "a")))
    assert "number 3" in next(pair.tenants(north, site(ACME | {"number": 3}, "a"))).reason
    assert [p.variable for p in pair.keys(north, site(ACME, "b"))] == ["secret_tenant_acme_key"]


def test_a_node_needs_memory_free_ports_and_haproxy_2_8() -> None:
    node, tenants = record(1), [resolve(ACME | {"requests": 5}, [])]
    node["node"] |= {"tenants": tenants, "balanced_tenants": tenants}
    seen = node["observation"]
    seen["listeners"].append(listener(17010, "198.18.10.11", "langflow@acme.service", "python"))
    assert judge({"n1": node}) == []
    seen["listeners"].append(listener(17016, "0.0.0.0", "other.service", "other"))
    seen["memory_mb"], seen["os"]["codename"] = 6000, "bookworm"
    assert [p.check for p in judge({"n1": node}, skip=["os"])] == ["memory", "port", "tenants"]
