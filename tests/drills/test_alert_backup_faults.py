"""The alert drill's backup faults, run by bash on temporary files with a mock systemd."""

import json
import subprocess

import pytest
from langflow_ha.drills.alerts.faults import FAULTS
from langflow_ha.node.lib.drills import COLLECTED

NAME = """Zoë's "backups" $HOME"""
# A job that is running ends after it was listed once, and writes the metrics as it does.
SYSTEMD = """\
systemd-run() { :; }
finish_job() { if test -e job; then rm job; touch langflow_ha_backup.prom; fi; }
systemctl() { case "$*" in list-units*.service) cat job 2>/dev/null || true; finish_job;; esac; }
trap finish_job EXIT
"""


@pytest.fixture
def run(tmp_path):
    (tmp_path / NAME).mkdir()
    config = {"work_directory": str(tmp_path / NAME), "target_directory": f"/srv/{NAME}"}
    (tmp_path / "backup.json").write_text(json.dumps(config, indent=2))

    def bash(script, check=True):
        for directory in (COLLECTED, "/etc/langflow-ha", "/var/lib"):
            script = script.replace(str(directory), ".")
        return subprocess.run(
            ["bash", "-euc", f"DIRECTORY=.\n{SYSTEMD}{script}"],
            cwd=tmp_path,
            check=check,
            capture_output=True,
            text=True,
        )

    return bash


def test_damage_is_simulated_in_the_configured_work_directory_and_undone(run, tmp_path):
    damage = tmp_path / NAME / "damage.json"
    damage.write_text('["real damage"]')

    run(FAULTS["backup_damaged"].inject)
    assert "drill" in damage.read_text()

    run(FAULTS["backup_damaged"].undo)
    assert damage.read_text() == '["real damage"]'


def test_a_running_job_does_not_bring_the_removed_metrics_back(run, tmp_path):
    (tmp_path / "job").write_text("langflow-ha-backup@check.service loaded activating start")

    run(FAULTS["backups_unknown"].inject)

    assert not (tmp_path / "langflow_ha_backup.prom").exists()


def test_a_job_that_keeps_running_skips_the_fault(run, tmp_path):
    metrics = tmp_path / "langflow_ha_backup.prom"
    metrics.touch()
    busy = "systemctl() { echo job; }; sleep() { :; }\n"

    done = run(busy + FAULTS["backups_unknown"].inject, check=False)

    assert done.returncode == 1
    assert "a backup job is running" in done.stderr
    assert metrics.exists()


@pytest.mark.parametrize("config", ["{}", '{"work_directory": ""}'])
def test_damage_needs_a_work_directory(run, tmp_path, config):
    (tmp_path / "backup.json").write_text(config)

    # The mock ends the script before it could write outside the temporary directory.
    done = run("cp() { exit 9; }\n" + FAULTS["backup_damaged"].inject, check=False)

    assert done.returncode == 1
    assert "has no work_directory: run site.yml" in done.stderr


def test_the_target_directory_reaches_mount_as_one_argument(run, tmp_path):
    mocks = """\
nsenter() { shift 3; "$@"; }; runuser() { :; }; findmnt() { false; }
mount() { printf '%s\\n' "$@" > mounted; }; export -f findmnt mount
"""
    run(mocks + FAULTS["backups_gone"].inject)

    assert (tmp_path / "mounted").read_text().splitlines()[-1] == f"/srv/{NAME}"
