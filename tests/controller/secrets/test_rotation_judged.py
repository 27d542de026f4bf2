"""The messages and refusals of rotate_secrets.yml before it changes anything."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.playbooks import run_playbook, said

VALKEY, ROOT_USER = "secret_valkey_password_former", "secret_minio_root_password_former"
ACCEPT_DOWNTIME = '{"rotate_secrets_accept": ["pause"]}'


def run_role(tmp_path: Path, *options: str, former: list[str], **changes: Any) -> tuple[int, str]:
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "roles": ["rotate_secrets"],
        "vars": {
            "rotate_secrets_former": former,
            "rotate_secrets_pauses": {ROOT_USER: "files are away"},
            "rotate_secrets_status": {"verdict": {"can_fail_over": True, "because": []}},
            "rotate_secrets_command": "langflow-ha",
            "rotate_secrets_inventory": "inventories/mysite",
            **changes,
        },
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(tmp_path / "play.yml", *options)
    return done.returncode, said(done)


@pytest.mark.playbooks
def test_a_rotation_with_downtime_is_refused_until_accepted(tmp_path: Path) -> None:
    code, answer = run_role(tmp_path, former=[VALKEY, ROOT_USER])
    assert code != 0
    assert "Nothing was changed. This rotation causes downtime: files are away." in answer
    code, answer = run_role(tmp_path, "-e", ACCEPT_DOWNTIME, former=[VALKEY, ROOT_USER])
    assert code == 0, answer
    assert "until the rotation ends: secret_valkey_password" in answer
    assert "With downtime: files are away" in answer


@pytest.mark.playbooks
def test_check_mode_reports_the_downtime(tmp_path: Path) -> None:
    code, answer = run_role(tmp_path, "--check", former=[ROOT_USER])
    assert code == 0, answer
    assert "With downtime: files are away" in answer
    assert "until the rotation ends" not in answer


@pytest.mark.playbooks
def test_a_rotation_without_downtime_needs_no_acceptance(tmp_path: Path) -> None:
    code, answer = run_role(tmp_path, former=[VALKEY])
    assert (code, "With downtime" in answer) == (0, False)
    code, answer = run_role(tmp_path, former=[])
    assert (code, "no rotation pending" in answer) == (0, True)


@pytest.mark.playbooks
@pytest.mark.parametrize(
    ("changes", "word"),
    [
        ({"rotate_secrets_elsewhere": [ROOT_USER]}, "needs another playbook"),
        (
            {"rotate_secrets_status": {"verdict": {"can_fail_over": False, "because": ["x"]}}},
            "The cluster cannot fail over now: x",
        ),
    ],
)
def test_accepting_downtime_overrides_no_other_check(
    tmp_path: Path, changes: dict[str, Any], word: str
) -> None:
    code, answer = run_role(tmp_path, "-e", ACCEPT_DOWNTIME, former=[ROOT_USER], **changes)
    assert code != 0
    assert word in answer
