"""A host that has left the group `monitoring` stops alerting. Services that the kit did not configure are left alone."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

SHOWN = """Id=prometheus-alertmanager.service
FragmentPath=/usr/lib/systemd/system/prometheus-alertmanager.service
DropInPaths=/etc/systemd/system/prometheus-alertmanager.service.d/langflow-ha.conf

Id=prometheus.service
FragmentPath=/usr/lib/systemd/system/prometheus.service
DropInPaths=/etc/systemd/system/prometheus.service.d/langflow-ha.conf

Id=langflow-ha-prometheus-long.service
FragmentPath=/etc/systemd/system/langflow-ha-prometheus-long.service
DropInPaths=

Id=grafana-server.service
FragmentPath=/usr/lib/systemd/system/grafana-server.service
DropInPaths=/etc/systemd/system/grafana-server.service.d/own.conf
"""


def test_only_a_host_that_left_monitoring_stops_the_kits_monitoring_units(tmp_path: Path) -> None:
    (tmp_path / "shown").write_text(SHOWN)
    (tmp_path / "systemctl").write_text(
        f"""#!/bin/sh
case "$*" in *DropInPaths*) cat {tmp_path}/shown ;; show*) echo LoadState=loaded; echo ActiveState=active ;;
stop*) echo "$2" >> {tmp_path}/log ;; esac
"""
    )
    (tmp_path / "systemctl").chmod(0o755)
    plays = yaml.safe_load((ROOT / "playbooks/site.yml").read_text("utf-8"))
    (play,) = (play for play in plays if "tasks_from: moved" in yaml.safe_dump(play))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play | {"become": False}]))
    groups = {"cluster": {"hosts": {"n1": None, "n2": None}}, "monitoring": {"hosts": {"n2": None}}}
    hosts = {"all": {"vars": {"ansible_connection": "local"}, "children": groups}}
    (tmp_path / "hosts.json").write_text(json.dumps(hosts))
    done = run_playbook("-i", tmp_path / "hosts.json", tmp_path / "play.yml", path=tmp_path)
    assert done.returncode == 0, said(done)
    assert "n2" not in done.stdout
    assert (tmp_path / "log").read_text().split() == [
        "prometheus-alertmanager.service",
        "prometheus.service",
        "langflow-ha-prometheus-long.service",
    ]
