"""A setting is either refused by name or reaches the backup tools unchanged."""

from __future__ import annotations

import json
import random
import shlex
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.backup.settings import advice, refusals
from langflow_ha.controller.preflight.checks.backup_text import plain_text
from langflow_ha.controller.preflight.model import Site

from tests.support.playbooks import run_playbook, said
from tests.support.postgresql import rendered

TEMPLATES = ROOT / "roles/backup/templates"
PIECES = [*"ab9/ \t\n\r#=[]%$\"'\\;:,&ü😀\0", "{{ x }}", "\n[global]\n"]


def accepted(form: str, prefix: str = "") -> list[str]:
    chance = random.Random(26)
    texts = (prefix + "".join(chance.choices(PIECES, k=chance.randint(1, 5))) for _ in range(80))
    found = [text for text in texts if not advice(form, text)]
    assert 10 < len(found) < 80
    return found


def render(template: str, **values: Any) -> str:
    given = {"ansible_managed": "", "backup_site_name": "blue", "backup_passphrase": "x"} | values
    return rendered("backup", (TEMPLATES / template).read_text(), **given)


def pgbackrest(**values: Any) -> list[tuple[str, str]]:
    """Return the rendered settings as pgBackRest's common/ini.c reads them: by line, trimmed, without quoting."""
    lines = (line.strip(" \t\r") for line in render("pgbackrest.conf.j2", **values).split("\n"))
    pairs = (line.partition("=") for line in lines if line and line[0] != "#")
    return [(key, value.strip(" \t\r")) for key, _, value in pairs]


def test_a_passphrase_is_the_same_for_both_tools_and_sets_nothing_else() -> None:
    usual = pgbackrest()
    for text in accepted("passphrase"):
        # restic trims its password file.
        wanted = [(k, text.strip() if k == "repo1-cipher-pass" else v) for k, v in usual]
        assert pgbackrest(backup_passphrase=text) == wanted


def test_keys_reach_both_tools_unchanged() -> None:
    for text in accepted("line"):
        store = {"endpoint": "https://s3", "bucket": "b", "access_key": text, "secret_key": text}
        found = dict(pgbackrest(backup_target_s3=store))
        assert found["repo1-s3-key"] == found["repo1-s3-key-secret"] == text


def test_a_directory_reaches_the_systemd_unit_and_pgbackrest_intact() -> None:
    for text in accepted("directory", "/srv/x"):
        unit = render(
            "langflow-ha-backup.service.j2", backup_target_directory=text, item={"command": "check"}
        )
        line = [line for line in unit.split("\n") if line.startswith("ReadWritePaths=")][-1]
        assert shlex.split(line) == [f"ReadWritePaths=-{text}"]
        assert "%" not in line
        path = dict(pgbackrest(backup_target_directory=text))["repo1-path"]
        assert path == str(Path(text, "pgbackrest"))


def test_a_refusal_names_the_variable_and_shows_no_secret() -> None:
    key, directory = refusals({"line": {"a_key": "top\nsecret"}, "directory": {"place": "/a b"}})
    assert key.startswith("a_key cannot") and "secret" not in key
    assert directory.startswith("place='/a b' cannot")


def test_preflight_rejects_an_unsafe_passphrase_and_directory() -> None:
    values = {
        "backup_target": "directory",
        "backup_directory": "/srv/100%",
        "secret_backup_passphrase": "first line\nsecond line",
    }
    found = list(plain_text(cast(Site, SimpleNamespace(value=values.get))))
    assert [(problem.variable, problem.value) for problem in found] == [
        ("secret_backup_passphrase", "(22 characters)"),
        ("backup_directory", "/srv/100%"),
    ]


@pytest.mark.playbooks
def test_role_rejects_unsafe_settings_without_showing_the_passphrase(tmp_path: Path) -> None:
    play = [{"hosts": "localhost", "gather_facts": False, "roles": ["backup"]}]
    (tmp_path / "play.yml").write_text(json.dumps(play))
    given = dict.fromkeys(
        ("backup_site_name", "backup_patroni_url", "backup_langflow_version"), "x"
    )
    wrong = {"backup_passphrase": "first line\nsecond line", "backup_target_directory": "/srv/a b"}
    variables = json.dumps(given | wrong | {"backup_enabled": True})
    done = run_playbook("--check", "-clocal", "-e", variables, tmp_path / "play.yml")
    assert done.returncode == 2
    assert "backup_passphrase cannot be passed" in said(done)
    assert "/srv/a b" in said(done)
    assert "second line" not in said(done)
