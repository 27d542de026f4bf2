"""The units that compare flows with Git: what they run, and how systemd parses them."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.schedule import complaints, rendered, settings, words

VALUES = {
    "flows_schedule_site": "mysite",
    "flows_schedule_inventory": "/srv/kit/inventories/mysite",
    "flows_schedule_command": "/usr/bin/true",
    "flows_schedule_playbook": "/srv/kit/playbooks/flows.yml",
    "flows_schedule_repository": '/srv/100% "our" $flows',
    "flows_schedule_vault_password_file": "/root/.my site.pass",
}


def test_unit_passes_the_configured_values_to_the_playbook() -> None:
    unit = settings(rendered("flows_schedule", "service", VALUES))
    command = words(unit["ExecStart"])
    assert command[:5] == [
        "/usr/bin/true",
        "-i",
        "/srv/kit/inventories/mysite",
        "/srv/kit/playbooks/flows.yml",
        "-e",
    ]
    assert json.loads(command[5]) == {
        "flows_verb": "drift",
        "flows_repository": '/srv/100% "our" $flows',
    }
    assert command[6:] == ["--vault-password-file", "/root/.my site.pass"]
    assert unit["WorkingDirectory"] == "/srv/kit"
    assert "ExecCondition" not in unit


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="no systemd here")
def test_systemd_analyze_accepts_the_drift_check_units(tmp_path: Path) -> None:
    units = {kind: rendered("flows_schedule", kind, VALUES) for kind in ("service", "timer")}
    assert complaints(tmp_path, "langflow-ha-flows-mysite", units) == []
