from __future__ import annotations

from dataclasses import replace
from random import Random

import pytest
from langflow_ha.controller.site.inventory import Node
from langflow_ha.drills.catalogue import CATALOGUE
from langflow_ha.drills.select import NoTarget, not_now, refusal, suited, targets
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import BackupStatus, ClusterView, Kept, NodeStatus

DRILLS = {drill.id: drill for drill in CATALOGUE}
GROUPS = frozenset({"cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"})


def node(name: str, **changes: object) -> NodeStatus:
    base = NodeStatus(
        name, GROUPS, standing="fit", langflow=True, postgresql="replica", synchronous=True,
        etcd=True, valkey="replica", valkey_link=True, sentinel=True, store=True,
    )  # fmt: skip
    return replace(base, **changes)  # type: ignore[arg-type]


def view(*nodes: NodeStatus) -> ClusterView:
    return ClusterView("test", ("198.18.0.100",), 0.0, nodes, decide(nodes, 0.0))


HEALTHY = (
    node("n1", holds_vip=True, postgresql="primary"),
    node("n2", valkey="master"),
    node("n3"),
)


def test_each_selector_picks_the_expected_nodes() -> None:
    healthy = view(*HEALTHY)
    random = Random(1)
    assert targets("nobody", healthy, random) == ()
    assert targets("vip_holder", healthy, random) == ("n1",)
    assert targets("primary", healthy, random) == ("n1",)
    assert targets("valkey_master", healthy, random) == ("n2",)
    assert targets("langflow", healthy, random) == ("n3",)
    assert sorted(targets("everybody", healthy, random)) == ["n1", "n2", "n3"]
    assert targets("all_langflows_but_one", healthy, random) == ("n3", "n2")
    assert targets("valkeys", healthy, random) == ("n1", "n2", "n3")
    assert targets("etcd", healthy, random) == ("n1",)
    assert targets("etcd_majority", healthy, random) == ("n1", "n2")
    assert targets("store", healthy, random) == ("n3",)
    assert targets("synchronous_standby", healthy, random) == ("n3",)
    assert targets("primary_and_standbys", healthy, random) == ("n1", "n2", "n3")
    with pytest.raises(ValueError, match="unknown target"):
        targets("moon", healthy, random)


def test_a_selector_without_a_matching_node_raises_with_the_reason() -> None:
    with pytest.raises(NoTarget, match="no MinIO"):
        targets("store", view(node("n1", groups=frozenset({"cluster"}))), Random(1))
    with pytest.raises(NoTarget, match="no single VIP owner"):
        targets("vip_holder", view(node("n1"), node("n2")), Random(1))
    with pytest.raises(NoTarget, match="fewer than two"):
        targets("langflow", view(node("n1"), node("n2", langflow=False)), Random(1))


def test_a_healthy_cluster_is_not_refused() -> None:
    for drill in CATALOGUE:
        assert refusal(drill, view(*HEALTHY), []) == ""


@pytest.mark.parametrize(
    ("nodes", "drill", "reason"),
    [
        (tuple(replace(n, synchronous=False) for n in HEALTHY), "none", "cannot fail over now"),
        ((replace(HEALTHY[0], holds_vip=False), *HEALTHY[1:]), "none", "0 owners"),
        ((*HEALTHY[:2], NodeStatus("n3", GROUPS, error="no route")), "none", "n3 does not answer"),
        ((*HEALTHY[:2], replace(HEALTHY[2], langflow=False)), "none", "not ready on n3"),
    ],
)
def test_an_unhealthy_cluster_is_refused_with_the_reason(
    nodes: tuple[NodeStatus, ...], drill: str, reason: str
) -> None:
    assert reason in refusal(DRILLS[drill], view(*nodes), [])


@pytest.mark.parametrize("state", ["DRAIN", "MAINT/UP"])
def test_no_drill_starts_while_a_node_is_in_maintenance(state: str) -> None:
    """A drill that is already running may still finish, since its own command may have drained the node."""
    nodes = view(*HEALTHY[:2], replace(HEALTHY[2], traffic=state))
    assert "is drained on n3" in not_now(DRILLS["langflow-restart"], nodes, [])
    assert refusal(DRILLS["langflow-restart"], nodes, []) == ""
    assert not_now(DRILLS["langflow-restart"], view(*HEALTHY), []) == ""


def test_a_drill_is_refused_while_another_fault_is_active() -> None:
    assert "another fault" in refusal(DRILLS["none"], view(*HEALTHY), ["n1: timer runs"])


def test_a_valkey_drill_is_refused_without_valkey() -> None:
    without = [replace(n, groups=GROUPS - {"valkey"}, valkey="", sentinel=None) for n in HEALTHY]
    assert refusal(DRILLS["none"], view(*without), []) == ""
    assert "no Valkey" in refusal(DRILLS["valkey-kill"], view(*without), [])


def test_a_database_only_cluster_is_drilled_with_sql_clients() -> None:
    def machine(*groups: str) -> Node:
        return Node("n1", "n1", "n1", frozenset(groups), ("ssh",), sudo=False)

    drill = DRILLS["etcd-slow"]
    assert suited(drill, [machine("langflow"), machine("postgresql")]) == drill
    alone = suited(drill, [machine("etcd", "postgresql")])
    assert alone.classes == ("sql",)
    databases = frozenset({"etcd", "postgresql"})
    nodes = [replace(n, groups=databases, holds_vip=False) for n in HEALTHY]
    assert refusal(alone, view(*nodes), []) == ""
    other = suited(DRILLS["postgres-kill"], [machine("postgresql")])
    assert "write, and this cluster has no LangFlow" in refusal(other, view(*nodes), [])


@pytest.mark.parametrize(
    ("at", "words"),
    [(None, "there is no backup of the database"), (-31 * 3600.0, "is 31 h old"), (-3600.0, "")],
)
def test_a_drill_is_refused_if_the_backup_is_missing_or_too_old(
    at: float | None, words: str
) -> None:
    backup = BackupStatus(0.0, (Kept("database", at, 30.0),), ())
    found = refusal(DRILLS["vip-power"], view(replace(HEALTHY[0], backup=backup), *HEALTHY[1:]), [])
    assert words in found
    assert bool(found) is bool(words)


def test_no_drill_while_the_backups_cannot_be_read() -> None:
    backup = BackupStatus(0.0, (), ("the target is away",))
    found = refusal(DRILLS["vip-power"], view(replace(HEALTHY[0], backup=backup), *HEALTHY[1:]), [])
    assert "the target is away" in found


def test_drills_follow_an_external_load_balancer_and_database() -> None:
    groups = GROUPS - {"etcd", "postgresql"}
    behind = view(*(replace(n, behind_balancer=True, groups=groups) for n in HEALTHY))
    assert refusal(DRILLS["vip-power"], behind, []) == ""
    assert "no PostgreSQL" in refusal(DRILLS["node-power"], behind, [])
    for name in ("keepalived-kill", "vip-move", "vrrp-cut"):
        assert "no Keepalived" in refusal(DRILLS[name], behind, [])
    machines = [Node("n1", "n1", "n1", groups, ("ssh",), sudo=False, detection_s=5)]
    assert suited(DRILLS["vip-power"], machines).budget.limit == 6
    assert suited(DRILLS["haproxy-reload"], machines) == DRILLS["haproxy-reload"]
