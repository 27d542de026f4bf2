"""A restore starts a timeline above all archived ones, although the archive lacks one, as after a failback."""

import json

from lab_fixtures import until

BACKUP = "langflow-ha-backup"


def test_a_staged_restore_skips_a_timeline_that_the_archive_lacks(on, status):
    primary = status()["summary"]["postgresql_primaries"][0]
    database = json.loads(on(primary, "cat /etc/langflow-ha/backup.json"))["database"]
    stanza, staged = database["stanza"], f"{database['data_directory']}.restored"
    pgbackrest = f"runuser -u postgres -- pgbackrest --stanza={stanza}"
    until(lambda: "full backup" in on(primary, f"{pgbackrest} info"), "a backup", 600)
    # Far above the live timeline, so that a failover during the test does not reach it.
    wal = on(
        primary, "runuser -u postgres -- psql -XAtc 'select pg_walfile_name(pg_current_wal_lsn())'"
    )
    highest = int(wal.split()[-1][:8], 16) + 5
    history = f"{highest:08X}.history"
    on(primary, rf"printf '1\tF/0\tno recovery target specified\n' > /tmp/{history}")
    on(primary, f"chmod a+r /tmp/{history}; {pgbackrest} archive-push /tmp/{history}")
    try:
        on(primary, f"{BACKUP} stage --type immediate")
        started = on(primary, f"cd {staged}/pg_wal; ls *.history").split()[-1]
    finally:
        archive = f"archive/{stanza}/{database['version']}-1"
        on(primary, f"{pgbackrest} repo-rm {archive}/{history}; rm -rf {staged}")
    assert started == f"{highest + 1:08X}.history"
