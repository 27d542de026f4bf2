"""The duration of site.yml is written as a metric, which does not count as a change."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said


@pytest.mark.playbooks
def test_every_node_gets_the_deployment_duration_metric(tmp_path: Path) -> None:
    first, *_, last, _result = yaml.safe_load((ROOT / "playbooks/site.yml").read_text("utf-8"))
    wait = {"hosts": "cluster", "gather_facts": False, "tasks": [{"command": "sleep 2"}]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([first, wait, last | {"become": False}]))
    nodes = {
        name: {"node_exporter_textfile_directory": str(tmp_path / name)} for name in ("n1", "n2")
    }
    for name in nodes:
        (tmp_path / name).mkdir()
    groups = {"cluster": {"hosts": nodes}}
    hosts = {"all": {"vars": {"ansible_connection": "local"}, "children": groups}}
    (tmp_path / "hosts.json").write_text(json.dumps(hosts))
    done = run_playbook("-i", tmp_path / "hosts.json", tmp_path / "play.yml")
    assert done.returncode == 0, said(done)
    assert re.findall(r"changed=(\d+)", done.stdout) == ["1", "1"], (
        "only the test's own delay task may report a change"
    )
    for name in nodes:
        text = (tmp_path / name / "langflow_ha_site.prom").read_text()
        took = re.search(r"^langflow_ha_site_run_seconds (\d+)$", text, re.M)
        assert took and 2 <= int(took[1]) < 600, text
