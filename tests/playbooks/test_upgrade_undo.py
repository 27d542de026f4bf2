"""Rolling back an upgrade: the refusals, and which rollback is chosen."""

from __future__ import annotations

import json

import pytest
from langflow_ha import ROOT

from tests.support.upgrade import NEW, NODES, OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]


def test_impossible_restore_is_rejected_before_langflow_stops(world: World) -> None:
    """Otherwise the refusal would come with every node stopped and already on the previous release."""
    world.upgraded()
    plan = {"backup": {"label": "B1", "size": 1, "at": 0}, "timeline": 1, "doubts": []}
    world.backups = json.dumps(plan | {"refusals": ["too little room"]})
    real = ("foresee", "primary", "plan")
    world.entries["restore"] = tuple(e for e in world.entries["restore"] if e not in real)
    role = world.path / "roles/restore"
    (role / "tasks").mkdir(parents=True)
    for file in ("defaults", "vars", *(f"tasks/{entry}.yml" for entry in real)):
        (role / file).symlink_to(ROOT / "roles/restore" / file)
    restore_settings = {
        "restore_command": f"{world.path}/keeper",
        "restore_patroni_url": "https://127.0.0.1:1",
    }
    out = world.run("upgrade_undo.yml", "-e", json.dumps(restore_settings), version=OLD)
    assert world.code != 0 and "Nothing was changed. too little room" in out, out
    assert "recovered to name then" in out
    assert "langflow stop" not in " ".join(world.log) and world.versions() == [NEW, NEW]


def test_failed_upgrade_keeps_the_rollback_record_of_the_previous_one(world: World) -> None:
    """The failed upgrade's record must not replace the only record of the restore point."""
    later = "1.14.0"
    world.upgraded()
    # On n2, a later upgrade has already failed.
    failed = world.path / "nodes/n2/upgrade.json"
    record = json.loads(failed.read_text())
    after = {"version": NEW, "to": later, "schema": ["new"], "point": "later", "former": record}
    failed.write_text(json.dumps(record | after))
    world.fails = "n2 haproxy drain"
    out = world.run("upgrade.yml", version=later)
    assert world.code != 0 and world.versions() == [NEW, NEW], out
    for node in NODES:
        saved = json.loads((world.path / "nodes" / node / "upgrade.json").read_text())
        assert (saved["version"], saved["to"]) == (NEW, later)
        assert saved["former"] == record | {
            "release": f"{world.path}/nodes/{node}/releases/{OLD}-abc",
            "former": {},
        }

    world.fails = ""
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code == 0 and world.versions() == [OLD, OLD], out
    assert "n1 restore main database name then B1 blue" in world.log
