"""cluster_members: order kept, the right address chosen, the host named when there is none."""

from pathlib import Path

import pytest
from langflow_ha.controller.filters import addresses
from langflow_ha.controller.filters.members import MemberError, cluster_members, dns_name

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


def test_no_group_is_no_members() -> None:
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
