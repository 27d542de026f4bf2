from __future__ import annotations

from dataclasses import replace

import pytest
from langflow_ha.node.cluster_status.decide import DISK_WARNING_PERCENT, decide
from langflow_ha.node.cluster_status.model import BackupStatus, Kept, NodeStatus

GROUPS = frozenset({"cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"})


def node(name: str, **changes: object) -> NodeStatus:
    base = NodeStatus(
        name,
        GROUPS,
        standing="fit",
        langflow=True,
        postgresql="replica",
        synchronous=True,
        etcd=True,
        valkey="replica",
        valkey_link=True,
        sentinel=True,
        store=True,
        certificate_days=300.0,
    )
    return replace(base, **changes)  # type: ignore[arg-type]


HEALTHY = [
    node("n1", holds_vip=True, postgresql="primary", synchronous=False),
    node("n2", valkey="master", valkey_link=None),
    node("n3", synchronous=False),
]


def with_changes(**changes: dict[str, object]) -> list[NodeStatus]:
    return [replace(n, **changes.get(n.name, {})) for n in HEALTHY]  # type: ignore[arg-type]


def test_a_canary_is_a_warning_and_does_not_block_failover() -> None:
    verdict = decide(with_changes(n3={"canary": 22, "versions": {"langflow": "1.12.8"}}), 0.0)
    assert verdict.can_fail_over
    (warning,) = verdict.warnings
    assert "n3: a canary, LangFlow 1.12.8 with 22 % of a full share: promote it or" in warning


def test_a_healthy_cluster_can_fail_over() -> None:
    verdict = decide(HEALTHY, 0.0)
    assert verdict.can_fail_over
    assert verdict.because == ()
    assert verdict.warnings == ()


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"n1": {"holds_vip": False}}, "the VIP has 0 owners (none)"),
        ({"n2": {"holds_vip": True}}, "the VIP has 2 owners (n1, n2)"),
        ({"n2": {"postgresql": "primary"}}, "2 PostgreSQL primaries (n1, n2)"),
        ({"n1": {"postgresql": ""}}, "0 PostgreSQL primaries (none)"),
        ({"n2": {"synchronous": False}}, "without n1: no primary and no synchronous standby"),
        ({"n3": {"error": "no route to host"}}, "n3 does not answer: no route to host"),
        ({"n3": {"etcd": False}}, "without n1: etcd: 1 of 3 members, 2 needed"),
        ({"n3": {"sentinel": False}}, "without n1: Sentinel: 1 of 3, 2 needed"),
        ({"n3": {"store": False}}, "without n1: object store: 1 of 3"),
        ({"n1": {"store_spare": False}}, "without n1: object store: too few healthy drives"),
        (
            {"n2": {"langflow": False}, "n3": {"langflow": False}},
            "without n1: no LangFlow that is ready",
        ),
        (
            {"n2": {"langflow": False}, "n3": {"share": False}},
            "without n1: no LangFlow that is ready",
        ),
        (
            {"n2": {"traffic": "DRAIN"}, "n3": {"traffic": "MAINT/UP"}},
            "without n1: no LangFlow that is ready and in traffic",
        ),
        (
            {"n2": {"traffic": "DOWN", "declined": True}, "n3": {"langflow": False}},
            "without n1: no LangFlow that is ready and in traffic",
        ),
        (
            {"n2": {"standing": "unfit"}, "n3": {"standing": "isolated"}},
            "without n1: no balancer that can take",
        ),
        (
            {"n2": {"keepalived": False}, "n3": {"keepalived": False}},
            "without n1: no balancer that can take",
        ),
        (
            {"n1": {"valkey_link": False}, "n3": {"valkey_link": False}},
            "now: Valkey: 1 of 3 members connected, 2 needed",
        ),
        (
            {"n3": {"valkey_link": False}},
            "without n1: Valkey: 1 of 3 members connected, 2 needed",
        ),
        ({"n3": {"valkey": "master"}}, "2 Valkey masters (n2, n3)"),
        ({"n3": {"patroni_paused": True}}, "Patroni is paused: it promotes no standby until"),
        (
            {"n2": {"standing": "unknown"}, "n3": {"standing": "unknown"}},
            "no balancer that can take",
        ),
    ],
)
def test_each_loss_of_redundancy_blocks_failover_with_its_reason(
    changes: dict[str, dict[str, object]], reason: str
) -> None:
    verdict = decide(with_changes(**changes), 0.0)
    assert not verdict.can_fail_over
    assert any(reason in line for line in verdict.because), verdict.because


def test_an_existing_quorum_loss_is_not_repeated_for_the_failed_nodes() -> None:
    verdict = decide(with_changes(n1={"etcd": False}, n2={"etcd": False}), 0.0)
    assert [line for line in verdict.because if "etcd" in line] == [
        "now: etcd: 1 of 3 members, 2 needed",
        "without n3: etcd: 0 of 3 members, 2 needed",
    ]


def test_too_few_drives_is_not_reported_on_top_of_too_few_servers() -> None:
    few = with_changes(n1={"store_spare": False}, n2={"store_spare": False}, n3={"store": False})
    reasons = [line for line in decide(few, 0.0).because if "store" in line]
    assert reasons == [f"without {n}: object store: 1 of 3 members, 2 needed" for n in ("n1", "n2")]
    alone = decide([node("n1", holds_vip=True, store_spare=False)], 0.0)
    assert [line for line in alone.because if "store" in line] == [
        "without n1: object store: 0 of 1 members, 1 needed"
    ]


@pytest.mark.parametrize(
    ("changes", "warning"),
    [
        ({"n3": {"langflow": False}}, "n3: LangFlow is not ready"),
        ({"n3": {"certificate_days": 12.4}}, "n3: certificate expires in 12 days"),
        ({"n3": {"lag_bytes": 200 * 1024 * 1024}}, "n3: replica is 200 MiB behind"),
        ({"n1": {"disks": {"/x": 87.6}}}, "n1: the file system of /x is 88 % full"),
        (
            {"n3": {"groups": GROUPS | {"nfs_server"}}},
            "n3: it is the only NFS server, so files are unavailable while it is down (docs/storage.md)",
        ),
        ({"n3": {"problems": ("haproxy.service is failed",)}}, "n3: haproxy.service is failed"),
    ],
)
def test_warnings_do_not_stop_a_failover(
    changes: dict[str, dict[str, object]], warning: str
) -> None:
    verdict = decide(with_changes(**changes), 0.0)
    assert verdict.can_fail_over, verdict.because
    assert warning in verdict.warnings


def test_a_disk_exactly_at_the_usage_limit_gives_no_warning() -> None:
    at_limit = with_changes(n1={"disks": {"/x": DISK_WARNING_PERCENT, "/y": 3.0}})
    assert decide(at_limit, 0.0).warnings == ()


def test_two_nodes_without_valkey_and_store_can_fail_over_with_a_witness() -> None:
    front = frozenset({"cluster", "balancer", "langflow", "postgresql", "etcd"})
    nodes = [
        node("n1", groups=front, holds_vip=True, postgresql="primary", valkey="", sentinel=None),
        node("n2", groups=front, valkey="", sentinel=None),
        NodeStatus("w", frozenset({"cluster", "etcd"}), etcd=True),
    ]
    assert decide(nodes, 0.0).can_fail_over


def test_one_of_two_valkey_members_is_enough_for_writes() -> None:
    nodes = [
        node("n1", holds_vip=True, postgresql="primary"),
        node("n2", valkey="master", valkey_link=None),
    ]
    assert not [line for line in decide(nodes, 0.0).because if "Valkey" in line]
    cut = [replace(nodes[0], valkey_link=False), nodes[1]]
    assert "without n2: Valkey: 0 of 2 members connected, 1 needed" in decide(cut, 0.0).because


def test_failover_is_impossible_when_no_node_answers() -> None:
    verdict = decide([replace(n, error="down") for n in HEALTHY], 0.0)
    assert not verdict.can_fail_over


def test_a_database_only_cluster_needs_a_primary_but_no_vip_owner() -> None:
    groups = frozenset({"cluster", "etcd", "postgresql"})
    alone = [replace(n, groups=groups, holds_vip=False, langflow=None) for n in HEALTHY]
    assert decide(alone, 0.0).because == ()
    lost = [replace(n, postgresql="replica") for n in alone]
    assert "0 PostgreSQL primaries (none) instead of one" in decide(lost, 0.0).because


def test_backup_problems_are_warnings_and_do_not_block_failover() -> None:
    hour = 3600.0
    kept = (Kept("database", 0.0, 30.0), Kept("files", 29 * hour, 30.0), Kept("flows", None, 3.0))
    old = BackupStatus(20 * hour, (Kept("database", 0.0, 1.0),), ())
    nodes = with_changes(n1={"backup": old}, n2={"backup": BackupStatus(31 * hour, kept, ("gap",))})
    verdict = decide(nodes, 31 * hour)
    assert verdict.can_fail_over
    assert verdict.warnings == (
        "backup: the newest backup of the database is 31 h old, 30 h are allowed",
        "backup: there is no backup of the flows",
        "backup: gap",
    )
    assert any("have not been checked" in w for w in decide(nodes, 33 * hour).warnings)
    assert decide(HEALTHY, 0.0).warnings == ()
