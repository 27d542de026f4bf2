"""CPU priority on a busy node: cluster services first, then LangFlow, then monitoring and backups."""

from __future__ import annotations

import re

import pytest
import yaml
from langflow_ha import ROOT

ROLES = ROOT / "roles"
SYSTEMD_DEFAULT = 100
"""The weight of units that set none (Valkey, Sentinel, MinIO); see systemd.resource-control(5)."""
LOW_PRIORITY_ROLES = (
    *("alertmanager", "backup", "exporters", "gpu_metrics", "grafana", "langflow_exporter"),
    *("log_shipper", "log_store", "prometheus", "trace_collector"),
)


@pytest.mark.parametrize("role", LOW_PRIORITY_ROLES)
def test_langflow_cpu_weight_is_above_monitoring_and_below_cluster_services(role: str) -> None:
    defaults = yaml.safe_load((ROLES / "langflow/defaults/main.yml").read_text("utf-8"))
    units = "".join(file.read_text("utf-8") for file in (ROLES / role).glob("templates/*.j2"))
    heaviest = max(map(int, re.findall(r"^CPUWeight=(\d+)$", units, re.MULTILINE)))
    assert heaviest < defaults["langflow_cpu_weight"] < SYSTEMD_DEFAULT


def test_langflow_cpu_weight_is_above_login_sessions() -> None:
    base, langflow = (
        yaml.safe_load((ROLES / role / "defaults/main.yml").read_text("utf-8"))
        for role in ("base", "langflow")
    )
    assert base["base_session_cpu_weight"] < langflow["langflow_cpu_weight"]
