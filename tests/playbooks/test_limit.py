"""Ansible skips a single-host play when --limit excludes that host, and continues with the next play."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

GUARD = "_refuse_limit.yml"
ON_ONE_MACHINE = {"localhost", "langflow[0]"}
EXEMPT = {"flows_schedule"}
"""Exempt, because its play on the nodes does not depend on its play on the controller."""


def plays(playbook: Path) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = yaml.safe_load(playbook.read_text("utf-8"))
    return found


def test_playbooks_with_a_single_host_play_import_the_limit_guard_first() -> None:
    first_imports = {
        playbook.stem: plays(playbook)[0].get("ansible.builtin.import_playbook")
        for playbook in ROOT.glob("playbooks/*.yml")
        if ON_ONE_MACHINE & {play.get("hosts") for play in plays(playbook)}
    }
    assert {"maintenance", "rotate_langflow_key", "adopt"} <= set(first_imports)
    assert {name for name, first in first_imports.items() if first != GUARD} == EXEMPT


@pytest.mark.playbooks
@pytest.mark.parametrize("limit", ["n1", "!n1", ""])
def test_guard_rejects_any_limit(tmp_path: Path, limit: str) -> None:
    hosts: dict[str, Any] = {"all": {"hosts": {"n1": {}, "n2": {}}}}
    (tmp_path / "hosts.yml").write_text(json.dumps(hosts))
    options = [f"--limit={limit}"] if limit else []
    done = run_playbook("-i", tmp_path / "hosts.yml", *options, ROOT / "playbooks" / GUARD)
    assert (done.returncode != 0) == bool(limit), said(done)
    assert (f"--limit {limit} would leave out" in said(done)) == bool(limit)
