"""Whatever could fail after the old instance has stopped is checked beforehand."""

from __future__ import annotations

import base64
import json
import re
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.site.secret_forms import is_fernet_key

from tests.support.playbooks import run_playbook, said

PLAYS: list[dict[str, Any]] = yaml.safe_load((ROOT / "playbooks/adopt.yml").read_text("utf-8"))


def index(words: str) -> int:
    (found,) = [number for number, play in enumerate(PLAYS) if words in play["name"]]
    return found


def test_nodes_are_validated_before_the_first_copy_and_reachable_before_the_stop() -> None:
    validation, reachability = PLAYS[index("could start LangFlow")], PLAYS[index("still answers")]
    assert validation["tasks"][0]["loop"] == ["check", "version"]
    assert index("could start LangFlow") < index("Inspect the old instance")
    assert index("still answers") == index("stop the old instance") - 1
    assert [(play["hosts"], play["any_errors_fatal"]) for play in (validation, reachability)] == [
        ("langflow", True)
    ] * 2


def test_secret_key_accepted_by_the_vault_is_accepted_by_the_nodes() -> None:
    """An old instance may have a key from `openssl rand -base64 32`."""
    text = (ROOT / "roles/langflow/tasks/check.yml").read_text("utf-8")
    (pattern,) = re.findall(r"langflow_secret_key is match\('(.*?)'\)", text)
    for key in (
        base64.b64encode(b"\xfb\xff" * 16).decode(),
        base64.urlsafe_b64encode(b"\xfb\xff" * 16).decode(),
    ):
        assert is_fernet_key(key) and re.match(pattern, key)
    assert not re.match(pattern, "too-short")


def test_secrets_for_a_rollback_are_saved_at_the_documented_path() -> None:
    role = ROOT / "roles/adopt"
    (move,) = yaml.safe_load((role / "tasks/move.yml").read_text("utf-8"))
    (kept,) = [
        task["ansible.builtin.copy"] for task in move["block"] if "ansible.builtin.copy" in task
    ]
    place = yaml.safe_load((role / "vars/main.yml").read_text("utf-8"))["__adopt_settings_before"]
    assert (kept["src"], kept["mode"]) == ("/etc/langflow/langflow.env", "0600")
    assert kept["dest"] == "{{ __adopt_settings_before }}"
    assert place in (ROOT / "docs/adopt.md").read_text("utf-8")


def test_final_message_and_docs_explain_how_to_disable_the_old_instance() -> None:
    said = (ROOT / "roles/adopt/tasks/clean.yml").read_text("utf-8")
    docs = (ROOT / "docs/adopt.md").read_text("utf-8")
    for command in ("systemctl disable langflow", "docker update --restart=no NAME"):
        assert command in said and command in docs


@pytest.mark.playbooks
@pytest.mark.parametrize(("archive_bytes", "full"), [(1 << 20, ""), (1 << 60, "on the controller")])
def test_a_copy_that_would_fill_a_disk_is_not_fetched(
    tmp_path: Path, archive_bytes: int, full: str
) -> None:
    role = ROOT / "roles/adopt"
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "vars_files": [str(role / "vars/main.yml")],
        "vars": {
            "__adopt_here": {"path": str(tmp_path)},
            "__adopt_copied": {"archive_bytes": archive_bytes},
        },
        "tasks": [
            {
                "ansible.builtin.import_tasks": str(role / "tasks/disk_space.yml"),
                "vars": {"__adopt_work": str(tmp_path)},
            }
        ],
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook("-i", "localhost,", "-c", "local", tmp_path / "play.yml")
    assert (done.returncode != 0) == bool(full), said(done)
    assert ("MiB are needed for the copy" in said(done)) == bool(full)
    assert full in said(done)


@pytest.mark.playbooks
def test_the_old_instance_is_started_again_when_the_move_fails(tmp_path: Path) -> None:
    """The final copy fails here, because the work directory does not exist."""
    log, copy = tmp_path / "log", tmp_path / "copy"
    copy.mkdir()
    specs = yaml.safe_load((ROOT / "roles/adopt/meta/argument_specs.yml").read_text("utf-8"))
    options = specs["argument_specs"]["move"]["options"]
    variables = {name: "x" for name, option in options.items() if option.get("required")} | {
        "adopt_source_host": "old",
        "adopt_source_work_directory": str(tmp_path / "nowhere"),
        "adopt_source_stop": ["sh", "-c", f"echo stopped >> {log}"],
        "adopt_source_start": ["sh", "-c", f"echo started >> {log}"],
        "__adopt_first_look": 0,
        "__adopt_work": str(copy),
    }
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"all": {"hosts": {"n1": here, "old": here}}})
    )
    move = {"ansible.builtin.include_role": {"name": "adopt", "tasks_from": "move"}}
    play = {"hosts": "n1", "gather_facts": False, "tasks": [move]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(
        f"--inventory={tmp_path / 'hosts.yml'}",
        f"--extra-vars={json.dumps(variables)}",
        tmp_path / "play.yml",
    )
    assert done.returncode != 0
    assert "nowhere" in said(done) and "the old instance was started again" in said(done)
    assert log.read_text().split() == ["stopped", "started"]
    assert not copy.exists()


@pytest.mark.playbooks
def test_conflicting_postgresql_sources_are_refused_without_their_password(tmp_path: Path) -> None:
    url = "postgresql://ann:hidden-word@db/langflow"
    variables = {
        "adopt_source_database": url,
        "adopt_source_url": url,
        "adopt_source_dump_file": "old.dump",
        "adopt_source_stop": ["true"],
    }
    check = {"ansible.builtin.include_role": {"name": "adopt", "tasks_from": "check"}}
    play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [check]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook("-i", "localhost,", "-c", "local", tmp_path / "play.yml")
    assert done.returncode != 0
    for fix in ("set adopt_source_url", "only one of", "path on the old host", "dump it again"):
        assert fix in said(done)
    assert "hidden-word" not in said(done)
