"""After an interrupted restart has left a node drained, the next run undrains it before it drains another."""

from __future__ import annotations

import json

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.upgrade import ENTRIES, World

pytest_plugins = ["tests.support.upgrade_fixtures"]


@pytest.mark.playbooks
def test_node_left_drained_is_handled_first_by_the_next_rolling_restart(world: World) -> None:
    """The interrupted run had restarted n2, so only the marker file identifies it. n1's restart is still pending."""
    role = world.path / "roles/langflow"
    (role / "tasks").mkdir(parents=True)
    (role / "defaults").symlink_to(ROOT / "roles/langflow/defaults")
    for entry in ("turn", "resume"):
        (role / f"tasks/{entry}.yml").symlink_to(ROOT / f"roles/langflow/tasks/{entry}.yml")
    world.entries["langflow"] = tuple(e for e in ENTRIES["langflow"] if e != "turn")
    marker = world.path / "nodes/n2/turn"
    marker.touch()
    marks = [
        {"ansible.builtin.include_role": {"name": "langflow", "tasks_from": "resume"}},
        {
            "ansible.builtin.group_by": {"key": "restart_langflow"},
            "when": "inventory_hostname == 'n1'",
        },
    ]
    plays = [
        {"hosts": "langflow", "gather_facts": False, "tasks": marks},
        {"ansible.builtin.import_playbook": str(ROOT / "playbooks/restart_marked.yml")},
    ]
    (world.path / "play.yml").write_text(yaml.safe_dump(plays))
    file = f"{world.path}/nodes/{{{{ inventory_hostname }}}}/turn"
    given = json.dumps({"__langflow_turn_file": file})
    out = world.run(str(world.path / "play.yml"), "-e", given)
    assert world.code == 0, out
    turns = {"n2": "langflow start", "n1": "langflow restart"}
    assert world.log == [
        f"{node} {call}"
        for node, restart in turns.items()
        for call in (
            "health_agent await_others",
            *("haproxy drain n1", "haproxy drain n2"),
            restart,
            *("haproxy undrain n1", "haproxy undrain n2"),
        )
    ]
    assert world.calls_with_drain("n1") == [
        *("drain mark", "haproxy drain n1", "haproxy drain n2", "drain wait", "langflow restart"),
        *("drain unmark", "haproxy undrain n1", "haproxy undrain n2"),
    ]
    assert not marker.exists() and not (world.path / "nodes/n1/turn").exists()


@pytest.mark.playbooks
def test_tenant_waits_for_its_runs_and_claims_again_after_a_failed_restart(world: World) -> None:
    world.entries |= {"tenant": ("restart",), "haproxy": ("spare", "drain", "undrain")}
    world.fails = "n1 tenant restart"
    mark = {"group_by": {"key": "{{ item }}"}, "loop": ["restart_tenants", "restart_tenant_acme"]}
    plays = [
        {"hosts": "n1", "gather_facts": False, "tasks": [mark]},
        {"ansible.builtin.import_playbook": str(ROOT / "playbooks/restart_marked.yml")},
    ]
    (world.path / "play.yml").write_text(yaml.safe_dump(plays))
    out = world.run(str(world.path / "play.yml"))
    assert world.code != 0 and "as wanted" in out, out
    assert world.calls_with_drain("n1")[2:] == [
        *("drain mark", "haproxy drain n1", "haproxy drain n2", "drain wait", "tenant restart"),
        *("haproxy undrain n1", "haproxy undrain n2", "drain unmark"),
    ]
