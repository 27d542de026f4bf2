"""bundle.yml requests exactly the parts that the inventory needs."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.lab import inventory, model

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> model.Lab:
    monkeypatch.setattr(model, "LABS", tmp_path)
    lab = model.plan("blue")
    (tmp_path / "blue").mkdir()
    inventory.write(lab, lambda _: None)
    return lab


def test_bundle_needs_a_key_and_requests_the_components_of_the_inventory(
    site: model.Lab, tmp_path: Path
) -> None:
    command, key = tmp_path / "langflow-ha", tmp_path / "key"
    command.write_text(f'#!/bin/sh\necho "$*" >{tmp_path}/asked\necho "a.tar would be made"\n')
    command.chmod(0o755)

    def run(given: dict[str, object], *options: str) -> str:
        done = run_playbook(
            *("-i", site.inventory, ROOT / "playbooks" / "bundle.yml"),
            *("-e", json.dumps({"bundle_command": str(command), "bundle_key": str(key)} | given)),
            *options,
            ANSIBLE_VAULT_PASSWORD_FILE=str(site.vault_password_file),
        )
        return said(done)

    text = run({})
    assert "is not a file on the controller. Create a key with `ssh-keygen" in text
    assert not (tmp_path / "asked").exists()

    key.write_text("")
    text = run({"central_logs": True, "bundle_systems": ["debian13", "debian12"]}, "--check")
    arguments = (tmp_path / "asked").read_text().split()
    assert arguments[:4] == ["bundle", "archive", "--key", str(key)] and arguments[-1] == "--plan"
    assert [word for word in arguments if word.startswith(("--os", "--version"))] == [
        *("--os=debian13", "--os=debian12", "--version=1.13.0")
    ]
    parts = {
        word.removeprefix("--component=") for word in arguments if word.startswith("--component")
    }
    assert parts == {
        *("cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"),
        *("monitoring", "backup", "logs"),
    }
    assert "changed=1" in text and "unreachable=0" in text
