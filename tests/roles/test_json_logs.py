"""Every daemon that can log JSON does, because the log store turns it into fields."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.monitoring import rendered
from tests.support.promtool import ALERTMANAGER, PROMETHEUS

REQUIRED = {
    "alertmanager_members": [],
    "node_exporter_address": "192.0.2.11",
    "__minio_binary_path": "/minio",
    "__minio_config_dir": "/etc/minio",
}


@pytest.mark.parametrize(
    ("program", "role", "template"),
    [
        (PROMETHEUS, "prometheus", "prometheus"),
        (ALERTMANAGER, "alertmanager", "prometheus-alertmanager"),
    ],
    ids=["prometheus", "alertmanager"],
)
def test_prometheus_and_alertmanager_accept_their_flags_and_log_json(
    program: str, role: str, template: str, tmp_path: Path
) -> None:
    """Without a configuration, each logs an error and exits at once."""
    text = rendered(role, template, **REQUIRED).replace("/etc/prometheus", str(tmp_path))
    flags = text.partition('ARGS="')[2].rstrip().removesuffix('"').split()
    done = subprocess.run(
        [program, *flags], cwd=tmp_path, capture_output=True, text=True, check=False, timeout=60
    )
    entries = [json.loads(line) for line in done.stderr.splitlines()]
    assert any("no such file" in line.get("err", "") for line in entries), done


@pytest.mark.parametrize(
    ("role", "template", "flag"),
    [
        ("prometheus", "langflow-ha-prometheus-long.service", "--log.format=json"),
        ("node_exporter", "prometheus-node-exporter", "--log.format=json"),
        ("exporters", "blackbox", "--log.format=json"),
        ("exporters", "postgres", "--log.format=json"),
        # Its flags have one dash.
        ("exporters", "redis", '"-log-format=json '),
        ("minio", "minio.service", "/minio server --json "),
    ],
)
def test_other_daemons_have_the_json_log_flag(role: str, template: str, flag: str) -> None:
    assert flag in rendered(role, template, **REQUIRED)


def test_patroni_logs_json_and_has_the_required_library() -> None:
    role = ROOT / "roles/postgresql"
    text = (role / "templates/config.yml.j2").read_text("utf-8")
    (log,) = yaml.safe_load(text[text.index("\nlog:") : text.index("\nrestapi:")]).values()
    defaults = yaml.safe_load((role / "defaults/main.yml").read_text("utf-8"))
    assert log["type"] == "json"
    assert "python3-pythonjsonlogger" in defaults["postgresql_packages"]
