"""What the wiring derives from `tenants` for Prometheus, the silences and langflow-ha-runs."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import yaml

from tests.roles.prometheus.test_written_configuration import check
from tests.specs.test_wiring import hosts_of
from tests.support.monitoring import rendered
from tests.support.promtool import PROMTOOL

ACME = {"name": "acme", "number": 1, "host": "acme.test", "nodes": ["n1", "n3"]}
NODES = [{"name": "n1", "address": "192.0.2.1"}, {"name": "n2", "address": "192.0.2.2"}]
NODES += [{"name": "n3", "address": "2001:db8::3"}]


def wired(directory: Path, *names: str, **settings: Any) -> list[Any]:
    found, templar = next(hosts_of("standard", directory, **settings))
    groups = ("cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio")
    members = dict.fromkeys((*groups, "monitoring"), NODES)
    templar.available_variables = found | {"__members": members, "vip_ipv4": "192.0.2.9/24"}
    return [templar.template(found[name]) for name in names]


def test_prometheus_labels_a_tenants_targets_and_backends(tmp_path: Path) -> None:
    scrapes, rules = wired(tmp_path, "prometheus_scrapes", "prometheus_rules", tenants=[ACME])
    text = rendered("prometheus", "prometheus.yml", prometheus_scrapes=scrapes)
    config = yaml.safe_load(check(tmp_path, text, PROMTOOL, "check", "config"))
    jobs = {job["job_name"]: job for job in config["scrape_configs"]}
    assert "tenants" in rules
    assert jobs["tenant"]["static_configs"] == [
        {"targets": ["192.0.2.1:17015"], "labels": {"node": "n1", "tenant": "acme"}},
        {"targets": ["[2001:db8::3]:17015"], "labels": {"node": "n3", "tenant": "acme"}},
    ]
    pattern = jobs["haproxy"]["metric_relabel_configs"][-1]["regex"]
    backends = ("langflow.acme", "langflow_runs_alive.acme", "langflow_runner", "langflow")
    labels = [(found := re.fullmatch(pattern, name)) and found[1] for name in backends]
    assert labels == ["acme", "acme", None, None]


def test_a_site_without_tenants_scrapes_none(tmp_path: Path) -> None:
    scrapes, rules = wired(tmp_path, "prometheus_scrapes", "prometheus_rules")
    assert "tenant" not in str([scrapes, rules])


def test_a_tenants_daemon_follows_upgrades(tmp_path: Path) -> None:
    (units,) = wired(tmp_path, "upgrade_dependent_units", tenants=[ACME])
    assert units[-1] == "langflow-ha-runs@acme.service"


def test_a_drained_pool_is_silenced_unless_it_is_the_runners(tmp_path: Path) -> None:
    found, templar = next(hosts_of("standard", tmp_path, maintenance_node="n1"))
    templar.available_variables = found | {"__pools": {"editor": ["n1"]}}
    silences = templar.template(found["__silences"])
    assert silences["maintenance"]["matchers"][0] == ['node="n1"']
    for name in ("maintenance", "upgrade"):
        *others, pool = silences[name]["matchers"]
        assert pool == ['alertname="LangflowPoolEmpty"', 'severity="warning"']
        assert "LangflowTenantWithoutStandby" in str(others)
        assert "LangflowTenantDown" not in str(others)
    assert "LangflowTenantDown" in str(silences["upgrade_stop"])
