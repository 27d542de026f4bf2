"""Restore one tenant's databases while the cluster keeps running.

A scratch server recovers the whole cluster. The tenant's databases are copied from it into staged databases of the live cluster, and `swap` renames
these. The tenant's role dumps and loads, because the superuser would run any code that a flow has left in the databases.

Names come from the inventory, where preflight has limited them to letters, digits and underscores.
"""

from __future__ import annotations

import re
import shutil
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

from langflow_ha.node.backup import disk_space, metrics, restore
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.config import Tenant
from langflow_ha.node.backup.model import BackupError, Staged
from langflow_ha.node.backup.postgres import OWN, QUERY_S, Scratch, Server, cleared, live
from langflow_ha.node.backup.repository import USER

STAGED = "_staged_restore"
COMPLETE = "Restored by restore_tenant.yml, and not swapped in yet"
"""The comment of a staged database whose copy is complete."""
EXTENSION_COMMENT = re.compile(r"^\d+; \d+ \d+ COMMENT - EXTENSION .*\n", re.MULTILINE)
"""An entry of a dump that only the extension's owner could restore."""
COPIES = 3
"""A database needs space for its dump, its staged copy and the WAL of loading it."""
SWAP_TRIES = 5


def _comments(server: Server) -> dict[str, str]:
    """Return the comment of every database, by its name."""
    rows = server.lines(
        "SELECT datname, translate(shobj_description(oid, 'pg_database'), E'\\n', ' ') FROM pg_database"
    )
    return {name: comment for name, _, comment in (row.partition("|") for row in rows)}


def unreadable(server: Server, tenants: Sequence[Tenant]) -> list[str]:
    """Return a message for each database of a tenant that a restored server lacks, or that its owner cannot read."""
    found = []
    for tenant in tenants:
        owner = replace(server, login=tenant.role)
        queries = {tenant.database: "SELECT count(*) FROM flow", tenant.vector_database: "SELECT 1"}
        for name, query in queries.items():
            done = owner.psql(f"SET statement_timeout = '{QUERY_S}s'; {query}", name)
            if done.code:
                found.append(f"{name} of tenant {tenant.name} cannot be read: {done.reason}")
    return found


def stage(catalog: Catalog, tenant: Tenant, chosen: restore.Plan) -> Staged:
    """Copy the tenant's databases from a backup into staged databases. The tenant keeps running."""
    if chosen.refusals:
        raise BackupError("; ".join(chosen.refusals))
    database = catalog.config.database
    server = live(database, catalog.run)
    directory = Path(f"{database.data_directory}.tenant{restore.STAGED}")
    scratch = Scratch(catalog.repository, directory, catalog.config.scratch_port, catalog.run)
    with restore.only_one(catalog), cleared(scratch), metrics.stopwatch() as watch:
        # What an interrupted run has left may be incomplete, or for another target.
        scratch.remove()
        _drop_staged(server, tenant)
        scratch.prepare()
        scratch.fill(chosen.target, chosen.backup.label)
        scratch.recover()
        moment = chosen.moment(scratch)
        copy(scratch.server, server, tenant, directory, database.bin_directory)
    return Staged(round(watch.seconds, 1), moment)


def copy(source: Server, target: Server, tenant: Tenant, work: Path, programs: str) -> None:
    """Copy both databases into staged ones, through dumps in `work`. A failure leaves no staged database."""
    if missing := [name for name in tenant.databases if name not in _comments(source)]:
        raise BackupError(
            f"the backup has no database {', '.join(missing)} at that point: choose a time at which tenant "
            f"{tenant.name} existed. The tenant was not changed"
        )
    sizes = (source.lines(f"SELECT pg_database_size('{name}')")[0] for name in tenant.databases)
    disk_space.require(work, COPIES * sum(map(int, sizes)), f"the databases of {tenant.name}")

    def dumps() -> Iterator[Path]:
        for name in tenant.databases:
            dump(source, tenant, name, work / "tenant.dump", programs, "--format=custom")
            yield work / "tenant.dump"

    load(target, tenant, dumps(), programs)


def _program(server: Server, program: str, *arguments: str | Path) -> str:
    done = server.run([program, *map(str, arguments)], user=USER)
    if done.code:
        raise BackupError(f"copying a database: {done.reason}")
    return done.out


def _login(server: Server, tenant: Tenant, name: str) -> list[str]:
    place = [f"--host={server.socket_directory}", f"--port={server.port}"]
    return [*place, f"--username={tenant.role}", f"--dbname={name}"]


def dump(
    source: Server, tenant: Tenant, name: str, into: Path, programs: str, *options: str
) -> None:
    """Dump one of the tenant's databases."""
    _program(
        source, f"{programs}/pg_dump", *options, f"--file={into}", *_login(source, tenant, name)
    )


def load(
    target: Server, tenant: Tenant, dumps: Iterable[Path], programs: str, script: str = ""
) -> list[str]:
    """Load a dump of each database into a staged one, and return the output of a psql `script` in the first."""
    pg_restore = f"{programs}/pg_restore"
    _drop_staged(target, tenant)
    try:
        for name, file in zip(tenant.databases, dumps, strict=True):
            entries = file.with_suffix(".list")
            listing = _program(target, pg_restore, "--list", file)
            entries.write_text(EXTENSION_COMMENT.sub("", listing), "utf-8")
            shutil.chown(entries, USER, USER)
            _create(target, name + STAGED, tenant.role, vector=name == tenant.vector_database)
            options = ("--no-owner", "--no-acl", "--exit-on-error", f"--use-list={entries}")
            _program(target, pg_restore, *options, *_login(target, tenant, name + STAGED), file)
        owner = replace(target, login=tenant.role)
        output = owner.lines(script, tenant.database + STAGED) if script else []
    except BackupError:
        _drop_staged(target, tenant)
        raise
    marks = (
        f"COMMENT ON DATABASE \"{name}{STAGED}\" IS '{COMPLETE}';" for name in tenant.databases
    )
    target.lines("".join(marks))
    return output


def _drop_staged(server: Server, tenant: Tenant) -> None:
    for name in tenant.databases:
        server.lines(f'DROP DATABASE IF EXISTS "{name}{STAGED}" WITH (FORCE)')


def _create(server: Server, name: str, owner: str, *, vector: bool) -> None:
    """Create an empty database that only `owner` can open."""
    server.lines(
        f"CREATE DATABASE \"{name}\" TEMPLATE template0 ENCODING 'UTF8' ALLOW_CONNECTIONS false;"
        f'REVOKE ALL ON DATABASE "{name}" FROM PUBLIC;'
        f'ALTER DATABASE "{name}" ALLOW_CONNECTIONS true;'
    )
    if vector:
        # Only the superuser can create pgvector. Nobody else has been able to open the database yet.
        replace(server, login=USER).lines("CREATE EXTENSION vector SCHEMA public", name)
    server.lines(f'ALTER DATABASE "{name}" OWNER TO "{owner}"')


def swap(server: Server, tenant: Tenant) -> list[str]:
    """Rename both staged databases into place in one transaction, and return the new names of the replaced ones."""
    comments = _comments(server)
    if any(comments.get(name + STAGED) != COMPLETE for name in tenant.databases):
        raise BackupError(
            f"no complete copy of the databases of tenant {tenant.name} is staged: run restore_tenant.yml again"
        )
    stamp = f"{datetime.now(UTC):%Y%m%d_%H%M%S}"
    replaced_names = {
        name: f"{name}_replaced_{stamp}" for name in tenant.databases if name in comments
    }
    renames = replaced_names | {name + STAGED: name for name in tenant.databases}
    script = ["BEGIN;"]
    for old, new in renames.items():
        script += [
            # A database with sessions cannot be renamed. The tenant is stopped, but exporters and poolers are not.
            "SELECT pg_stat_clear_snapshot();",
            f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{old}';",  # noqa: S608
            f'ALTER DATABASE "{old}" RENAME TO "{new}";',
        ]
    script += [f'COMMENT ON DATABASE "{name}" IS NULL;' for name in tenant.databases]
    for _ in range(SWAP_TRIES):
        done = server.psql("\n".join([*script, "COMMIT;"]), OWN)
        if not done.code:
            return list(replaced_names.values())
        time.sleep(1)
    raise BackupError(f"swapping the databases of tenant {tenant.name}: {done.reason}")
