"""Two full sites, and the delay between them. molecule/tenantsites measures it on nodes."""

import pytest
from langflow_ha.controller.containers.model import LabError
from langflow_ha.dev.lab import inventory, link
from langflow_ha.dev.lab.model import plan


def test_only_packets_between_the_sites_are_delayed():
    north = "198.18.10.100,198.18.10.11,198.18.10.12,198.18.10.13"
    south = "198.18.10.101,198.18.10.14,198.18.10.15,198.18.10.16"
    ends = [(rule[2], rule[4]) for rule in link.rules(plan("t", "fullsites"))]
    assert ends == [(north, south), (south, north)]


def test_one_site_has_no_link():
    with pytest.raises(LabError, match="has one site"):
        link.rules(plan("t"))


def test_a_full_site_has_valkey_and_monitoring():
    groups = inventory.hosts(plan("t", "fullsites"), "south")["all"]["children"]
    assert list(groups["valkey"]["hosts"]) == ["b1", "b2", "b3"]
    assert list(groups["monitoring"]["hosts"]) == ["b1"]
