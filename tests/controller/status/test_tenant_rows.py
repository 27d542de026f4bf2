"""Tenants in the status, from HAProxy's statistics to the verdict, the terminal, JSON and the status page."""

import csv
from dataclasses import replace

from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import as_data
from langflow_ha.node.cluster_status.report import cluster_view
from langflow_ha.node.health_agent.report import admission, tenants
from langflow_ha.node.status_page.decide import layers
from langflow_ha.node.status_page.model import Level
from rich.console import Console

STAT = """pxname,svname,status,qcur,scur,slim,econ
langflow,n1,UP,0,0,,0
langflow_runs,n1,UP,0,1,4,0
langflow_runs,BACKEND,UP,0,1,200,2
langflow.acme,n2,{},0,0,,1
langflow.acme,n1,{},0,0,,0
langflow.acme,BACKEND,UP,0,0,200,1
langflow_alive.acme,n2,UP,0,0,,0
langflow_runs.acme,n1,UP,3,8,9,0
langflow_shed.acme,BACKEND,UP,0,0,200,40
langflow.runner,n1,UP,0,0,,0
langflow.runner,n2,UP,0,0,,0
"""


def rows(n2="UP", n1="UP 1/3"):
    return list(csv.DictReader(STAT.format(n2, n1).splitlines()))


def view(*states):
    hosts = {"acme": "acme.example.org"}
    reports = {
        "n1": {"tenants": tenants(rows("DOWN", "DOWN"), hosts)},
        "n2": {"tenants": tenants(rows(*states), hosts), "vip": {"held": True}},
    }
    return cluster_view("s", (), dict.fromkeys(reports, frozenset({"balancer"})), reports, 0)


def reasons(verdict):
    return [reason.partition(" has no")[0] for reason in verdict.because if "tenant" in reason]


def chip(cluster):
    return next(layer for layer in layers(cluster) if layer.title == "Tenants").chips[0]


def test_each_tenant_has_a_row_with_the_view_of_the_vip_holder():
    console = Console(width=80, record=True)
    show(view(), console)
    facts = "acme.example.org; served by n2; 2 of 2 ready; 41 shed"
    assert f"tenant acme: {facts}\ntenant runner: served by n1;" in console.export_text()
    assert (chip(view()).text, chip(view()).level) == (facts, Level.OK)
    assert as_data(view("DOWN"))["summary"]["tenants"][0] == {
        "name": "acme",
        "host": "acme.example.org",
        "nodes": ("n2", "n1"),
        "ready": ("n1",),
        "serving": "n1",
        "shed": 41,
    }


def test_a_node_may_be_lost_only_if_every_tenant_survives_it():
    assert reasons(view().verdict) == []
    drained, down = view("DRAIN"), view("DOWN", "MAINT")
    assert (reasons(drained.verdict), chip(drained).level) == (
        ["without n1: tenant acme"],
        Level.WARN,
    )
    assert (reasons(down.verdict), chip(down).level) == (["now: tenant acme"], Level.BAD)


def test_a_standby_site_needs_no_ready_tenant():
    cluster = view("DOWN", "DOWN")
    nodes = tuple(replace(node, paired=True, standby=True) for node in cluster.nodes)
    assert reasons(decide(nodes, 0)) == []
    assert chip(replace(cluster, nodes=nodes)).text.endswith("stopped, standby")


def test_admission_statistics_exclude_tenant_backends():
    own = {"nodes": [{"name": "n1", "in_flight": 1, "limit": 4}], "queued": 0, "shed": 2}
    assert admission(rows()) == own


def test_the_json_of_a_site_without_tenants_has_no_new_key():
    cluster = cluster_view("s", (), {"n1": frozenset()}, {"n1": {"tenants": []}}, 0)
    assert "tenants" not in str(as_data(cluster))
