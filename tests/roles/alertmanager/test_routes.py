"""Routing by severity and a site's own routes, as the real amtool reads them."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.drills.alerts.alertmanager import paces, with_drill_receivers

from tests.support.monitoring import rendered
from tests.support.playbooks import run_playbook, said
from tests.support.promtool import AMTOOL

HOOK = "http://127.0.0.1:1/hook"
SITE: dict[str, Any] = {
    "alertmanager_critical_webhook_urls": [HOOK],
    "alertmanager_warning_slack_url": HOOK,
    "alertmanager_overload_url": HOOK,
    "alertmanager_receivers": [{"name": "dba 🐘", "webhook_configs": [{"url": HOOK}]}],
    "alertmanager_routes": [
        {"receiver": "dba 🐘", "matchers": ['alertname =~ "LangflowBackup.*|.*Switch"']},
        {"receiver": "dba 🐘", "matchers": ['tenant = "acme"'], "continue": True},
    ],
}


def configuration(**settings: Any) -> str:
    return rendered("alertmanager", "alertmanager.yml", **settings)


def receivers(tmp_path: Path, text: str, labels: str) -> str:
    (tmp_path / "file.yml").write_text(text)
    command = [AMTOOL, "config", "routes", "test", f"--config.file={tmp_path}/file.yml"]
    done = subprocess.run([*command, *labels.split()], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


@pytest.mark.parametrize(
    ("labels", "expected"),
    [
        ("severity=critical level=seconds", "critical,everybody"),
        ("severity=critical", "critical,everybody"),
        ("severity=warning level=hours", "warning,everybody"),
        ("severity=info level=minutes", "warning,everybody"),
        ("severity=warning level=minutes scale=out", "overload,warning,everybody"),
        ("severity=none level=seconds alertname=LangflowDeadMansSwitch", "deadman"),
        ("severity=critical level=minutes alertname=LangflowBackupTooOld", "dba 🐘"),
        ("severity=critical level=minutes tenant=acme", "dba 🐘,critical,everybody"),
    ],
)
def test_alerts_are_routed_by_severity_and_by_the_sites_routes(
    tmp_path: Path, labels: str, expected: str
) -> None:
    assert receivers(tmp_path, configuration(**SITE), labels) == expected


def test_the_severity_routes_keep_the_timers_of_each_level() -> None:
    def timers(routes: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return [route | {"receiver": ""} for route in routes if "level" in str(route["matchers"])]

    plain = yaml.safe_load(configuration())["route"]["routes"]
    routes = yaml.safe_load(configuration(**SITE))["route"]["routes"]
    assert [timers(route["routes"]) for route in routes if "routes" in route] == [timers(plain)] * 2


def test_the_alert_drill_keeps_the_sites_routes(tmp_path: Path) -> None:
    config = yaml.safe_load(configuration(**SITE))
    text = yaml.safe_dump(with_drill_receivers(config, "7", HOOK, HOOK))
    found = receivers(tmp_path, text, "severity=critical level=seconds").split(",")
    assert set(found) == {"langflow-ha-drill-7", "critical", "everybody"}
    assert paces(config) == paces(yaml.safe_load(configuration()))


@pytest.mark.playbooks
@pytest.mark.parametrize(
    ("entry", "reason"),
    [
        ({"url": HOOK, "send_resolve": True}, "field send_resolve not found"),
        ({"url": "http://127.0.0.1:x/PLANTED"}, "invalid port"),
        ({"url": HOOK, "http_config": "PLANTED"}, "cannot unmarshal"),
    ],
)
def test_a_refused_receiver_is_reported_without_its_secrets(
    tmp_path: Path, entry: dict[str, Any], reason: str
) -> None:
    # This machine has no group prometheus.
    copy = shutil.copytree(ROOT / "roles/alertmanager", tmp_path / "role")
    tasks = copy / "tasks/routes.yml"
    tasks.write_text(re.sub(r" *(owner|group): .*\n", "", tasks.read_text()))
    role = {"name": str(copy), "tasks_from": "routes"}
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "tasks": [{"ansible.builtin.include_role": role}],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    settings = {
        "__alertmanager_config": str(tmp_path / "alertmanager.yml"),
        "alertmanager_site": "blue",
        "alertmanager_receivers": [{"name": "dba", "webhook_configs": [entry]}],
    }
    done = run_playbook(
        f"--extra-vars={json.dumps(settings)}",
        tmp_path / "play.yml",
        path=Path(AMTOOL).parent,
    )
    assert done.returncode and reason in said(done) and "alert_receivers" in said(done), said(done)
    assert "PLANTED" not in said(done)
    assert not (tmp_path / "alertmanager.yml").exists()
