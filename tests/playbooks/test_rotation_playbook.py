"""Every role that is wired to a secret takes part in its rotation, in an order that locks nobody out."""

from __future__ import annotations

import re
from typing import Any

import yaml
from langflow_ha import ROOT
from langflow_ha.controller.preflight.specs import load_specs, wiring
from langflow_ha.controller.secrets.catalogue import GENERATORS
from langflow_ha.controller.secrets.rotation import LANGFLOW_KEY, REFUSED


def plays(playbook: str) -> list[dict[str, Any]]:
    found: list[dict[str, Any]] = yaml.safe_load((ROOT / "playbooks" / playbook).read_text("utf-8"))
    return found


PLAYS = plays("rotate_secrets.yml")
WIRING: dict[str, Any] = wiring()
# These roles store no secret on a node. They use it only while a playbook runs.
RUNTIME_ONLY = {"adopt", "flows", "preflight", "verify"}


def entries(play: dict[str, Any]) -> list[tuple[str, str]]:
    """Return each role that a play runs, with its entry point."""
    included = [
        (task["ansible.builtin.include_role"], part)
        for task in play.get("tasks", [])
        if "ansible.builtin.include_role" in task
        for part in task.get("loop", [""])
    ]
    return [(r["role"], "main") for r in play.get("roles", [])] + [
        (r["name"], r.get("tasks_from", "main").replace("{{ part }}", part)) for r, part in included
    ]


ORDER = [entry for play in PLAYS for entry in entries(play)]
NAMES = [play["name"] for play in PLAYS]


def wired_roles(found: set[str]) -> set[str]:
    """Return the roles that get one of these secrets, directly or through other variables."""
    text = {name: yaml.safe_dump(value) for name, value in WIRING.items()}
    size = -1
    while size != len(found):
        size = len(found)
        found |= {n for n, t in text.items() if set(re.findall(r"\w+", t)) & found}
    roles = load_specs().roles
    return {
        role
        for role in roles
        for name in found
        if name in {option for entry in roles[role].values() for option in entry}
        and name.startswith(f"{role}_")
    }


def test_every_role_with_a_secret_takes_part() -> None:
    wired = wired_roles({n for n in GENERATORS if n not in (*REFUSED, LANGFLOW_KEY)})
    assert {role for role, entry in ORDER if entry == "main"} >= wired - RUNTIME_ONLY
    assert {"valkey", "backend_proxy", "exporters", "backup"} <= wired


def test_every_role_with_langflows_own_key_takes_part() -> None:
    text = (ROOT / "playbooks/rotate_langflow_key.yml").read_text("utf-8")
    wired = wired_roles({LANGFLOW_KEY})
    assert "langflow" in wired
    assert wired - RUNTIME_ONLY <= set(re.findall(r"\w+", text))


def test_servers_rotate_before_clients_and_previous_secrets_are_revoked_last() -> None:
    def at(role: str, entry: str = "main") -> int:
        return ORDER.index((role, entry))

    servers = [at("postgresql"), at("valkey"), at("minio"), at("langflow", "superuser")]
    clients = [at(r) for r, e in ORDER if e == "main" and ORDER.index((r, e)) not in servers]
    clients.remove(at("rotate_secrets"))
    revocations = [at(role, "retire") for role in ("postgresql", "valkey", "minio", "langflow")]
    assert max(servers) < min(clients) and max(clients) < min(revocations)
    assert at("rotate_secrets", "forget") > max(revocations)


def test_langflow_prechecks_run_before_any_server_changes() -> None:
    first = ORDER.index(("postgresql", "main"))
    assert ORDER[:first] == [
        ("rotate_secrets", "main"),
        ("langflow", "check"),
        ("langflow", "version"),
    ]


def test_previous_secrets_are_revoked_only_after_restarts_and_verification() -> None:
    imported = [p.get("ansible.builtin.import_playbook", "") for p in PLAYS]
    restarts, verification = imported.index("restart_marked.yml"), imported.index("verify.yml")
    first_revocation = next(i for i, name in enumerate(NAMES) if "Revoke the previous" in name)
    assert restarts < verification < first_revocation


def test_failure_on_any_node_aborts_the_rotation() -> None:
    assert [p["name"] for p in PLAYS if p.get("become") and not p.get("any_errors_fatal")] == []


def test_previous_valkey_password_is_revoked_one_node_at_a_time() -> None:
    (play,) = [p for p in PLAYS if ("valkey", "retire") in entries(p)]
    assert play["serial"] == 1
