"""The verdict on a site whose PostgreSQL is external."""

from langflow_ha.node.cluster_status.model import as_data
from langflow_ha.node.cluster_status.report import cluster_view

NONE = "no LangFlow node reaches a writable primary of the external PostgreSQL"


def status(*more_groups, **reaches):
    reports = {
        name: {"langflow": {"ready": True}, "agent": {"checks": {"postgresql": {"up": up}}}}
        for name, up in reaches.items()
    }
    groups = dict.fromkeys(reports, frozenset({"langflow", *more_groups}))
    return as_data(cluster_view("blue", (), groups, reports, 0))


def test_the_redundancy_is_not_judged():
    verdict = status(n1=True, n2=True)["verdict"]
    assert verdict["can_fail_over"]
    assert verdict["warnings"] == ("PostgreSQL is external: the kit cannot judge its redundancy",)
    assert "external" not in str(status("postgresql", n1=False, n2=False)["verdict"])


def test_two_nodes_must_reach_a_primary():
    assert status(n1=True, n2=False)["verdict"]["because"] == (f"without n1: {NONE}",)
    assert status(n1=False, n2=False)["verdict"]["because"] == (f"now: {NONE}",)
