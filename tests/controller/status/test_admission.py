"""Admission control statistics, from HAProxy to the terminal, JSON and the status page."""

import csv

import pytest
from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.model import as_data
from langflow_ha.node.cluster_status.report import cluster_view
from langflow_ha.node.health_agent.report import admission
from langflow_ha.node.status_page.decide import layers
from rich.console import Console

STAT = """pxname,svname,qcur,scur,slim,econ
langflow,n1,0,9,,2
langflow,BACKEND,7,9,200,2
langflow_runs,n1,1,3,4,0
langflow_runs,n2,0,0,,0
langflow_runs,BACKEND,5,9,200,40
langflow_runs_alive,n1,0,1,2,0
langflow_runs_alive,BACKEND,0,1,200,1
database,BACKEND,0,0,200,100
"""
ROWS = list(csv.DictReader(STAT.splitlines()))


def view(of_holder):
    idle = admission([{**row, "scur": "0", "econ": "0"} for row in ROWS])
    reports = {"n1": {"admission": idle}, "n2": {"vip": {"held": True}, **of_holder}}
    return cluster_view("s", (), dict.fromkeys(reports, frozenset({"balancer"})), reports, 0)


def text(cluster):
    console = Console(width=80, record=True)
    show(cluster, console)
    return console.export_text()


def test_admission_statistics_come_from_the_vip_owner():
    cluster = view({"admission": admission(ROWS)})
    assert "runs in flight/limit: n1 4/4, n2 0/unlimited; queued: 6" in text(cluster)
    assert "last reload: 43" in text(cluster)
    summary = as_data(cluster)["summary"]["admission"]
    assert summary["nodes"][0] == {"name": "n1", "in_flight": 4, "limit": 4}
    (layer,) = (layer for layer in layers(cluster) if layer.title == "Flow runs")
    assert [chip.text.split()[0] for chip in layer.chips] == ["4/4", "0/unlimited", "6", "43"]


@pytest.mark.parametrize(
    "report", [{}, {"admission": admission(ROWS[:2])}, {"admission": {"error": "refused"}}]
)
def test_a_balancer_without_admission_control_shows_none(report):
    cluster = view(report)
    assert as_data(cluster)["summary"]["admission"] is None
    assert "in flight" not in text(cluster)
    assert "Flow runs" not in [layer.title for layer in layers(cluster)]
