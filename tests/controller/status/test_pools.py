"""Pools in the status: what is shown, and which nodes a pool cannot afford to lose."""

import csv
from dataclasses import replace

from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import ClusterView, NodeStatus, as_data
from langflow_ha.node.health_agent.report import admission
from rich.console import Console


def nodes(**pools):
    return [
        NodeStatus(name, frozenset({"langflow", f"langflow_{pool}"}), langflow=True, traffic="UP")
        for pool, names in pools.items()
        for name in names.split()
    ]


def reasons(found):
    return [reason for reason in decide(found, 0).because if "pool" in reason]


def test_the_last_serving_member_of_a_pool_cannot_be_lost():
    first, *others = nodes(editor="e1 e2", runner="r1 r2")
    assert reasons([first, *others]) == []
    assert reasons([replace(first, traffic="DRAIN"), *others]) == [
        "without e2: no LangFlow of the pool editor that is ready and in traffic"
    ]


def test_a_single_editor_or_worker_can_be_lost_but_not_a_single_runner():
    assert reasons(nodes(editor="e1", runner="r1", worker="w1")) == [
        "without r1: no LangFlow of the pool runner that is ready and in traffic"
    ]


def test_pools_are_shown_only_where_there_are_some():
    first, *others = nodes(editor="e1 e2", runner="r1 r2")
    found = (replace(first, langflow=False), *others)
    view = ClusterView("s", (), 0, found, decide(found, 0))
    console = Console(width=80, record=True)
    show(view, console)
    assert (
        "pool editor: e1, e2; 1 of 2 serving\npool runner: r1, r2; 2 of 2 serving"
        in console.export_text()
    )
    editors = {"name": "editor", "members": ("e1", "e2"), "serving": ("e2",)}
    assert as_data(view)["summary"]["pools"][0] == editors
    plain = replace(view, nodes=(replace(first, groups=frozenset({"langflow"})),))
    assert "pools" not in as_data(plain)["summary"]


def test_a_node_has_the_run_limit_of_its_pool():
    stat = """pxname,svname,qcur,scur,slim,econ
langflow_runs,r1,0,0,,0
langflow_runs_runner,r1,0,3,4,0
langflow_runs_runner,BACKEND,5,3,200,7
langflow_runs_alive_runner,r1,0,1,2,0
"""
    assert admission(list(csv.DictReader(stat.splitlines()))) == {
        "nodes": [{"name": "r1", "in_flight": 4, "limit": 4}],
        "queued": 5,
        "shed": 7,
    }
