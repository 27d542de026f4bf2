"""The check of the model providers, against a registry that lacks some."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

REGISTRY = """
import os
def get_model_class(name):
    if name in os.environ["MISSING"].split():
        raise ImportError("use pip") from ModuleNotFoundError(f"no module for {name}")
get_embedding_class = get_model_class
"""


@pytest.mark.parametrize("missing", ["", "ChatAnthropic OllamaEmbeddings"])
def test_every_class_that_cannot_be_imported_is_named(missing: str, tmp_path: Path) -> None:
    models = tmp_path / "lfx/base/models"
    models.mkdir(parents=True)
    (models / "unified_models.py").write_text(REGISTRY)
    stub = tmp_path / "systemd-run"
    command = f"{sys.executable} {ROOT}/scripts verify-providers"
    stub.write_text(f"#!/bin/sh\nMISSING='{missing}' PYTHONPATH={tmp_path} {command}\n")
    stub.chmod(0o755)
    (tmp_path / "play.yml").write_text(
        "- {hosts: localhost, gather_facts: false, tasks: [include_role: {name: verify, tasks_from: providers}]}"
    )
    done = run_playbook(tmp_path / "play.yml", path=tmp_path)
    assert (done.returncode != 0) == bool(missing), said(done)
    assert all(f"{name}: no module for {name}" in said(done) for name in missing.split())


def test_a_release_is_checked_until_it_has_passed_once(tmp_path: Path) -> None:
    stub, current = tmp_path / "systemd-run", tmp_path / "current"
    stub.write_text(f"#!/bin/sh\necho >>{tmp_path}/checks; test -e {current}/good\n")
    stub.chmod(0o755)
    (tmp_path / "play.yml").write_text(
        "- {hosts: localhost, gather_facts: false, tasks: [include_role: {name: verify, tasks_from: providers}]}"
    )
    settings = f"verify_providers_record={tmp_path}/record __verify_release={current}"

    def run(release: str) -> tuple[bool, int]:
        current.unlink(missing_ok=True)
        current.symlink_to(tmp_path / release)
        done = run_playbook(tmp_path / "play.yml", "-e", settings, path=tmp_path)
        return done.returncode == 0, len((tmp_path / "checks").read_text())

    (tmp_path / "old/good").mkdir(parents=True)
    (tmp_path / "new").mkdir()
    results = [run(release) for release in ("old", "old", "new", "new")]
    assert results == [(True, 1), (True, 1), (False, 2), (False, 3)]
