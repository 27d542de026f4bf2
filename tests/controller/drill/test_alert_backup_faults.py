"""The alert drill's backup faults, run by bash on temporary files with a mock systemd."""

import json
import subprocess

import pytest
from langflow_ha.controller.drill.alerts.faults import FAULTS
from langflow_ha.node.runtime.drills import COLLECTED

# A job that is running ends after it was listed once, and writes the metrics as it does.
SYSTEMD = """\
systemd-run() { :; }
finish_job() { if test -e job; then rm job; touch langflow_ha_backup.prom; fi; }
systemctl() { case "$*" in list-units*.service) cat job 2>/dev/null || true; finish_job;; esac; }
trap finish_job EXIT
"""


@pytest.fixture
def run(tmp_path):
    (tmp_path / "backup work").mkdir()
    config = {"work_directory": str(tmp_path / "backup work"), "textfile_directory": "."}
    (tmp_path / "backup.json").write_text(json.dumps(config, indent=2))

    def bash(script):
        for directory in (COLLECTED, "/etc/langflow-ha", "/var/lib"):
            script = script.replace(str(directory), ".")
        subprocess.run(
            ["bash", "-euc", f"DIRECTORY=.\n{SYSTEMD}{script}"], cwd=tmp_path, check=True
        )

    return bash


def test_damage_is_simulated_in_the_configured_work_directory_and_undone(run, tmp_path):
    damage = tmp_path / "backup work/damage.json"
    damage.write_text('["real damage"]')

    run(FAULTS["backup_damaged"].inject)
    assert "drill" in damage.read_text()

    run(FAULTS["backup_damaged"].undo)
    assert damage.read_text() == '["real damage"]'


def test_a_running_job_does_not_bring_the_removed_metrics_back(run, tmp_path):
    (tmp_path / "job").write_text("langflow-ha-backup@check.service loaded activating start")

    run(FAULTS["backups_unknown"].inject)

    assert not (tmp_path / "langflow_ha_backup.prom").exists()
