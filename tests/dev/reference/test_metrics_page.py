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


def test_every_stored_metric_is_listed_with_its_source_type_and_help() -> None:
    page = metrics(RECORDED).removeprefix(HEAD).removesuffix(two_sites())
    assert re.findall(r"^## (.+)$", page, re.M) == ["node", "prometheus"]
    assert re.findall(r"^\| `(\w+)` \| (\w+) \|", page, re.M) == [
        ("node_cpu_seconds_total", "counter"),
        ("node_load1", "gauge"),
        ("node_textfile_scrape_error", "gauge"),
        ("prometheus_build_info", "gauge"),
        ("prometheus_http_request_duration_seconds", "histogram"),
        ("prometheus_rule_group_duration_seconds", "summary"),
    ], "go_goroutines is exported but not stored, so it must not be listed"
    assert "| `node_load1` | gauge | 1m load average. |" in page


def test_a_metric_without_metadata_is_still_listed() -> None:
    text = '{"told": [], "kept": [{"job": "node", "__name__": "x_count"}]}'
    assert "| `x_count` |  |  |" in metrics(text)


def test_a_counter_is_listed_with_its_total_suffix() -> None:
    metadata = '{"target": {"job": "node"}, "metric": "x", "type": "counter", "help": "Exes."}'
    text = f'{{"told": [{metadata}], "kept": [{{"job": "node", "__name__": "x_total"}}]}}'
    assert "| `x_total` | counter | Exes. |" in metrics(text)


@pytest.mark.parametrize("text", ["", "{}", '{"told": [{}], "kept": []}'])
def test_malformed_input_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match=r"unexpected response|Expecting"):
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


def test_the_committed_metrics_page_is_up_to_date() -> None:
    """Only the header and the last section are checked, because the rest needs a running site."""
    page = METRICS_FILE.read_text("utf-8")
    assert page.startswith(HEAD)
    assert page.endswith(two_sites())
    written = dict(re.findall(r"^## (\w+)\n\nFrom (.+)\.$", page, re.M))
    assert written == SOURCES, (
        "generate the page from a site with every component, such as the scenario alerts"
    )


class Node:
    """Returns a fixed response and records the script."""

    def __init__(self, answer: Completed) -> None:
        self.answer, self.last_script = answer, ""

    async def run(self, _node: Any, script: str, *, timeout: float) -> Completed:
        assert timeout > 30, "a single query may take 30 s"
        self.last_script = script
        return self.answer


def site(*groups: str) -> Any:
    node = type("Node", (), {"name": "n1", "cluster_address": "192.0.2.1", "groups": groups})
    return type("Site", (), {"nodes": (node,), "inventory": "inventories/x"})


def test_known_metrics_are_fetched_from_a_monitoring_node() -> None:
    node: Any = Node(Completed(0, RECORDED, ""))
    assert asyncio.run(known(site("monitoring"), node)) == RECORDED
    assert node.last_script.startswith("python3 - 192.0.2.1 <<")


def test_a_failing_or_missing_monitoring_node_is_named_in_the_error() -> None:
    failing: Any = Node(Completed(1, "", "HTTP Error 401"))
    with pytest.raises(RemoteError, match="n1: HTTP Error 401"):
        asyncio.run(known(site("monitoring"), failing))
    with pytest.raises(RemoteError, match="no host is in the group monitoring"):
        asyncio.run(known(site("balancer"), failing))
