"""docs/metrics.md, from a Prometheus 2.42 that scraped itself and a node exporter (tests/data/known_metrics.json)."""

from __future__ import annotations

import asyncio
import re
from typing import Any

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.preflight.specs import wiring
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.dev.reference.cli import METRICS_FILE, known
from langflow_ha.dev.reference.metrics import HEAD, SOURCES, metrics, two_sites

RECORDED = (ROOT / "tests/data/known_metrics.json").read_text("utf-8")


def test_every_metric_that_is_kept_has_its_source_type_and_meaning() -> None:
    page = metrics(RECORDED).removeprefix(HEAD).removesuffix(two_sites())
    assert re.findall(r"^## (.+)$", page, re.M) == ["node", "prometheus"]
    assert re.findall(r"^\| `(\w+)` \| (\w+) \|", page, re.M) == [
        ("node_cpu_seconds_total", "counter"),
        ("node_load1", "gauge"),
        ("node_textfile_scrape_error", "gauge"),
        ("prometheus_build_info", "gauge"),
        ("prometheus_http_request_duration_seconds", "histogram"),
        ("prometheus_rule_group_duration_seconds", "summary"),
    ], "go_goroutines is told and dropped"
    assert "| `node_load1` | gauge | 1m load average. |" in page


def test_a_metric_of_which_nothing_is_told_is_named_all_the_same() -> None:
    text = '{"told": [], "kept": [{"job": "node", "__name__": "x_count"}]}'
    assert "| `x_count` |  |  |" in metrics(text)


def test_a_counter_has_the_name_by_which_it_is_asked_for() -> None:
    told = '{"target": {"job": "node"}, "metric": "x", "type": "counter", "help": "Exes."}'
    text = f'{{"told": [{told}], "kept": [{{"job": "node", "__name__": "x_total"}}]}}'
    assert "| `x_total` | counter | Exes. |" in metrics(text)


@pytest.mark.parametrize("text", ["", "{}", '{"told": [{}], "kept": []}'])
def test_something_else_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"not what|Expecting"):
        metrics(text)


def test_the_metrics_of_two_sites_are_listed_once_whether_or_not_the_site_has_them() -> None:
    rules = (ROOT / "roles/prometheus/files/rules/sites.yml").read_text("utf-8")
    used = set(re.findall(r"langflow_ha_site_\w+", rules))
    paired = '{"told": [], "kept": [{"job": "node", "__name__": "langflow_ha_site_standby"}]}'
    for page in (metrics(RECORDED), metrics(paired)):
        assert {page.count(f"| `{name}` |") for name in used} == {1}


def test_every_job_has_a_source() -> None:
    jobs = [job["name"] for job in (*wiring()["__scrape_map"], *wiring()["__probe_map"])]
    assert sorted(jobs) == sorted(SOURCES)


def test_the_page_is_of_this_release() -> None:
    """Only the header and the last section are checked, because the rest needs a running site."""
    page = METRICS_FILE.read_text("utf-8")
    assert page.startswith(HEAD)
    assert page.endswith(two_sites())
    written = dict(re.findall(r"^## (\w+)\n\nFrom (.+)\.$", page, re.M))
    assert written == SOURCES, "write it from a site that has everything, as the scenario alerts"


class Node:
    """Returns a fixed response and records the script."""

    def __init__(self, answer: Completed) -> None:
        self.answer, self.asked = answer, ""

    async def run(self, _node: Any, script: str, *, timeout: float) -> Completed:
        assert timeout > 30, "one question may take that long"
        self.asked = script
        return self.answer


def site(*groups: str) -> Any:
    node = type("Node", (), {"name": "n1", "cluster_address": "192.0.2.1", "groups": groups})
    return type("Site", (), {"nodes": (node,), "inventory": "inventories/x"})


def test_a_monitoring_node_is_asked() -> None:
    node: Any = Node(Completed(0, RECORDED, ""))
    assert asyncio.run(known(site("monitoring"), node)) == RECORDED
    assert node.asked.startswith("python3 - 192.0.2.1 <<")


def test_who_does_not_tell_is_named() -> None:
    silent: Any = Node(Completed(1, "", "HTTP Error 401"))
    with pytest.raises(RemoteError, match="n1: HTTP Error 401"):
        asyncio.run(known(site("monitoring"), silent))
    with pytest.raises(RemoteError, match="no host is in the group monitoring"):
        asyncio.run(known(site("balancer"), silent))
