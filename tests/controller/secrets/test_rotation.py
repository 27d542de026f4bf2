"""`secrets rotate`: new values, the previous values kept beside them, and refusals."""

from __future__ import annotations

from pathlib import Path

import pytest
from langflow_ha.controller.secrets.catalogue import GENERATORS, ROOT_PASSWORD, ROOT_USER
from langflow_ha.controller.secrets.cli import app
from langflow_ha.controller.secrets.init import create_password_file, init_secrets, paths
from langflow_ha.controller.secrets.rotation import (
    GIVEN_BY_OTHERS,
    LANGFLOW_KEY,
    REFUSED,
    STORE_USER,
    WITH_A_PAUSE,
    RotationError,
    all_rotatable,
    decide,
    forget,
    pending,
    refusal,
    rotate_secrets,
)
from langflow_ha.controller.secrets.vault import Vault
from typer.testing import CliRunner

PRESENT = {name: f"old {name}" for name in GENERATORS}
MAKE = {name: (lambda name=name: f"new {name}") for name in GENERATORS}
VALKEY = "secret_valkey_password"
DATABASE = "secret_langflow_database_password"


def test_valkey_keeps_the_old_value_beside_the_new_one() -> None:
    assert decide(PRESENT, [VALKEY], {}, MAKE).values == {
        VALKEY: f"new {VALKEY}",
        f"{VALKEY}_former": f"old {VALKEY}",
    }


@pytest.mark.parametrize(
    ("login", "following"),
    [
        ("", "langflow_a"),
        ("langflow", "langflow_a"),
        ("langflow_a", "langflow_b"),
        ("langflow_b", "langflow_a"),
    ],
)
def test_the_database_gets_another_login_and_needs_no_old_password(
    login: str, following: str
) -> None:
    present = {**PRESENT, **({"database_login": login} if login else {})}
    assert decide(present, [DATABASE], {}, MAKE).values == {
        DATABASE: f"new {DATABASE}",
        "database_login": following,
        "database_login_former": login or "langflow",
    }


@pytest.mark.parametrize("kind", ["object_store", "backup"])
def test_access_key_and_secret_key_rotate_together(kind: str) -> None:
    pair = (f"secret_{kind}_access_key", f"secret_{kind}_secret_key")
    for name in pair:
        assert decide(PRESENT, [name], {}, MAKE).names == pair


def test_an_object_store_key_rotation_is_marked_pending() -> None:
    """Otherwise an upgrade could start LangFlow with a key that the object store does not know."""
    half = {**PRESENT, **decide(PRESENT, [STORE_USER], {}, MAKE).values}
    assert pending(half) == (STORE_USER,)


@pytest.mark.parametrize("name", sorted(REFUSED))
def test_a_secret_that_cannot_rotate_online_is_rejected_with_advice(name: str) -> None:
    with pytest.raises(RotationError, match=f"(?s){name}: .*(See docs/|Use another target)"):
        decide(PRESENT, [VALKEY, name], {}, MAKE)


@pytest.mark.parametrize("name", sorted(GIVEN_BY_OTHERS))
def test_keys_of_external_object_storage_cannot_be_rotated(name: str) -> None:
    setting = GIVEN_BY_OTHERS[name][0]
    assert "external object storage" in refusal(name, {setting: "s3"})
    assert refusal(name, {setting: "minio"}) == ""
    assert name not in all_rotatable({setting: "s3"})


def test_rotate_all_excludes_refused_secrets_and_those_needing_downtime(tmp_path: Path) -> None:
    assert set(all_rotatable({})) == set(GENERATORS) - set(REFUSED) - set(WITH_A_PAUSE)


@pytest.mark.parametrize("name", [ROOT_PASSWORD, LANGFLOW_KEY])
def test_a_rotation_that_needs_downtime_is_marked_pending(name: str) -> None:
    half = {**PRESENT, **decide(PRESENT, [name], {}, MAKE).values}
    assert (half[name], pending(half)) == (f"new {name}", (name,))


def test_rotating_the_root_password_gives_an_older_vault_a_root_user() -> None:
    older = {name: value for name, value in PRESENT.items() if name != ROOT_USER}
    assert decide(older, [ROOT_PASSWORD], {}, MAKE).values == {
        ROOT_USER: f"new {ROOT_USER}",
        ROOT_PASSWORD: f"new {ROOT_PASSWORD}",
        f"{ROOT_PASSWORD}_former": f"old {ROOT_PASSWORD}",
    }


def test_a_second_rotation_is_rejected_while_one_is_pending() -> None:
    for name in (VALKEY, DATABASE):
        half = {**PRESENT, **decide(PRESENT, [name], {}, MAKE).values}
        with pytest.raises(RotationError, match="has not ended"):
            decide(half, ["secret_haproxy_stats_password"], {}, MAKE)


def test_a_placeholder_secret_cannot_be_rotated() -> None:
    with pytest.raises(RotationError, match="not in the vault yet"):
        decide({**PRESENT, VALKEY: "CHANGE_ME"}, [VALKEY], {}, MAKE)


@pytest.fixture
def site(tmp_path: Path) -> tuple[Path, Path]:
    inventory = tmp_path / "inventory"
    inventory.mkdir()
    password_file = tmp_path / "vault-password"
    create_password_file(password_file)
    init_secrets(inventory, password_file, "demo")
    return inventory, password_file


def read(site: tuple[Path, Path]) -> dict[str, str]:
    return Vault(paths(site[0])[0], site[1]).read()


def test_a_rotation_and_its_end_leave_the_rest_of_the_vault_alone(site: tuple[Path, Path]) -> None:
    before = read(site)
    rotate_secrets(*site, [VALKEY, DATABASE], {})
    half = read(site)
    assert pending(half) == ("database_login", VALKEY)
    assert forget(*site) == ("database_login", VALKEY)
    after = read(site)
    changed = {name for name in after if after[name] != before.get(name)}
    assert changed == {VALKEY, DATABASE, "database_login"}
    assert forget(*site) == ()


def test_a_dry_run_changes_no_byte(site: tuple[Path, Path]) -> None:
    before = paths(site[0])[0].read_bytes()
    assert rotate_secrets(*site, [VALKEY], {}, dry_run=True).names == (VALKEY,)
    assert paths(site[0])[0].read_bytes() == before


def command(site: tuple[Path, Path], *words: str) -> tuple[int, str]:
    options = ["-i", str(site[0]), "--vault-password-file", str(site[1])]
    result = CliRunner().invoke(app, [*words, *options])
    return result.exit_code, result.output


def test_rotate_and_forget_commands_report_progress_and_hide_values(
    site: tuple[Path, Path],
) -> None:
    before = read(site)
    assert command(site, "rotate") == (0, "no rotation is under way\n")
    code, output = command(site, "rotate", "--check", "--all")
    assert code == 0 and "would get a new value" in output and read(site) == before
    code, output = command(site, "rotate", "database", "valkey", "store", "superuser")
    assert code == 0, output
    assert "secret_object_store_access_key: new value" in output
    assert "playbooks/rotate_secrets.yml" in output
    shown = [
        n for n, v in {**before, **read(site)}.items() if n.startswith("secret_") and v in output
    ]
    assert shown == [], "no value is ever shown"
    code, output = command(site, "rotate")
    assert (code, "not ended: database_login" in output) == (0, True)
    code, output = command(site, "forget")
    assert code == 0 and output.startswith("changed: ")
    assert command(site, "forget") == (0, "no previous value to delete\n")


def test_langflow_key_rotates_alone_and_the_previous_one_is_kept(
    site: tuple[Path, Path],
) -> None:
    before = read(site)[LANGFLOW_KEY]
    code, output = command(site, "rotate", "langflow-secret-key", "valkey")
    assert code == 1 and "must be rotated alone" in output
    for words in (["rotate", "langflow-secret-key"], ["rotate"]):
        code, output = command(site, *words)
        assert code == 0 and "playbooks/rotate_langflow_key.yml" in output
    assert command(site, "forget")[0] == 0
    after = read(site)
    assert after[f"previous_{LANGFLOW_KEY}"] == before != after[LANGFLOW_KEY]
    assert pending(after) == ()
