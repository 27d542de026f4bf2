"""Panels that may be empty (`empty:`) show data once there is some, and nothing before.

A lab has no GPU, no failed unit and no week of history, so Prometheus' engine evaluates the queries
over synthetic series. test_dashboards.py checks the names of the kit's metrics, and a lab checks
those of other exporters.
"""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Any

import yaml
from langflow_ha import ROOT

from tests.support.promtool import PROMTOOL

FLOW = 'flow="Echo",flow_id="1"'
CARD = 'node="n1",gpu="0"'
DRILL = 'drill="vip-power",site="demo"'
SERIES = (
    'ALERTS{alertname="LangflowCpuBusy",alertstate="firing",severity="warning"}',
    *(f"langflow_{name}{{{FLOW}}}" for name in ("throughput", "error_rate", "run_tokens_total")),
    f'langflow_runs_total{{{FLOW},result="success"}}',
    f'langflow_runs_pending{{{FLOW},state="queued"}}',
    *(
        f"langflow:run_duration_seconds:{name}{{{FLOW}}}"
        for name in ("p50_1h", "p99_1h", "p99_baseline")
    ),
    *(
        f"langflow_ha_gpu_{name}{{{CARD}}}"
        for name in (
            *("utilization_ratio", "temperature_celsius", "power_watts"),
            "uncorrected_errors_total",
        )
    ),
    f"node:gpu_memory_used:ratio{{{CARD}}}",
    *(
        f"langflow_ha_drill_{name}{{{DRILL}}}"
        for name in (
            *("success", "last_run_timestamp_seconds", "lost_writes"),
            *("measured_seconds", "budget_seconds"),
        )
    ),
    *(f'langflow_backup_{name}{{kind="full"}}' for name in ("last_size_bytes", "problems")),
    'langflow_backup_last_success_timestamp_seconds{kind="full"}',
    "patroni_xlog_location",
    'patroni_xlog_replayed_location{node="n2"}',
    "minio_cluster_drive_offline_total",
    "minio_cluster_nodes_offline_total",
    "minio_cluster_capacity_usable_free_bytes",
    "minio_cluster_usage_total_bytes",
    "minio_cluster_usage_object_total",
    'node_disk_written_bytes_total{node="n1",device="vda"}',
    'node:disk_busy:ratio_rate5m{node="n1",device="vda"}',
)
"""Each of these rises by one per minute. Those in CONSTANT are constant."""
CONSTANT = {
    'patroni_replica{node="n2"}': 1,
    f"langflow_ha_gpu_up{{{CARD}}}": 0,
    'node_systemd_unit_state{job="units",node="n1",name="x.service",state="failed"}': 1,
}


def marked() -> list[str]:
    """Return every query of a panel that may be empty, with its variables set to "all"."""
    return [
        re.sub(r"\$\w+", ".*", expression)
        for file in sorted((ROOT / "roles/grafana/files/dashboards").glob("*.yml"))
        for row in yaml.safe_load(file.read_text("utf-8"))["rows"]
        for panel in row["panels"]
        if "empty" in panel
        for expression in panel["queries"].values()
    ]


def result_checks(samples: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return a check for each query of whether it has any result."""
    return [
        {"expr": f"count({expression}) > bool 0", "eval_time": "30m", "exp_samples": samples}
        for expression in marked()
    ]


def test_marked_panels_are_empty_without_data_and_filled_with_data(tmp_path: Path) -> None:
    """A panel that fails the first half has an outdated mark; one that fails the second would never show anything."""
    synthetic = [{"series": name, "values": "1+1x60"} for name in SERIES]
    synthetic += [{"series": name, "values": f"{value}+0x60"} for name, value in CONSTANT.items()]
    found = [{"labels": "{}", "value": 1}]
    cases = [
        {"interval": "1m", "input_series": [], "promql_expr_test": result_checks([])},
        {"interval": "1m", "input_series": synthetic, "promql_expr_test": result_checks(found)},
    ]
    file = tmp_path / "panels.yml"
    file.write_text(yaml.safe_dump({"tests": cases}))
    done = subprocess.run(
        [PROMTOOL, "test", "rules", file], capture_output=True, text=True, check=False
    )
    assert marked()
    assert done.returncode == 0, done.stdout + done.stderr
