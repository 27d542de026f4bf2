"""The kit's tables in databases of earlier releases, and beside the previous release's processes."""

import ast
import hashlib
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
import pytest
from langflow_ha import ROOT
from langflow_ha.inside.state import schema

from tests.support.job_table import Table
from tests.support.real_postgresql import migrate, query
from tests.support.run_queue import FLOW, add

# For each release: the module with its schema, and the name of the statement that installs it.
RELEASES = {
    "76dbbfbb": ("runs/database.py", "_MARK"),
    "1900bd0e": ("node/background_runs/database.py", "_MARK"),
    "b7c52819": ("node/background_runs/trigger.py", "INSTALL"),
    "95301390": ("runtime/state/schema.py", "INSTALL"),
}
PREVIOUS = "95301390"
VERSIONS = "SELECT version FROM langflow_ha_schema ORDER BY 1"
FUNCTIONS = "SELECT prosrc FROM pg_proc WHERE starts_with(proname, 'langflow_ha_') ORDER BY proname"


class Release:
    def __init__(self, commit, url):
        path, self.installer = RELEASES[commit]
        argv = ["git", "-C", ROOT, "show", f"{commit}:scripts/langflow_ha/{path}"]
        shown = subprocess.run(argv, capture_output=True, text=True)
        if shown.returncode:
            pytest.skip(f"this checkout lacks the commit {commit}")
        constants = [node for node in ast.parse(shown.stdout).body if isinstance(node, ast.Assign)]
        self.names, self.url = {}, url
        exec(compile(ast.Module(constants, []), path, "exec"), self.names)

    def install(self):
        query(self.url, self.names[self.installer])

    def is_content(self):
        """Ask as its daemon does before it installs its own functions."""
        return query(self.url, self.names["STATE"])[0][-1]


@pytest.fixture(params=RELEASES)
def release(request, job_database):
    return Release(request.param, job_database)


def test_a_releases_database_opens_with_its_runs(release):
    release.install()
    job = add(release.url)
    Table(release.url)
    assert query(release.url, VERSIONS) == [(version,) for version in schema.MIGRATIONS]
    assert query(release.url, "SELECT job_id::text FROM langflow_ha_run") == [(job,)]
    assert not migrate(release.url)


def test_the_previous_release_accepts_our_functions_and_its_own_are_replaced_once(job_database):
    """It installs its own if it has waited for our lock."""
    release = Release(PREVIOUS, job_database)
    migrate(release.url)
    assert release.is_content()
    ours = query(release.url, FUNCTIONS)
    release.install()
    assert [migrate(release.url), migrate(release.url)] == [True, False]
    assert query(release.url, FUNCTIONS) == ours and release.is_content()


def test_a_running_daemon_migrates_a_restored_backup_and_keeps_its_marks(job_database):
    table = Table(job_database)
    table.sql("DROP TABLE langflow_ha_schema, langflow_ha_run, langflow_ha_flow")
    Release(PREVIOUS, job_database).install()
    table.sql("INSERT INTO langflow_ha_flow (flow_id, paused) SELECT id, true FROM flow")
    assert [flow.state for flow in table.poll().flows] == ["paused"]
    assert table.sql(VERSIONS)[-1] == (schema.VERSION,)


def test_a_migration_runs_once_and_an_older_process_leaves_it(job_database):
    migrate(job_database)
    later = schema.MIGRATIONS | {99: "ALTER TABLE langflow_ha_run ADD extra int;"}
    with ThreadPoolExecutor(4) as pool:
        assert any(list(pool.map(lambda _: migrate(job_database, later), range(4))))
    assert query(job_database, "SELECT extra FROM langflow_ha_run") == []
    assert not migrate(job_database)


def test_a_failed_migration_changes_nothing(job_database):
    migrate(job_database)
    steps = {98: "ALTER TABLE langflow_ha_run ADD extra int;", 99: "ALTER TABLE missing ADD a int;"}
    with pytest.raises(psycopg2.errors.UndefinedTable):
        migrate(job_database, schema.MIGRATIONS | steps)
    assert query(job_database, VERSIONS)[-1] == (schema.VERSION,)
    query(job_database, steps[98])


@pytest.mark.parametrize("table", ["langflow_ha_schema", "langflow_ha_run", "langflow_ha_flow"])
def test_a_dropped_table_comes_back(job_database, table):
    migrate(job_database)
    query(job_database, f"DROP TABLE {table}")
    assert [migrate(job_database), migrate(job_database)] == [True, False]


def test_a_changed_definition_has_a_new_version():
    text = "".join(schema.MIGRATIONS.values()) + schema.FUNCTIONS
    found = schema.VERSION, hashlib.sha256(text.encode()).hexdigest()[:12]
    assert found == (15, "072734bb4a57"), "add a version to MIGRATIONS, and then update this pair"


@pytest.mark.parametrize("trigger", ["langflow_ha_copy", "langflow_ha_job"])
def test_a_failing_trigger_warns_without_the_request(job_database, trigger):
    migrate(job_database)
    job = add(job_database)
    change = {
        "langflow_ha_copy": """UPDATE job SET job_metadata = '{"langflow_ha": {"bytes": "a secret"}}'""",
        "langflow_ha_job": "ALTER TABLE job RENAME job_metadata TO away; UPDATE job SET status = 'failed'",
    }[trigger]
    with closing(psycopg2.connect(job_database)) as connection:
        connection.cursor().execute(change)
        (warning,) = connection.notices
    assert f"WARNING:  the trigger {trigger} failed for the job {job} with SQLSTATE" in warning
    assert "secret" not in warning


def test_a_run_without_its_copy_is_counted_as_waiting_until_it_is_repaired(job_database):
    table = Table(job_database)
    table.sql(f"ALTER TABLE langflow_ha_run ADD CONSTRAINT broken CHECK (flow_id <> '{FLOW}')")
    add(job_database, age=700)
    jobs = table.poll()
    assert jobs.untracked == 1 and jobs.oldest >= 700
    table.database.poll()
    written = table.sql("SELECT xmin::text FROM job")
    table.database.poll()
    assert table.sql("SELECT xmin::text FROM job") == written, "each poll tries it again"
    table.sql("ALTER TABLE langflow_ha_run DROP CONSTRAINT broken")
    assert table.poll().untracked == 0 and table.sql("SELECT 1 FROM langflow_ha_run")
