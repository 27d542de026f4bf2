"""What was revoked stays revoked in a restored database."""

import json
import time
from uuid import uuid4

import pytest
from langflow_ha.inside.state import access, logins

from tests.support.real_postgresql import migrate, psql, query

TABLES = '"user"', "apikey", "langflow_ha_access", "langflow_ha_logout"
NOTHING = {"complete": True, "disabled": [], "demoted": [], "passwords": [], "keys": []}
REVOKE = """
UPDATE "user" SET is_active = false WHERE username = 'disabled';
UPDATE "user" SET is_superuser = false WHERE username = 'demoted';
UPDATE "user" SET password = 'new' WHERE username = 'reset';
UPDATE apikey SET is_active = false WHERE name = 'reset';
DELETE FROM apikey WHERE name IN ('deleted', 'demoted');
DELETE FROM "user" WHERE username = 'deleted';
"""
REVOKED = NOTHING | {
    "disabled": ["deleted", "disabled"],
    "demoted": ["demoted"],
    "passwords": ["reset"],
    "keys": ["deleted of deleted", "demoted of demoted", "reset of reset"],
}


class Database:
    def __init__(self, url):
        self.url = url
        migrate(url)
        self.add("kept", "disabled", "demoted", "reset", "deleted")

    def sql(self, statement, values=None):
        return query(self.url, statement, values)

    def add(self, *names):
        self.sql(
            """WITH u AS (INSERT INTO "user" SELECT gen_random_uuid(), n, 'old', true, n = 'demoted' FROM unnest(%s) n RETURNING *)
            INSERT INTO apikey SELECT gen_random_uuid(), id, username FROM u""",
            [list(names)],
        )

    def backup(self):
        return {t: self.sql(f"SELECT json_agg(t)::text FROM {t} t")[0] for t in TABLES}

    def load(self, backup):
        for table, rows in backup.items():
            fill = f"INSERT INTO {table} SELECT * FROM json_populate_recordset(NULL::{table}, %s)"
            self.sql(f"TRUNCATE {table}; {fill}", rows)

    def read(self):
        return psql(self.url, access.READ)

    def carry(self, *readings):
        return json.loads(psql(self.url, access.carry(readings)))

    def restore(self, backup, *earlier):
        reading = self.read()
        self.load(backup)
        return self.carry(*earlier, reading)

    def state(self):
        rows = 'SELECT username, password, u.is_active, is_superuser, k.is_active FROM "user" u JOIN apikey k ON u.id = user_id'
        return {name: tuple(rest) for name, *rest in self.sql(rows)}

    def logged_in(self, login, began):
        goes_on = logins.GOES_ON.replace(":login", "%s").replace(":began", "%s")
        return {
            n for (n,) in self.sql(f'SELECT username FROM "user" WHERE {goes_on}', [login, began])
        }


@pytest.fixture
def db(job_database):
    return Database(job_database)


def test_revoked_access_stays_revoked_and_a_deleted_user_comes_back_disabled(db):
    backup, began, ended = db.backup(), time.time() - 60, str(uuid4())
    db.sql(REVOKE)
    db.sql("INSERT INTO langflow_ha_logout VALUES (%s, 'infinity')", [ended])
    for _ in range(2):
        assert db.restore(backup) == REVOKED
        assert db.state() == {
            "kept": ("old", True, False, True),
            "disabled": ("old", False, False, True),
            "demoted": ("old", True, False, False),
            "reset": ("new", True, False, False),
            "deleted": ("old", False, False, False),
        }
        assert db.logged_in(str(uuid4()), began) == {"kept", "demoted"}
        assert db.logged_in(ended, began) == set()


def test_a_restore_undoes_a_grant_and_keeps_no_revocation_that_was_taken_back(db):
    db.sql("""UPDATE "user" SET is_active = false WHERE username = 'disabled'""")
    backup, before = db.backup(), db.state()
    db.sql("""UPDATE "user" SET is_active = false; UPDATE apikey SET is_active = false""")
    db.sql(
        'UPDATE "user" SET is_active = true, is_superuser = true; UPDATE apikey SET is_active = true'
    )
    assert db.restore(backup) == NOTHING and db.state() == before


def test_a_second_restore_to_a_later_time_revokes_nothing_that_the_first_had_only_lost(db):
    early = db.backup()
    db.add("newcomer", "leaver")
    late = db.backup()
    db.sql("""UPDATE "user" SET is_active = false WHERE username = 'leaver'""")
    assert db.restore(early) == NOTHING
    assert db.restore(late) == NOTHING | {"disabled": ["leaver"]}


def test_a_restore_that_was_interrupted_after_the_swap_can_be_repeated(db):
    backup = db.backup()
    db.sql(REVOKE)
    left = db.read()
    db.load(backup)
    assert db.restore(backup, left) == REVOKED


def test_a_reading_that_was_left_long_ago_brings_back_no_former_password(db):
    db.sql("""UPDATE "user" SET password = 'second'""")
    left = db.read()
    db.sql("""UPDATE "user" SET password = 'third'""")
    assert db.restore(db.backup(), left) == NOTHING


@pytest.mark.parametrize("case", ["unreadable", "new machines", "earlier kit", "interrupted"])
def test_without_a_whole_record_all_logins_end_and_the_report_says_so(db, case):
    backup, before, readings = db.backup(), db.state(), [""]
    if case == "new machines":
        db.sql(f"DROP TABLE langflow_ha_access; {access.TABLE}")
    if case != "unreadable":
        readings = [db.read(), *(readings if case == "interrupted" else [])]
    db.load(backup)
    if case == "earlier kit":
        db.sql("DROP FUNCTION langflow_ha_account, langflow_ha_key, langflow_ha_logout CASCADE")
        db.sql("DROP TABLE langflow_ha_access, langflow_ha_logout")
    assert db.carry(*readings) == NOTHING | {"complete": False} and db.state() == before
    assert db.logged_in(str(uuid4()), time.time() - 60) == set()
    assert db.logged_in(str(uuid4()), time.time() + 60) == before.keys()
    migrate(db.url)
    assert db.restore(db.backup()) == NOTHING


def test_a_stored_text_is_never_a_command(db):
    backup, awkward = db.backup(), "é' $$ :x \\ \n\\echo canary"
    db.sql("""UPDATE "user" SET password = %s WHERE username = 'reset'""", [awkward])
    assert db.restore(backup) == NOTHING | {"passwords": ["reset"]}
    assert db.state()["reset"][0] == awkward


def test_a_database_without_accounts_is_left_alone(db):
    reading = db.read()
    db.sql('DROP TABLE "user", apikey')
    assert psql(db.url, access.carry([reading])) == ""
