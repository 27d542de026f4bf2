"""cluster_members keeps the order, picks the right address, and names a host that has none."""

from pathlib import Path

import pytest
from hypothesis import given, strategies
from langflow_ha.controller.filters import addresses
from langflow_ha.controller.filters.members import (
    MEMBER_NAME,
    MemberError,
    cluster_members,
    dns_name,
    inventory_name,
    member_name,
    nodes_with_groups,
)

HOSTS = {
    "n1": {"ansible_host": "198.18.10.11"},
    "n2": {"ansible_host": "203.0.113.2", "cluster_address": "198.18.10.12"},
    "n3": {"ansible_host": ""},
}


def test_cluster_address_wins_and_order_is_kept() -> None:
    assert cluster_members(["n2", "n1"], HOSTS) == [
        {"name": "n2", "address": "198.18.10.12"},
        {"name": "n1", "address": "198.18.10.11"},
    ]


def test_an_empty_group_has_no_members() -> None:
    assert cluster_members([], HOSTS) == []


@pytest.mark.parametrize(
    ("name", "message"),
    [
        ("n3", "the cluster address of n3 is not known"),
        ("n9", "host n9 is in a group"),
    ],
)
def test_host_without_address_is_named(name: str, message: str) -> None:
    with pytest.raises(MemberError, match=message):
        cluster_members(["n1", name], HOSTS)


def test_a_host_given_by_name_has_its_recorded_address(tmp_path: Path) -> None:
    addresses.record(tmp_path, "lf1.corp.example.org", "198.18.10.11")
    addresses.record(tmp_path, "lf2", "198.18.10.2")
    addresses.record(tmp_path, "lf2", "198.18.10.12")
    file = tmp_path / addresses.FILE
    # As an editor on Windows saves it.
    file.write_bytes(b"\xef\xbb\xbf" + file.read_bytes().replace(b"\n", b"\r\n"))
    here = {"inventory_dir": str(tmp_path)}
    hosts = {
        "lf1.corp.example.org": here,
        "lf2": here | {"ansible_host": "lf2.corp.example.org"},
        "198.18.10.13": here,
    }
    found = [member["address"] for member in cluster_members(hosts, hosts)]
    assert found == ["198.18.10.11", "198.18.10.12", "198.18.10.13"]


def test_only_a_host_named_by_its_address_gets_another_dns_name() -> None:
    assert [dns_name(name) for name in ("n1", "198.18.10.13")] == ["n1", "ip-198-18-10-13"]


@pytest.mark.parametrize(
    ("host", "member"),
    [
        ("n1", "n1"),
        ("DB_1.Corp.example.org", "DB_1.Corp.example.org"),
        ("x" * 63, "x" * 63),
        ("lf1." + "subdomain." * 6 + "org", "lf1-subdomain-subdom-cea811df"),
        ("LangFlow VM (prod)", "langflow-vm-prod-beb1da60"),
        ("节点", "node-2410d860"),
    ],
)
def test_member_names_stay_compatible_with_running_clusters(host: str, member: str) -> None:
    assert member_name(host) == member


@given(strategies.lists(strategies.text(min_size=1, max_size=80), min_size=1, unique=True))
def test_every_host_gets_a_valid_member_name_of_its_own(hosts: list[str]) -> None:
    members = [member_name(host) for host in hosts]
    assert all(MEMBER_NAME.fullmatch(member) for member in members)
    assert [inventory_name(member, hosts) for member in members] == hosts


def test_the_address_of_a_host_with_spaces_in_its_name_is_recorded(tmp_path: Path) -> None:
    addresses.record(tmp_path, "LangFlow VM 1", "198.18.10.11")
    hosts = {"LangFlow VM 1": {"inventory_dir": str(tmp_path)}}
    assert cluster_members(hosts, hosts) == [
        {"name": member_name("LangFlow VM 1"), "address": "198.18.10.11"}
    ]


def test_a_node_shows_its_groups_and_pools_but_not_monitoring():
    n1, n2 = cluster_members(["n1", "n2"], HOSTS)
    members = {"cluster": [n2, n1], "langflow": [n1, n2], "etcd": [n1], "monitoring": [n1]}
    assert nodes_with_groups(members, {"runner": ["n2"]}) == [
        n2 | {"groups": ["cluster", "langflow", "langflow_runner"]},
        n1 | {"groups": ["cluster", "langflow", "etcd"]},
    ]
