"""Work that needs one database session to stay open: a lock between nodes, and the load of a dump."""

from __future__ import annotations

import subprocess
import tempfile
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from langflow_ha.node.backup import shell
from langflow_ha.node.backup.config import Database
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import live

END = b"langflow-ha-end\n"
LOCK_RETRY_S = 2.0
NO_TIMEOUTS = """
SELECT count(set_config(name, '0', false)) FROM pg_settings
WHERE name ~ '^(statement|transaction|idle_session|idle_in_transaction_session)_timeout$';
"""
DROP_ALL = """
SET client_min_messages = warning;
SET lock_timeout = '2min';
SELECT format('DROP %s IF EXISTS %s CASCADE', o.type, string_agg(o.identity, ', '))
FROM pg_depend d, pg_identify_object(d.classid, d.objid, 0) o
WHERE d.refclassid = 'pg_namespace'::regclass AND d.refobjid = 'public'::regnamespace
  AND d.classid IN ('pg_class'::regclass, 'pg_type'::regclass, 'pg_proc'::regclass)
  AND NOT EXISTS (SELECT FROM pg_depend e WHERE (e.classid, e.objid) = (d.classid, d.objid) AND e.deptype IN ('e', 'i'))
GROUP BY o.type ORDER BY o.type <> 'table' \\gexec
"""
"""Extensions stay, because the login cannot create them. `pg_restore --clean` would leave a newer schema's tables."""
ANALYZE = "SELECT format('ANALYZE public.%I', tablename) FROM pg_tables WHERE schemaname = 'public' \\gexec"


def _environment(database: Database) -> dict[str, str]:
    login = database.external.environment if database.external else {}
    return {"PATH": shell.SEARCH_PATH, "LC_ALL": "C.UTF-8", **login}


def _failure(subject: str, errors: IO[bytes]) -> BackupError:
    errors.seek(0)
    reason = shell.Done(1, "", errors.read().decode(errors="replace")).reason
    return BackupError(f"{subject}: {reason}")


@dataclass(frozen=True)
class Session:
    """A running psql."""

    name: str
    script: IO[bytes]
    answers: IO[bytes]
    errors: IO[bytes]

    def ask(self, script: str, first: Iterable[bytes] = ()) -> bytes:
        """Run the lines `first` and then the script, and return the script's output."""
        with suppress(BrokenPipeError):
            # Unread output would fill the pipe.
            self.script.write(b"\\o /dev/null\n")
            self.script.writelines(first)
            self.script.write(f"\\o\n{script}\n\\echo ".encode() + END)
            self.script.flush()
        output = b""
        for line in self.answers:
            if line == END:
                return output.strip()
            output += line
        raise _failure(f"database {self.name}", self.errors)


@contextmanager
def session(database: Database, name: str) -> Iterator[Session]:
    """Open a session. Its end, or that of this process, rolls back its transaction and frees its locks."""
    with tempfile.TemporaryFile() as errors:
        psql = subprocess.Popen(
            live(database, shell.run).command(name),
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=errors,
            env=_environment(database),
        )
        assert psql.stdin and psql.stdout  # noqa: S101 - for the type checker
        try:
            opened = Session(name, psql.stdin, psql.stdout, errors)
            opened.ask(NO_TIMEOUTS)
            yield opened
        finally:
            psql.communicate()


@contextmanager
def locked(database: Database, job: str, *, wait: bool = True) -> Iterator[bool]:
    """Keep other nodes from doing the same job. Without `wait`, yield whether the lock was free."""
    attempt = f"SELECT pg_try_advisory_lock(7860003, hashtext('{job}'));"
    with session(database, database.application) as holder:
        # A statement that waited for the lock would hold back vacuum.
        while not (held := holder.ask(attempt) == b"t") and wait:
            time.sleep(LOCK_RETRY_S)
        yield held


def statements(database: Database, dump: Path) -> Iterator[bytes]:
    """Yield the lines of a dump's SQL, and raise BackupError after them if they are incomplete."""
    argv = ["pg_restore", "--schema=public", "--no-owner", "--no-acl", "--no-tablespaces", "-f-"]
    with tempfile.TemporaryFile() as errors:
        with subprocess.Popen(
            [*argv, str(dump)], stdout=subprocess.PIPE, stderr=errors, env=_environment(database)
        ) as reader:
            in_header = True
            for line in reader.stdout or ():
                in_header = in_header and not line.startswith(b"SET client_encoding")
                # pg_restore 17 writes a setting that older servers refuse.
                if not (in_header and line.startswith(b"SET transaction_timeout")):
                    yield line
        if reader.returncode:
            raise _failure(f"reading {dump}", errors)


def load(database: Database, dumps: Mapping[str, Path], afterwards: str) -> str:
    """Replace each database's contents with its dump, run `afterwards` and return its output. None commits until all are loaded."""
    output = b""
    with ExitStack() as stack:
        sessions = [stack.enter_context(session(database, name)) for name in dumps]
        for one in sessions:
            one.ask(f"BEGIN; {DROP_ALL}")
            dump = statements(database, dumps[one.name])
            output += one.ask(f"RESET search_path;\n{afterwards}", dump)
            one.ask(f"RESET ALL; {NO_TIMEOUTS} {ANALYZE}")
        committed = ""
        for one in sessions:
            try:
                one.ask("COMMIT;")
            except BackupError as error:
                raise BackupError(f"{error}; {committed}run the restore again") from error
            committed = f"only {one.name} was replaced, so "
    return output.decode()
