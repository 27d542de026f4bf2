"""The WAL archive with a rejected segment or a gap, and the restore test beside a vacuum."""

import json

import pytest
from lab_fixtures import until

CONFIG = "/etc/pgbackrest/pgbackrest.conf"
SWITCH = (
    "DO $$ BEGIN PERFORM pg_logical_emit_message(true, 'x', 'x'); END $$",
    "SELECT pg_walfile_name(pg_switch_wal())",
)


@pytest.fixture
def archive(site, on, primary):
    """Returns the directory in which the target keeps a WAL segment."""
    root = on(primary, f"ls -d /srv/langflow-backup/pgbackrest/archive/{site.name}/*/").strip()
    return lambda segment: f"{root}{segment[:16]}"


@pytest.fixture
def archived(sql, primary):
    return lambda segment: sql(primary, "SELECT last_archived_wal FROM pg_stat_archiver") >= segment


def test_a_rejected_segment_does_not_defeat_the_queue_limit(on, sql, primary, archive, archived):
    last = sql(primary, *SWITCH)
    until(lambda: archived(last), "an empty queue")
    # The target refuses a segment that it already has with another checksum.
    rejected = sql(primary, "SELECT pg_walfile_name(pg_current_wal_insert_lsn() + 16777216)")
    impostor = f"{archive(rejected)}/{rejected}-{'0' * 40}.zst"
    limit = "s/^archive-push-queue-max=.*/archive-push-queue-max=64MiB/"
    on(primary, f"runuser -u postgres -- install -D /dev/null {impostor}")
    on(primary, f"cp -p {CONFIG} /run/; sed -i '{limit}' {CONFIG}")
    try:
        # Slowly, so that an asynchronous archiver can push the segments behind the rejected one.
        for _ in range(10):
            last = sql(primary, "SELECT pg_sleep(4)", *SWITCH)
        until(lambda: archived(last), "PostgreSQL to be free to delete its WAL", 120)
    finally:
        on(primary, f"rm {impostor}; mv /run/pgbackrest.conf {CONFIG}")
        on(primary, "systemctl start langflow-ha-backup-run@diff")


def test_a_backup_follows_a_gap(on, sql, primary, archive, archived):
    _, lost, last = sql(primary, *SWITCH * 3).split()
    until(lambda: archived(last), "the segments")
    on(primary, f"rm {archive(lost)}/{lost}-*")

    def newest_backup_start():
        (stanza,) = json.loads(on(primary, "runuser -u postgres -- pgbackrest info --output=json"))
        return stanza["backup"][-1]["archive"]["start"]

    on(primary, "systemctl start langflow-ha-backup@check", check=False)
    until(lambda: newest_backup_start() > lost, "a backup after the gap")


def test_the_restore_test_waits_for_a_vacuum_without_blocking_writers(on, sql, primary, code):
    hold = f"BEGIN; LOCK {code} IN SHARE UPDATE EXCLUSIVE MODE; SELECT pg_sleep(30); COMMIT"
    waiting = "SELECT mode FROM pg_locks WHERE NOT granted"
    sql(primary, "SET ROLE langflow", f"CREATE TABLE {code} (n int)")
    try:
        on(primary, f"systemd-run --collect --uid postgres psql langflow -c '{hold}'")
        on(primary, "systemctl start --no-block langflow-ha-backup@rehearse")
        # Writers queue behind a request for a ShareLock, but not behind this one.
        assert until(lambda: sql(primary, waiting), "the lock") == "ShareUpdateExclusiveLock"
        sql(primary, "SET lock_timeout = '200ms'", f"INSERT INTO {code} VALUES (1)")
        on(primary, "systemctl start langflow-ha-backup@rehearse")
    finally:
        sql(primary, f"DROP TABLE {code}")
