"""No playbook or drill so far has exposed a secret."""

from __future__ import annotations

import os
from pathlib import Path

import pytest
import shown
from langflow_ha.dev.lab.model import Lab


@pytest.fixture
def record() -> Path:
    if shown.DIRECTORY not in os.environ:
        pytest.skip("this run was not recorded; `make molecule` records it with shown.py")
    return Path(os.environ[shown.DIRECTORY])


def test_every_node_was_watched(record: Path, lab: Lab) -> None:
    assert {node.name for node in lab.nodes} <= {p.name for p in (record / shown.RESULTS).iterdir()}
    assert "TASK [" in (record / shown.OUTPUT).read_text("utf-8")
    # Patroni runs only on nodes, so this proves that their processes are recorded.
    assert b"patroni /etc/patroni/config.yml" in (record / shown.COMMAND_LINES).read_bytes()


def test_no_secret_was_shown(record: Path, secrets: dict[str, str]) -> None:
    # An access key is a user name, which MinIO's client takes as an argument.
    hidden = {name: value for name, value in secrets.items() if not name.endswith("_access_key")}
    assert shown.findings(record, hidden) == []
