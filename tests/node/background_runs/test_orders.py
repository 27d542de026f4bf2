"""When the local LangFlow may claim runs, and when it is fenced."""

from dataclasses import replace

import pytest
from langflow_ha.node.lib.probing.model import Reach

from tests.support.background_runs import NAMES, Node, make, raw
from tests.support.node import view

SILENT, REFUSED = Reach(asked=True), Reach(asked=True, answered="22")
UNREADY = {"checks": {"langflow": False}}


def agent(name, **changes):
    return replace(view(name, set(NAMES) - {name}), **{"checks": {"langflow": True}, **changes})


@pytest.mark.parametrize(
    ("own", "peers", "default", "tenant"),
    [
        ({}, {}, True, True),
        ({"carries": False}, {}, False, False),
        ({"carries": False, "stage": "drain"}, {}, False, True),
        ({"carries": False, "steady": False}, {}, False, True),
        (UNREADY, {}, False, True),
        (UNREADY, UNREADY, True, True),
        (UNREADY, {"carries": False}, True, True),
    ],
)
def test_only_a_local_cause_stops_claims(own, peers, default, tenant):
    views = {name: agent(name, **(own if name == "n2" else peers)) for name in NAMES}
    nodes = Node(), Node(make(tenant="acme"))
    assert [node.round(views=views).verdict.orders.claim for node in nodes] == [default, tenant]


def test_a_standby_site_claims_nothing():
    assert not Node().round(standby=True).verdict.orders.claim


def test_maintenance_outlasts_a_restart_of_the_agent_but_not_its_death():
    node = Node()
    node.round(views={"n2": agent("n2", carries=False)})
    claims = [node.round(views={"n2": None}).verdict.orders.claim for _ in range(25)]
    assert not any(claims[:15]) and claims[-1]


@pytest.mark.parametrize(
    ("third", "reach", "fenced"),
    [
        pytest.param(None, {"n1": SILENT, "n3": SILENT}, True, id="cut off"),
        pytest.param(None, {"n1": REFUSED, "n3": REFUSED}, False, id="busy CPUs"),
        pytest.param(view("n3", []), {"n1": SILENT}, False, id="busy CPUs and a dead node"),
        pytest.param(view("n3", ["n1", "n2"]), {"n1": SILENT}, False, id="one link"),
        pytest.param(view("n3", ["n1"]), {"n1": SILENT}, True, id="one link and a dead agent"),
    ],
)
def test_a_node_is_fenced_only_while_another_could_declare_it_dead(third, reach, fenced):
    node, views = Node(), {"n1": None, "n3": third}
    fences = [node.round(None, views=views, reach=reach).verdict.orders.fence for _ in range(5)]
    assert fences == [False] * 3 + [fenced] * 2
    assert not node.round().verdict.orders.fence


def test_one_of_two_nodes_is_fenced_only_before_the_fallback():
    node = Node(make(members=raw()["members"][:2], langflows=raw()["langflows"][:2]))
    node.round()
    assert any(node.without("n1", None).verdict.orders.fence for _ in range(600))
    assert 340 < node.now - 1000 < 350


def test_a_database_outage_fences_no_node():
    node = Node()
    node.round()
    assert not any(node.round(None).verdict.orders.fence for _ in range(600))
