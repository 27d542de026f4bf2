"""Query PostgreSQL, and run a scratch server on restored files beside Patroni's server."""

from __future__ import annotations

import re
import shutil
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from langflow_ha.node.backup.config import Database
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.repository import USER, Repository, Target
from langflow_ha.node.backup.shell import Done, Run
from langflow_ha.node.lib.http_client import mutual_tls, request

PATRONI_S = 5
STALLED_S = 3600.0
"""A recovery fails after this long without a new WAL segment."""
WAIT = f"--timeout={7 * 86400}"
"""pg_ctl cannot wait without a limit, and syncing a large database takes longer than its default of a minute."""
LAST_FREE = 256 * 2**20
"""A recovery stops when the disk, which the live server shares, has fewer free bytes."""
POLL_S = 0.5
OWN = "postgres"
"""The maintenance database, in which applications cannot create objects."""
QUERY_S = 600
"""Limits a statement in an application's database, where one tenant's locks could otherwise hold up the work for all others."""
STREAM = """
SET statement_timeout = '{limit_s}s';
SET idle_in_transaction_session_timeout = 0;
BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
DECLARE streamed NO SCROLL CURSOR FOR {query};
SELECT 'FETCH streamed' FROM ({query}) counted \\gexec
"""
"""One statement for each row, so that the timeout applies to a row. From psql 17 on, FETCH_COUNT runs a single statement."""
NOT_YET = "not accepting connections"
HBA = "pg_hba.scratch.conf"
RECOVERY = re.compile(
    r"\s*(restore_command|recovery_target\w*|recovery_end_command|archive_mode)\b"
)

ARCHIVE_GET_ERROR = re.compile(r" P\d\d +ERROR: (\[\d+\]: .*)")
"""The error that pgBackRest writes to the server log when it cannot read an archived file."""
LAST = re.compile(r"last completed transaction was at log time (.*)")
STOPPED = re.compile(
    r"(?:recovery stopping .*, time|last completed transaction was at log time) (\d{4}-\S+ [\d:.]+[+-][\d:]+)"
)


def cut_short(log: str) -> str:
    """Return why recovery stopped before the end of the archive according to the server log, or "" if it did not.

    PostgreSQL treats unreadable WAL as the end of the archive and starts up, which would silently lose all later transactions.
    """
    read_error = ARCHIVE_GET_ERROR.search(log)
    if not read_error:
        return ""
    last = LAST.search(log)
    before = f"before {last[1]}" if last else "before it"
    return (
        f"WAL in the archive cannot be read (pgBackRest: {read_error[1].rstrip(':')}). If the target was unavailable, "
        f"try again. Otherwise that file is damaged: restore to a time {before} (restore_type time), or to the end of a backup that was made "
        "after it (restore_backup), and make a full backup"
    )


def is_primary(database: Database) -> bool:
    """Ask Patroni whether this node is the primary, and treat no answer as no."""
    return _is(database, "primary")


def is_standby(database: Database) -> bool:
    """Ask Patroni whether this node is a healthy standby, and treat no answer as no."""
    return _is(database, "replica")


def is_standby_leader(database: Database) -> bool:
    """Ask Patroni whether this node leads a standby site, and treat no answer as no."""
    return _is(database, "standby-leader")


def _is(database: Database, role: str) -> bool:
    tls = mutual_tls(database.ca_file, database.certificate, database.key)
    try:
        return request("GET", f"{database.patroni_url}/{role}", PATRONI_S, tls=tls)[0] == 200
    except OSError:
        return False


@dataclass(frozen=True, slots=True)
class Server:
    """A PostgreSQL server on a Unix socket.

    The superuser connects only to the database `postgres`. A query in an application database can run functions, operators and casts that the owner
    defined, and flow code can log in as that owner. The backup tool therefore uses the owner's role there.
    """

    socket_directory: str
    port: int
    login: str
    """The role that the application logs in with."""
    run: Run
    system_user: str = USER

    def command(self, name: str) -> list[str]:
        """Return the psql command that runs a script in database `name` and stops at the first error."""
        return [
            *("psql", "--no-psqlrc", "--quiet", "--tuples-only", "--no-align"),
            *("--set=ON_ERROR_STOP=1", f"--host={self.socket_directory}", f"--port={self.port}"),
            *(f"--username={USER if name == OWN else self.login}", f"--dbname={name}"),
        ]

    def psql(self, script: str, name: str) -> Done:
        """Run a script in database `name`; stops at the first error."""
        return self.run(self.command(name), user=self.system_user, stdin=script)

    def lines(self, script: str, name: str = OWN) -> list[str]:
        """Return the output of a script, line by line; raises BackupError with PostgreSQL's reason."""
        done = self.psql(script, name)
        if done.code:
            raise BackupError(f"database {name}: {done.reason}")
        # Not splitlines(): user text may contain Unicode line separators.
        return [line for line in done.out.split("\n") if line]

    def stream(self, query: str, name: str, each_row: Callable[[str], None]) -> None:
        """Pass the rows of a query to `each_row` as they arrive; raises BackupError like `lines`, or if a row takes over `QUERY_S`."""
        script = STREAM.format(limit_s=QUERY_S, query=query)
        done = self.run(self.command(name), user=self.system_user, stdin=script, each_line=each_row)
        if done.code:
            raise BackupError(f"database {name}: {done.reason}")

    def databases(self) -> list[str]:
        """Return the application's databases, including those that were set aside."""
        return self.lines(
            "SELECT datname FROM pg_database "  # noqa: S608 - a role of the inventory, which preflight has checked
            f"WHERE NOT datistemplate AND pg_has_role('{self.login}', datdba, 'USAGE') ORDER BY 1"
        )


class ExternalServer(Server):
    """A server that `run` selects through the environment."""

    def command(self, name: str) -> list[str]:
        """Return the psql command that runs a script in database `name` and stops at the first error."""
        return ["psql", "-XqtAw", "--set=ON_ERROR_STOP=1", f"--dbname={name}"]


def live(database: Database, run: Run) -> Server:
    """Return Patroni's own server on this node, or the external one."""
    if database.external:
        connected = partial(run, environment=database.external.environment)
        return ExternalServer("", database.port, database.login, connected, system_user="")
    return Server(database.socket_directory, database.port, database.login, run)


class Scratch:
    """A server on restored files, with its own directory and port, unknown to Patroni.

    It listens on 127.0.0.1 and its own socket, archives nothing, and uses few resources.
    """

    def __init__(self, repository: Repository, directory: Path, port: int, run: Run) -> None:
        self.repository = repository
        self.directory = directory
        self.port = port
        self.socket = directory.with_name(directory.name + ".socket")
        self.log = directory.with_name(directory.name + ".log")
        self._run = run

    @property
    def server(self) -> Server:
        """The `Server` for querying the scratch database."""
        return Server(str(self.socket), self.port, self.repository.database.login, self._run)

    def prepare(self) -> None:
        """Create empty directories owned by postgres, or raise BackupError if the data directory has files."""
        if self.directory.exists() and any(self.directory.iterdir()):
            raise BackupError(
                f"{self.directory} is not empty: another database restore is running there "
                f"or was abandoned; read {self.log}, then remove the directory"
            )
        for path in (self.directory, self.socket):
            path.mkdir(mode=0o700, parents=True, exist_ok=True)
            shutil.chown(path, USER, USER)

    def fill(self, target: Target, label: str) -> None:
        """Restore the files of backup `label`, and configure recovery to stop at `target`."""
        self.repository.demand(
            f"restoring backup {label}",
            "restore",
            f"--pg1-path={self.directory}",
            f"--set={label}",
            "--archive-mode=off",
            *target.options,
        )

    @contextmanager
    def skipping(self, timelines: Iterable[int]) -> Iterator[None]:
        """Keep a recovery from starting one of these timelines.

        PostgreSQL takes the first number that has no history file, in the archive or in pg_wal.
        """
        placeholders = [self.directory / "pg_wal" / f"{n:08X}.history" for n in timelines]
        for file in placeholders:
            file.touch(mode=0o600)
            shutil.chown(file, USER, USER)
        yield
        for file in placeholders:
            file.unlink()

    def _start(self) -> Done:
        bin_directory = self.repository.database.bin_directory
        options = " ".join(
            [
                f"-c port={self.port}",
                "-c listen_addresses=127.0.0.1",
                f"-c unix_socket_directories={self.socket}",
                "-c archive_mode=off",
                "-c archive_command=",
                # Without Patroni's standbys, a synchronous commit would never be confirmed.
                "-c synchronous_standby_names=",
                "-c primary_conninfo=",
                "-c primary_slot_name=",
                "-c hot_standby=off",
                "-c logging_collector=off",
                "-c shared_buffers=64MB",
                f"-c hba_file={self.directory / HBA}",
            ]
        )
        hba = self.directory / HBA
        # Trust is safe here: only postgres can enter the socket directory.
        hba.write_text("local all all trust\nhost all all 127.0.0.1/32 scram-sha-256\n", "utf-8")
        shutil.chown(hba, USER, USER)
        return self._run(
            [
                f"{bin_directory}/pg_ctl",
                *("start", "--wait", WAIT, f"--pgdata={self.directory}"),
                *(f"--log={self.log}", f"--options={options}"),
            ],
            user=USER,
            group_of=self.repository.database.key,
        )

    def recover(self) -> float:
        """Start the server, wait until recovery ends, and return the seconds taken."""
        started = time.monotonic()
        done = self._start()
        seen, progressed = 0, time.monotonic()
        while done.code == 0:
            if self.server.psql("SELECT 1 WHERE NOT pg_is_in_recovery()", OWN).out.strip():
                if reason := cut_short(self._logged()):
                    raise BackupError(f"the restored database lacks the latest changes: {reason}")
                return time.monotonic() - started
            if not self.running():
                break
            if shutil.disk_usage(self.directory).free < LAST_FREE:
                raise BackupError(
                    f"the recovery was stopped before it filled the disk of {self.directory.parent}: free space there"
                )
            # Every segment from the archive is a new entry in this directory.
            if (changed := (self.directory / "pg_wal").stat().st_mtime_ns) != seen:
                seen, progressed = changed, time.monotonic()
            elif time.monotonic() - progressed > STALLED_S:
                raise BackupError(
                    f"the recovery got no WAL for {STALLED_S:.0f} s: check that the backup target answers"
                )
            time.sleep(POLL_S)
        raise BackupError(f"the restored database does not open: {self._failure_reason(done)}")

    def stopped_at(self) -> str:
        """Return the time at which the recovery stopped, or "" if it replayed no transaction."""
        found = STOPPED.search(self._logged())
        return found[1] if found else ""

    def _logged(self) -> str:
        return self.log.read_text("utf-8", "replace") if self.log.exists() else ""

    def _failure_reason(self, done: Done) -> str:
        text = self._logged()
        if reason := cut_short(text):
            return reason
        lines = [line.split("] ", 1)[-1].strip() for line in text.splitlines()]
        errors = [
            line
            for line in lines
            if any(level in line for level in ("FATAL", "ERROR", "PANIC")) and NOT_YET not in line
        ]
        if any("before configured recovery target was reached" in line for line in errors):
            errors.append(
                "the archive ends, or lacks a WAL segment, before the target; to restore to the end of a timeline, use "
                "restore_type=default with that restore_timeline"
            )
        return "; ".join(errors[-3:]) or done.reason

    def running(self) -> bool:
        """Return whether the postmaster is running."""
        binary = f"{self.repository.database.bin_directory}/pg_ctl"
        return self._run([binary, "status", f"--pgdata={self.directory}"], user=USER).code == 0

    def stop(self, mode: str = "fast") -> None:
        """Shut the server down if it is running."""
        if not self.running():
            return
        binary = f"{self.repository.database.bin_directory}/pg_ctl"
        done = self._run(
            [binary, "stop", "--wait", WAIT, f"--mode={mode}", f"--pgdata={self.directory}"],
            user=USER,
        )
        if done.code:
            raise BackupError(f"the server on {self.directory} does not stop: {done.reason}")

    def settle(self) -> None:
        """Stop the server and remove its recovery settings, so that Patroni can use the data directory.

        If left in postgresql.auto.conf, the target would stop a later standby's recovery, and `archive_mode = off` would disable archiving.
        """
        self.stop()
        self._announce()
        conf = self.directory / "postgresql.auto.conf"
        kept = [line for line in conf.read_text("utf-8").splitlines() if not RECOVERY.match(line)]
        conf.write_text("\n".join([*kept, ""]), "utf-8")
        (self.directory / HBA).unlink(missing_ok=True)
        shutil.rmtree(self.socket, ignore_errors=True)
        self.log.unlink(missing_ok=True)

    def _announce(self) -> None:
        """Mark the new timeline's history file to be archived once the cluster runs on this data directory.

        The scratch server archives nothing, and PostgreSQL picks the first timeline number missing from the archive. A later restore would reuse the
        number, and the archive would reject its WAL permanently.
        """
        wal = self.directory / "pg_wal"
        for history in wal.glob("*.history"):
            status = wal / "archive_status" / history.name
            if not status.with_name(f"{status.name}.done").exists():
                ready = status.with_name(f"{status.name}.ready")
                ready.touch(mode=0o600)
                shutil.chown(ready, USER, USER)

    def remove(self) -> None:
        """Stop the server and delete its files."""
        if self.directory.exists():
            self.stop("immediate")
        for path in (self.directory, self.socket):
            shutil.rmtree(path, ignore_errors=True)
        self.log.unlink(missing_ok=True)


@contextmanager
def cleared(scratch: Scratch) -> Iterator[Scratch]:
    """Remove the scratch server after the block, even on failure."""
    try:
        yield scratch
    finally:
        scratch.remove()
