"""The drain waits for the runs that LangFlow's workers list, and distrusts their files."""

from __future__ import annotations

import json
import os
import runpy
import sys
import time
from pathlib import Path
from threading import Timer

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

SCRIPT = runpy.run_path(str(ROOT / "scripts/langflow_ha/node/drain/wait_for_runs.py"))
wait = SCRIPT["wait"]
RUN = {"job": "j1", "flow": "f1", "kind": "webhook", "since": time.time()}


def start(runtime: Path, instance: str = "langflow") -> Path:
    """Pretend that the unit runs, and return the path of its worker's file."""
    (runtime / "systemd/units").mkdir(parents=True, exist_ok=True)
    (runtime / f"systemd/units/invocation:{instance}.service").symlink_to("0123")
    (runtime / instance).mkdir()
    return runtime / instance / f"runs-{os.getpid()}.json"


def listing(*runs: object, draining: bool = True) -> str:
    return json.dumps({"pid": os.getpid(), "draining": draining, "runs": runs})


def test_wait_ends_with_the_last_run(tmp_path: Path) -> None:
    file = start(tmp_path)
    file.write_text(listing(RUN))
    Timer(0.1, file.write_text, [listing()]).start()
    assert wait(tmp_path, "", 60) == []
    assert file.read_text() == listing()


def test_node_includes_its_tenants_and_a_tenant_only_itself(tmp_path: Path) -> None:
    for instance in ("langflow", "langflow@a", "langflow@ab", "langflow-ha-runs"):
        start(tmp_path, instance).write_text(listing(RUN))
    for tenant, wanted in {
        "": ["langflow", "langflow@a", "langflow@ab"],
        "a": ["langflow@a"],
    }.items():
        assert [line.split(":")[0] for line in wait(tmp_path, tenant, 0)] == wanted


def test_idle_worker_counts_until_it_has_seen_the_marker_or_died(tmp_path: Path) -> None:
    file = start(tmp_path)
    file.write_text(listing(draining=False))
    assert "has not stopped claiming" in wait(tmp_path, "", 0)[0]
    file.rename(file.with_name("runs-999999999.json"))
    assert wait(tmp_path, "", 0) == []


def test_a_unit_that_has_just_stopped_is_not_waited_for(tmp_path: Path) -> None:
    start(tmp_path).parent.rmdir()
    assert wait(tmp_path, "", 0) == []


@pytest.mark.parametrize("kind", ["link", "fifo", "directory", "deep", "large", "shape"])
def test_bad_file_is_reported(tmp_path: Path, kind: str) -> None:
    file, other = start(tmp_path), tmp_path / "other"
    other.write_text(listing(RUN))
    {
        "link": lambda: file.symlink_to(other),
        "fifo": lambda: os.mkfifo(file),
        "directory": file.mkdir,
        "deep": lambda: file.write_text("[" * 100_000),
        "large": lambda: file.write_text(listing("x" * 2**21)),
        "shape": lambda: file.write_text('{"draining": true, "runs": 1}'),
    }[kind]()
    assert wait(tmp_path, "", 0) == [f"langflow: {file.name} is unreadable"]


def test_output_is_short_and_has_no_free_text(tmp_path: Path) -> None:
    run = {"job": "{{ 1 }}", "flow": "\x1b[2J", "kind": [], "since": 10**400}
    start(tmp_path).write_text(listing(None, *[run] * 50))
    line = "langflow: ? run ? of flow ?, started ? s ago"
    assert wait(tmp_path, "", 0) == [*[line] * 20, "and more"]


@pytest.mark.playbooks
def test_role_names_the_runs_and_keeps_the_marker_only_in_maintenance(tmp_path: Path) -> None:
    start(tmp_path).write_text(listing(RUN))
    marker, maintenance = tmp_path / "drained", tmp_path / "out"
    given = {
        "ansible_python_interpreter": sys.executable,
        "__drain_marker": str(marker),
        "__drain_command": f"{sys.executable} {ROOT}/scripts drain-wait --runtime={tmp_path}",
        "drain_maintenance_marker": str(maintenance),
        "drain_seconds": 0,
    }

    def run(*entries: str) -> str:
        tasks = [{"include_role": {"name": "drain", "tasks_from": entry}} for entry in entries]
        play = {"hosts": "localhost", "gather_facts": False, "tasks": tasks}
        (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
        done = run_playbook(tmp_path / "play.yml", "-e", json.dumps(given))
        assert done.returncode == 0, said(done)
        return said(done)

    maintenance.touch()
    out = run("mark", "wait", "recover")
    assert out.count("webhook run j1 of flow f1") == 2 and "Not finished after 0 s" in out
    assert marker.exists()
    maintenance.unlink()
    assert "changed=1" in run("recover", "unmark", "recover") and not marker.exists()
