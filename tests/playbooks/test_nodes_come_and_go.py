"""Replacing and removing a node: the refusals and the order of the steps."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.site_playbook import Leaving

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]


@pytest.fixture
def site(tmp_path: Path, facts: Path) -> Leaving:
    made = Leaving(tmp_path, facts)
    made.make()
    return made


def position(site: Leaving, call: str) -> int:
    return [line.strip() for line in site.log].index(call)


def test_removed_node_switches_over_then_stops_then_leaves_etcd_and_the_firewall(
    site: Leaving,
) -> None:
    out = site.run("remove_node.yml", "-e", "removal_yes=blue")
    assert site.code == 0, out
    order = [
        "n1 preflight main",
        # Its own balancer is neither drained nor told to queue requests.
        "n3 keepalived leave",
        "keepalived stops",
        "n3 health_agent await_others",
        "n3 haproxy drain n1",
        "n3 haproxy drain n2",
        "n3 postgresql hand_over",
        "n3 valkey hand_over",
        "langflow stops",
        # Wait while the daemon that closes queued runs is still running.
        "n3 background_runs await",
        "langflow-ha-runs stops",
        "n1 etcd forget",
        "n3 etcd leave",
        "n1 firewall main",
        "n1 valkey forget",
    ]
    found = [position(site, call) for call in order]
    assert found == sorted(found)
    assert (
        "n3 was removed, and the cluster tolerates the loss of any one node. Take it out of the group removed"
        in out
    )
    assert not [call for call in site.calls("n3") if call.endswith("main")], (
        "no role may be deployed to the removed node n3"
    )


def test_removed_node_stops_before_the_next_one_switches_over(site: Leaving) -> None:
    site.leaving = ("n4", "n3")
    out = site.run("remove_node.yml", "-e", "removal_yes=blue")
    assert site.code == 0, out
    order = ["n3 valkey hand_over", "langflow-ha-runs stops", "n4 postgresql hand_over"]
    found = [position(site, call) for call in order]
    assert found == sorted(found)


def test_removing_an_unreachable_node_requires_accepting_gone(site: Leaving) -> None:
    site.alive = False
    out = site.run("remove_node.yml", "-e", "removal_yes=blue")
    assert site.code != 0 and "n3 does not answer" in out, out
    assert site.log == []
    accept = json.dumps({"removal_yes": "blue", "removal_accept": ["gone"]})
    out = site.run("remove_node.yml", "-e", accept)
    assert site.code == 0, out
    assert site.calls("n3") == []
    assert "etcd forget" in site.calls("n1") and "valkey forget" in site.calls("n2")


def test_removal_of_the_nfs_server_with_the_only_copy_is_rejected(site: Leaving) -> None:
    site.units = ("nfs-server.service",)
    out = site.run("remove_node.yml", "-e", "removal_yes=blue")
    assert site.code != 0 and "is an NFS server and has the only copy" in out, out
    assert site.log == []


@pytest.mark.parametrize(
    ("playbook", "options", "words"),
    [
        ("remove_node.yml", "removal_yes=green", '"green" is not this site\'s name'),
        ("replace_node.yml", "replacement_yes=blue replacement_node=n9", 'is "n9": name one of'),
        (
            "replace_node.yml",
            "replacement_yes=green replacement_node=n1",
            '"green" is not this site\'s name',
        ),
    ],
)
def test_wrong_site_or_node_name_is_rejected(
    site: Leaving, playbook: str, options: str, words: str
) -> None:
    out = site.run(playbook, "-e", options)
    assert site.code != 0 and words in out, out
    assert site.log == []


@pytest.mark.parametrize(
    ("playbook", "options", "would", "did"),
    [
        ("remove_node.yml", "removal_yes=", "n3 will be removed permanently", "n3 was removed"),
        ("replace_node.yml", "replacement_node=n1", "n1 will be deployed again", "n1 is back"),
    ],
)
def test_check_mode_reports_the_plan_and_does_not_claim_success(
    site: Leaving, playbook: str, options: str, would: str, did: str
) -> None:
    """An operator who believed that the work was done would wipe disks that are in use."""
    out = site.run(playbook, "--check", "-e", options)
    assert site.code == 0 and would in out and did not in out, out
    assert site.log == []


@pytest.mark.parametrize(
    ("playbook", "options"),
    [
        ("remove_node.yml", "removal_yes=blue"),
        ("replace_node.yml", "replacement_yes=blue replacement_node=n1"),
    ],
)
def test_run_is_rejected_if_the_remaining_nodes_lack_a_service(
    site: Leaving, playbook: str, options: str
) -> None:
    site.because = ("without n2: no balancer", "now: etcd: 1 of 3 members, 2 needed")
    out = site.run(playbook, "-e", options)
    assert (
        site.code != 0 and "do not provide every service: etcd: 1 of 3 members, 2 needed" in out
    ), out
    assert site.log == []


def test_removed_balancer_releases_the_vip_before_the_firewall_blocks_it(site: Leaving) -> None:
    """Without the other balancers' adverts it would take the VIP too, causing a split brain."""
    site.balancers = ("n1",)
    out = site.run("site.yml")
    assert site.code == 0, out
    order = ["n2 preflight main", "n2 keepalived leave", "n2 haproxy leave", "n1 firewall main"]
    found = [position(site, call) for call in order]
    assert found == sorted(found)
    assert not {"keepalived leave", "haproxy leave"} & set(site.calls("n1"))


def test_a_replaced_node_is_deployed_with_the_whole_site(site: Leaving) -> None:
    """Lost redundancy due to the replaced node does not block the start, but fails the run if it remains at the end."""
    site.because = ("without n2: no balancer that can take the VIP",)
    out = site.run("replace_node.yml", "-e", "replacement_yes=blue replacement_node=n1")
    assert position(site, "n1 preflight main") < position(site, "n1 etcd main")
    assert position(site, "n1 valkey forget") < position(site, "n1 minio healed")
    # The node may have died while it was drained.
    assert site.calls("n1", "haproxy")[-2:] == ["haproxy undrain n1", "haproxy undrain n2"]
    assert "haproxy undrain n1" not in site.calls("n2")
    assert site.code != 0 and "n1 is deployed, but the cluster cannot fail over" in out, out
