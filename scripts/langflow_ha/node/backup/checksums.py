"""Row counts and checksums of every table at an exact WAL position, for comparison with a restore.

The live cluster keeps writing, so both sides need a common point. All tables are locked against writes while a snapshot is taken and a restore point
is created, so nothing can commit between the two. Counting then runs on the snapshot, without those locks. A restore to that point must give the same
counts and checksums.
"""

from __future__ import annotations

import math
import subprocess
import time
from collections.abc import Sequence
from contextlib import ExitStack
from typing import IO

from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import OWN, Server
from langflow_ha.node.backup.repository import USER

Checksums = dict[str, str]
"""`database.schema.table` → `rows:checksum`."""

TABLES = """
FROM (
    SELECT format('%I.%I', schemaname, tablename) AS name FROM pg_tables
    WHERE schemaname NOT IN ('pg_catalog', 'information_schema') AND schemaname NOT LIKE 'pg\\_%'
        AND pg_has_role(tableowner, 'USAGE')
    ORDER BY 1
) tables
"""
# \gexec sends the statements to the server verbatim. In a script, psql would execute backslash commands in a table name, as the system user postgres.
EXCLUDE_VACUUM = f"""
SELECT 'LOCK TABLE ' || string_agg(name, ', ') || ' IN SHARE UPDATE EXCLUSIVE MODE' {TABLES} \\gexec
"""
"""Waits for VACUUM, and cancels autovacuum, without blocking writers. They would queue behind `LOCK` if that had to wait for it."""
LOCK = f"""
SELECT 'LOCK TABLE ' || string_agg(name, ', ') || ' IN SHARE MODE' {TABLES} \\gexec
"""
COUNT = f"""
SET statement_timeout = 0;
SELECT format(
    'SELECT %L || count(*) || '':'' || coalesce(sum(hashtextextended(t::text, 0)), 0) FROM %s t',
    regexp_replace(name, '[[:cntrl:]]', ' ', 'g') || '|', name
) {TABLES} \\gexec
"""  # noqa: S608 - constants
"""Prints `table|rows:checksum`, independent of row order. It lifts the role's statement timeout, because counting can take longer."""
VACUUM_WAIT = "60s"
LOCK_WAIT = "1s"
TRIES = 10
PAUSE_S = 5.0
"""Lets the writers catch up between two attempts."""
ARCHIVES = """
SELECT 1 FROM pg_stat_archiver
WHERE NOT pg_is_in_recovery() AND last_archived_time > coalesce(last_failed_time, '-infinity')
"""
BACKLOG = "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
ARCHIVE_S = 180.0
"""How long to wait for an archiver that makes no progress."""
POLL_S = 1.0


def parsed(database: str, lines: list[str]) -> Checksums:
    """Parse the output of `COUNT`."""
    return {
        f"{database}.{table}": value for table, _, value in (line.rpartition("|") for line in lines)
    }


def now(server: Server) -> Checksums:
    """Return the row counts and checksums of a server without writers."""
    found: Checksums = {}
    for name in server.databases():
        found |= parsed(name, server.lines(COUNT, name))
    return found


class _Session:
    """A long-lived psql process, because a snapshot lasts only as long as its session."""

    def __init__(self, server: Server, database: str) -> None:
        self.process = subprocess.Popen(
            server.command(database),
            user=USER,
            group=USER,
            extra_groups=[],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            cwd="/",
        )

    def _pipe(self, pipe: IO[str] | None) -> IO[str]:
        if pipe is None:  # pragma: no cover - both are asked for
            raise BackupError("no pipe to psql")
        return pipe

    def ask(self, script: str) -> list[str]:
        """Send a script and return its output, or raise BackupError if psql exits."""
        pipe = self._pipe(self.process.stdin)
        pipe.write(f"{script}\n\\echo ~done~\n")
        pipe.flush()
        lines: list[str] = []
        for line in self._pipe(self.process.stdout):
            if line.strip() == "~done~":
                return lines
            if line.strip():
                lines.append(line.rstrip("\n"))
        raise BackupError("; ".join(lines[-3:]) or "psql ended")

    def close(self) -> None:
        """End the session; its transaction is rolled back."""
        self._pipe(self.process.stdin).close()
        self.process.wait()


def _frozen(server: Server, databases: Sequence[str], point: str) -> Checksums:
    with ExitStack() as stack:
        readers: dict[str, _Session] = {}
        lockers = []
        # Connect before locking, to keep the locks short.
        superuser = _Session(server, OWN)
        stack.callback(superuser.close)
        superuser.ask("SELECT 1;")
        for name in databases:
            locker = _Session(server, name)
            stack.callback(locker.close)
            locker.ask(f"SET lock_timeout = '{VACUUM_WAIT}'; BEGIN; {EXCLUDE_VACUUM}")
            lockers.append(locker)
            readers[name] = _Session(server, name)
            stack.callback(readers[name].close)
            # A reader is idle while the databases before it are counted.
            readers[name].ask("SET idle_in_transaction_session_timeout = 0;")
        for locker in lockers:
            locker.ask(f"SET lock_timeout = '{LOCK_WAIT}'; {LOCK}")
        for reader in readers.values():
            # The first query of such a transaction takes its snapshot.
            reader.ask("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1;")
        superuser.ask(f"SELECT pg_create_restore_point('{point}');")
        for locker in lockers:
            locker.ask("ROLLBACK;")
        found: Checksums = {}
        for name, reader in readers.items():
            found |= parsed(name, reader.ask(COUNT))
    return found


def _archived(server: Server) -> None:
    """Switch to a new WAL segment and wait until the previous one is archived."""
    (segment,) = server.lines("SELECT pg_walfile_name(pg_switch_wal());")
    seen, until = "", time.monotonic() + ARCHIVE_S
    while time.monotonic() < until:
        # `last_archived_wal` may also name a timeline history file, whose name is shorter.
        (last,) = server.lines(
            "SELECT coalesce(last_archived_wal, '') || ' ' FROM pg_stat_archiver"
        )
        if len(last.strip()) == len(segment) and last.strip() >= segment:
            return
        if last != seen:
            seen, until = last, time.monotonic() + ARCHIVE_S
        time.sleep(POLL_S)
    raise BackupError(
        f"WAL segment {segment} was not archived, nor any other for {ARCHIVE_S:.0f} s: `langflow-ha-backup check` says why"
    )


def await_backlog(server: Server) -> None:
    """Wait while the WAL backlog shrinks, because pgBackRest's `archive-timeout` ignores progress.

    A backlog that does not shrink ends the wait without an error, so that pgBackRest names the cause.
    """
    least, until = math.inf, 0.0
    while waiting := sum(map(int, server.lines(BACKLOG))):
        if waiting < least:
            least, until = waiting, time.monotonic() + ARCHIVE_S
        elif time.monotonic() > until:
            return
        time.sleep(POLL_S)


def mark(server: Server, point: str) -> None:
    """Create the restore point `point` on the primary, and wait until it is archived."""
    server.lines(f"SELECT pg_create_restore_point('{point}');")
    _archived(server)


def catch_up(server: Server) -> None:
    """Archive the primary's current WAL segment, which may hold the latest transactions.

    Does nothing if no primary runs here or archiving is failing.
    """
    if server.psql(ARCHIVES, OWN).out.strip():
        # PostgreSQL reaches recovery_target_time only when it finds a later commit.
        server.lines("SELECT pg_current_xact_id();")
        _archived(server)


def at_restore_point(server: Server, point: str) -> Checksums:
    """Create the restore point `point` on the primary, and return the row counts and checksums at that point.

    An attempt that blocks writers for a second without getting its lock releases them and is repeated. Raises BackupError after ten attempts.
    """
    databases = server.databases()
    refusal = ""
    for _ in range(TRIES):
        try:
            found = _frozen(server, databases, point)
        except BackupError as error:
            refusal = str(error)
            time.sleep(PAUSE_S)
            continue
        if not found:
            raise BackupError("there is no table to compare yet")
        _archived(server)
        return found
    raise BackupError(f"could not lock the tables against writes in {TRIES} tries: {refusal}")


def differences(claimed: Checksums, restored: Checksums) -> list[str]:
    """Return a message for every table whose row count or checksum differs."""
    found = []
    for table in sorted(claimed.keys() | restored.keys()):
        before, after = claimed.get(table), restored.get(table)
        if before == after:
            continue
        if after is None:
            found.append(f"{table} is missing in the restore")
        elif before is None:
            found.append(f"{table} is in the restore only")
        else:
            rows = [value.partition(":")[0] for value in (before, after)]
            found.append(
                f"{table}: {rows[0]} rows claimed, {rows[1]} restored"
                if rows[0] != rows[1]
                else f"{table}: {rows[0]} rows, other content"
            )
    return found
