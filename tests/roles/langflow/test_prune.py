"""Pruning keeps the release that LangFlow still runs from."""

from __future__ import annotations

import json
import mmap
import os
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


def test_the_loaded_release_stays_until_the_restart(tmp_path: Path) -> None:
    releases = tmp_path / "releases"
    for name in ("new", "running", "unused"):
        (releases / name).mkdir(parents=True)
        (releases / name / "library.so").write_text("x")
    (tmp_path / "systemctl").write_text(f"#!/bin/sh\necho {os.getpid()}\n")
    (tmp_path / "systemctl").chmod(0o755)
    (tmp_path / "play.yml").write_text(
        "- {hosts: localhost, gather_facts: false, tasks: [include_role: {name: langflow, tasks_from: prune}]}"
    )
    variables = {
        "__langflow_releases_dir": str(releases),
        "__langflow_release": "new",
        "langflow_keep_releases": 0,
    }
    with (releases / "running/library.so").open("r+b") as file, mmap.mmap(file.fileno(), 0):
        done = run_playbook(tmp_path / "play.yml", "-e", json.dumps(variables), path=tmp_path)
    assert done.returncode == 0, said(done)
    assert sorted(path.name for path in releases.iterdir()) == ["new", "running"]
