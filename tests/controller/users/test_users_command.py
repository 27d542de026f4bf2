"""`langflow-ha users`, with a local shell in place of SSH and a real PostgreSQL."""

import asyncio
import json
import shlex
import sys
from types import SimpleNamespace

import pytest
from langflow_ha.cli import app
from langflow_ha.controller.site import node_program, target
from langflow_ha.controller.site.remote import RemoteError, execute
from langflow_ha.controller.users import cli, remote
from langflow_ha.node.users.accounts import KIT_NAME
from typer.testing import CliRunner

from tests.support.real_postgresql import query

# As LangFlow 1.13.0 creates it.
TABLE = """
DROP TABLE "user";
CREATE TABLE "user" (
  id uuid PRIMARY KEY, username varchar NOT NULL UNIQUE, password varchar NOT NULL, profile_image varchar,
  is_active boolean NOT NULL, is_superuser boolean NOT NULL, create_at timestamptz NOT NULL,
  updated_at timestamptz NOT NULL, last_login_at timestamptz, store_api_key varchar, optins json, retired_at timestamptz);
CREATE UNIQUE INDEX ON "user" (lower(username));
INSERT INTO "user" VALUES (gen_random_uuid(), 'admin', 'forgotten', NULL, true, true, now(), now(), '2026-05-06 07:08Z');
"""
# Only LangFlow's environment has bcrypt. This stub is salted too, and can be read back.
BCRYPT = """
import os
def gensalt(rounds): return os.urandom(4).hex().encode()
def hashpw(password, salt): return salt + password.hex().encode()
def checkpw(password, stored): return hashpw(password, stored[:8]) == stored
"""
ADMIN = """#!/bin/sh
echo "$*" >> "$0.argv"
[ "$2" != absent ] || { echo "langflow-admin: the tenant $2 is not on this node" >&2; exit 2; }
export LANGFLOW_SUPERUSER=admin LANGFLOW_SUPERUSER_PASSWORD='from the vault'
"""
AWKWARD = "pä$$ 'w\" `x` \\n %s"


class LocalRemote:
    """The first node does the work, and then its answer is lost."""

    async def run(self, node, script, timeout):
        done = await execute(["bash", "-s"], script, timeout)
        if node.name == "lossy":
            raise RemoteError("no answer")
        return done


@pytest.fixture
def site(job_database, tmp_path, monkeypatch):
    query(job_database, TABLE)
    (tmp_path / "bcrypt.py").write_text(BCRYPT)
    admin = tmp_path / "admin"
    run = ["env", f"PYTHONPATH={tmp_path}", f"LANGFLOW_DATABASE_URL={job_database}", sys.executable]
    admin.write_text(f"{ADMIN}exec {shlex.join(run)} -\n")
    admin.chmod(0o755)
    nodes = [SimpleNamespace(name="up", groups={"langflow"})]
    found = SimpleNamespace(nodes=nodes, url=job_database, argv=tmp_path / "admin.argv")
    monkeypatch.setattr(target, "site_or_exit", lambda *_: found)
    monkeypatch.setattr(cli, "SshRemote", LocalRemote)
    monkeypatch.setattr(node_program, "ADMIN", str(admin))
    return found


def users(*arguments, code=0, stdin=None):
    result = CliRunner().invoke(app, ["users", *arguments], stdin, catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output if code == 2 else result.stdout


def results(*arguments, **options):
    return json.loads(users(*arguments, "--json", **options))["users"]


def stored(site, name):
    statement = 'SELECT password, is_active, is_superuser FROM "user" WHERE username = %s'
    ((password, *flags),) = query(site.url, statement, [name])
    return bytes.fromhex(password[8:]).decode(), *flags


def test_an_account_is_added_once_and_its_password_is_in_no_argv(site):
    name, result, password = users("add", "o'neil", "--tenant", "acme").split()
    assert (name, result, stored(site, name)) == ("o'neil", "added", (password, True, False))
    assert site.argv.read_text() == "--tenant acme script -\n"
    assert results("add", "O'Neil") == [{"username": name, "result": "exists"}]
    assert stored(site, name)[0] == password


def test_an_import_shows_only_generated_passwords_and_enables_nobody(site):
    quoted = AWKWARD.replace('"', '""')
    sheet = f'username;password\nzoë;"{quoted}"\nbob;\n'
    zoe, bob = results("import", "-", stdin=sheet)
    assert zoe == {"username": "zoë", "result": "added"} and stored(site, "zoë")[0] == AWKWARD
    users("disable", "bob")
    again = results("import", "-", stdin=sheet)
    assert [user["result"] for user in again] == ["exists", "exists, disabled"]
    assert stored(site, "bob") == (bob["password"], False, False)


def test_a_password_is_shown_although_the_first_nodes_answer_was_lost(site):
    site.nodes.insert(0, SimpleNamespace(name="lossy", groups={"langflow"}))
    for verb in ("add", "reset-password"):
        assert results(verb, "ann")[0]["password"] == stored(site, "ann")[0]


def test_accounts_are_disabled_and_enabled_except_the_administrator(site):
    users("add", "ann")
    found = results("disable", "Ann", "ann", "admin", "nobody", code=1)
    assert [user["result"] for user in found] == ["disabled", "unchanged", "refused", "refused"]
    assert [user["active"] for user in results("list")] == [True, False]
    assert users("enable", "ann") == "ann  enabled\n" and stored(site, "ann")[1]


def test_a_given_password_is_set_once(site):
    users("add", "ann")
    given = ("reset-password", "ann", "--password-file", "-")
    outputs = [users(*given, stdin=f"{AWKWARD}\r\n") for _ in range(2)]
    assert outputs == ["ann  reset\n", "ann  unchanged\n"] and stored(site, "ann")[0] == AWKWARD


def test_a_reset_names_the_users_keys_and_revokes_them_only_on_request(site):
    users("add", "ann", "bob")
    keys = """INSERT INTO apikey (id, user_id, name, last_used_at, expires_at)
    SELECT gen_random_uuid(), id, k.* FROM "user", (VALUES ('billing' || chr(7), '2026-05-06 07:08Z'::timestamptz, NULL),
      ('trial', NULL, now())) k"""
    query(site.url, keys)
    valid = 'SELECT DISTINCT username FROM apikey k JOIN "user" u ON u.id = user_id WHERE k.is_active ORDER BY 1'
    *_, billing, trial, hint = users("reset-password", "ann").splitlines()
    assert billing.split() == ["billing", "valid", "2026-05-06", "07:08"]
    assert trial.split() == ["trial", "expired", "never"] and "--revoke-keys" in hint
    users("reset-password", "admin", "--password-file=-", "--revoke-keys", stdin=AWKWARD, code=1)
    assert len(query(site.url, valid)) == 3

    site.nodes.insert(0, SimpleNamespace(name="lossy", groups={"langflow"}))
    (ann,) = results("reset-password", "ann", "--revoke-keys", "--tenant", "acme")
    assert [key["state"] for key in ann["api_keys"]] == ["revoked", "revoked"]
    assert query(site.url, valid) == [("admin",), ("bob",)]
    assert site.argv.read_text().endswith("--tenant acme script -\n")


def test_the_administrator_gets_only_the_vaults_password(site):
    assert "vault" in users("reset-password", "admin", "--password-file=-", stdin=AWKWARD, code=1)
    shown = users("reset-password", "admin", "--tenant", "acme")
    assert "secrets show tenant-acme-superuser" in shown and "from the vault" not in shown
    assert stored(site, "admin") == ("from the vault", True, True)
    (again,) = results("reset-password", "admin")
    assert again == {"username": "admin", "result": "unchanged", "api_keys": []}


def repair(site):
    return asyncio.run(remote.ask(site, LocalRemote(), "repair-kit", [{"password": "derived"}], ""))


def test_the_kits_account_is_listed_and_no_command_changes_it(site):
    users("add", KIT_NAME.upper(), code=1)
    repair(site)
    for verb in ("add", "disable", "reset-password"):
        assert "the kit's own account" in users(verb, KIT_NAME, code=1)
    assert stored(site, KIT_NAME) == ("derived", True, True)
    assert users("list").splitlines()[2].split()[:3] == [KIT_NAME, "active", "kit"]


def test_a_user_who_took_the_kits_name_is_not_made_a_superuser(site):
    password = results("add", "ann")[0]["password"]
    query(site.url, """UPDATE "user" SET username = %s WHERE username = 'ann'""", [KIT_NAME])
    with pytest.raises(node_program.NoAnswer, match="rename or delete"):
        repair(site)
    assert stored(site, KIT_NAME) == (password, True, False)


def test_a_superuser_named_langflow_is_marked_as_used_so_that_langflow_keeps_it(site, tmp_path):
    query(site.url, """UPDATE "user" SET username = 'langflow', last_login_at = NULL""")
    repair(site)
    assert not results("list")[0]["last_login"]
    admin = tmp_path / "admin"
    admin.write_text(admin.read_text().replace("SUPERUSER=admin", "SUPERUSER=langflow"))
    repair(site)
    assert results("list")[0]["last_login"]


def test_the_list_shows_a_name_as_text_and_no_hash(site):
    query(site.url, """UPDATE "user" SET username = '[red]a' || chr(7)""")
    assert users("list").splitlines()[1] == "[red]a  active  superuser  2026-05-06 07:08"
    assert "forgotten" not in users("list", "--json")


def test_bad_input_changes_nothing(site):
    assert "line 3" in users("import", "-", stdin="username\nann\nb b\n", code=2)
    assert "position 2" in users("add", "ann", "b b", code=2)
    assert "at least 8" in users("add", "ann", "--password-file=-", stdin="", code=2)
    assert "one user" in users("add", "ann", "bob", "--password-file=-", stdin=AWKWARD, code=2)
    assert "lower-case" in users("add", "ann", "--tenant", "A b", code=2)
    assert "up: langflow-admin: the tenant absent" in users("add", "a", "--tenant=absent", code=2)
    assert len(results("list")) == 1


def test_a_database_error_adds_nobody_and_shows_no_row(site):
    query(site.url, """ALTER TABLE "user" ADD CHECK (username <> 'bob')""")
    shown = users("add", "ann", "bob", code=2)
    assert "violates check constraint" in shown and "Failing row" not in shown
    assert len(results("list")) == 1


def test_a_name_that_the_terminal_cannot_encode_loses_no_password(site):
    result = CliRunner(charset="latin-1").invoke(app, ["users", "add", "łucja"])
    assert result.stdout.split() == ["\\u0142ucja", "added", stored(site, "łucja")[0]]
