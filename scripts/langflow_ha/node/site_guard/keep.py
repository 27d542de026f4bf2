"""Keep what only a previous writer has, before it is rewound: a dump of each database, its own rows, and its own files."""

from __future__ import annotations

import json
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import quote

from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.json_rows import json_lines
from langflow_ha.node.site_guard.config import Config
from langflow_ha.node.site_guard.database import RESERVE_BYTES, program, size

KEPT = Path("/var/lib/langflow-ha-kept")
_DATABASES = """SELECT coalesce(json_object_agg(datname, pg_get_userbyid(datdba)), '{}') FROM pg_database
    WHERE datname <> 'postgres' AND NOT datistemplate"""
_TABLES = """SELECT coalesce(json_agg(oid::regclass::text ORDER BY relname), '[]') FROM pg_class
    WHERE relkind = 'r' AND relnamespace::regnamespace::text NOT IN ('pg_catalog', 'information_schema')"""
_SETTINGS = """listen_addresses = ''
unix_socket_directories = '{directory}'
hba_file = '{directory}/data/keep_hba.conf'
max_connections = 10
"""
_RECOVERY = """hot_standby = off
restore_command = 'exit 1'
recovery_target_timeline = '{timeline}'
"""


def report_file(epoch: int) -> Path:
    """Return the file that is written last, when everything of this epoch has been kept."""
    return KEPT / str(epoch) / "report.json"


def keep(config: Config, epoch: int, fork_xid: int) -> dict[str, Any]:
    """Write the copy and return its report. PostgreSQL must be stopped. Raises `OSError` or `SubprocessError`."""
    target = report_file(epoch).parent
    KEPT.mkdir(mode=0o700, exist_ok=True)
    (target / "rows").mkdir(parents=True, exist_ok=True)
    rows: dict[str, int] = {}
    with _server_on_a_copy(config, target) as sockets:
        as_superuser = ("-h", sockets, "-d", "postgres")
        owners = json.loads(program(config, "psql", "-XAt", *as_superuser, "-c", _DATABASES))
        for name, owner in owners.items():
            # As the owner: the superuser would run any code that a flow has left in the database.
            login = ("-h", sockets, "-U", owner, "-d", name)
            with (target / f"{quote(name, '')}.dump").open("wb") as dump:
                program(config, "pg_dump", "--format=custom", *login, into=dump)
            if fork_xid:
                rows |= _own_rows(config, login, fork_xid, target / "rows", name)
    files = subprocess.run(
        ["/usr/local/bin/langflow-ha-site-files", "keep", target / "files"],
        capture_output=True,
        check=True,
    )
    report = {"directory": str(target), "node": config.node, "rows": rows if fork_xid else None}
    report |= json.loads(files.stdout)
    # The report allows the rewind, so the copy must be on disk first.
    subprocess.run(["sync", "--file-system", target], check=True)
    write_atomically(report_file(epoch), json.dumps(report))
    return report


def _own_rows(
    config: Config, login: tuple[str | Path, ...], fork_xid: int, target: Path, database: str
) -> dict[str, int]:
    """Write the rows that were inserted or updated after the fork, one JSON line each, and count them by table."""
    counts = {}
    for table in json.loads(program(config, "psql", "-XAt", *login, "-c", _TABLES)):
        file = target / quote(f"{database}.{table}.jsonl".replace('"', ""), "")
        # PostgreSQL has quoted the table's name. A row stores only the low 32 bits of its transaction ID.
        newer = f"age(t.xmin) <= age('{fork_xid % 2**32}'::xid)"
        query = json_lines(f"SELECT * FROM {table} t WHERE {newer}")  # noqa: S608
        with file.open("w+b") as lines:
            program(config, "psql", "-XAt", "-vFETCH_COUNT=100", *login, "-c", query, into=lines)
            lines.seek(0)
            count = sum(1 for _ in lines)
        if count:
            counts[f"{database}.{table}".replace('"', "")] = count
        else:
            file.unlink()
    return counts


@contextmanager
def _server_on_a_copy(config: Config, target: Path) -> Iterator[Path]:
    """Run PostgreSQL on a copy of the data directory, without a network, and yield the directory of its socket."""
    source = Path(config.data_directory)
    work = Path(f"{source}.keep")
    data = work / "data"
    _remove(config, work)
    needed = 2 * size(source) + RESERVE_BYTES
    for place in (source, target):
        if (free := shutil.disk_usage(place).free) < needed:
            raise OSError(
                f"{place} has {free >> 20} MiB free, and the copy needs {needed >> 20} MiB"
            )
    work.mkdir(mode=0o700)
    shutil.chown(work, "postgres", "postgres")
    try:
        subprocess.run(["cp", "-a", "--reflink=auto", f"{source}/", data], check=True)
        settings = _SETTINGS.format(directory=work)
        if (data / "standby.signal").exists():
            # Crash recovery would stay on the control file's timeline, which lags a promotion by minutes.
            (data / "standby.signal").rename(data / "recovery.signal")
            received = (int(wal.name[:8], 16) for wal in data.glob("pg_wal/" + "[0-9A-F]" * 24))
            settings += _RECOVERY.format(timeline=max(received, default=1))
        for name in ("postmaster.pid", "postgresql.auto.conf"):
            (data / name).unlink(missing_ok=True)
        shutil.rmtree(data / "pg_replslot")
        (data / "pg_replslot").mkdir()
        write_atomically(data / "postgresql.conf", settings)
        # Only postgres and root can enter the socket's directory.
        write_atomically(data / "keep_hba.conf", "local all all trust\n")
        shutil.chown(data / "pg_replslot", "postgres")
        program(config, "pg_ctl", "start", "-w", "-t", "86400", "-D", data, "-l", work / "log")
        while _recovers(config, work):
            time.sleep(0.2)
        # After a password rotation the owner may not log in.
        allow = "SELECT format('ALTER ROLE %I LOGIN', pg_get_userbyid(datdba)) FROM pg_database"
        as_superuser = ("-XAt", "-h", work, "-d", "postgres", "-c")
        statements = program(config, "psql", *as_superuser, allow).replace("\n", ";")
        program(config, "psql", *as_superuser, statements)
        yield work
    finally:
        _remove(config, work)


def _recovers(config: Config, sockets: Path) -> bool:
    """Tell whether the server still rejects connections. pg_ctl does not wait for an archive recovery."""
    try:
        program(config, "pg_isready", "-h", sockets, "-d", "postgres", "-t", "60")
    except subprocess.CalledProcessError as error:
        return error.returncode == 1
    return False


def _remove(config: Config, work: Path) -> None:
    if work.exists():
        with suppress(subprocess.CalledProcessError):
            program(config, "pg_ctl", "stop", "-m", "immediate", "-D", work / "data")
        shutil.rmtree(work)
