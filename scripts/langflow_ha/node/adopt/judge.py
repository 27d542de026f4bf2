"""Validate the copy of a single-node LangFlow against the cluster that will adopt it.

Runs in LangFlow's virtual environment with the service's settings (langflow-admin). It writes only to
the copy: it applies LangFlow's migrations to an older schema, and prepares the AUTO_LOGIN user for the cluster.

    langflow-ha-node adopt judge    --copy DIR --database NEW --aside OLD --mark COMMENT [--replace] [--accept WORD …]
    langflow-ha-node adopt settings --copy DIR --database NEW --secret-key FILE

The copy's database is DIR/langflow.db or, with --restored NAME, that database on the cluster's server.
`judge` prints a JSON object with refusals, warnings and a summary. `settings` prints a JSON object with two
environment files: source.env points LangFlow's commands at the copy, and target.env at the new database.
Exit codes: 0 success (also when `judge` reports refusals), 1 failure.
"""

import argparse
import json
import os
import shutil
import sqlite3
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit, urlunsplit

DEFAULT_SUPERUSER = "langflow"
"""LangFlow's default (lfx/services/settings/constants.py). At startup, LangFlow claims this account if it never signed in."""
KIT_ACCOUNT = "langflow-ha-kit"
KNOWLEDGE_BASES = "knowledge_bases"
"""The adopt_accept entry that permits losing knowledge bases stored only on the old instance's disk."""
RESERVE = 256 << 20
"""Bytes to keep free in a shared directory for uploads."""
COUNTED = ("flow", "file", "variable", "apikey", "message")
"""Tables whose rows the summary counts."""
Database = Path | str
"""The copy's database: an SQLite file or a PostgreSQL URL."""


@dataclass(frozen=True)
class User:
    """The columns of the `user` table that validation needs."""

    name: str
    superuser: bool = False
    signed_in: bool = True
    password_fits: bool = False
    """Whether the site's superuser password is valid for this account."""


@dataclass(frozen=True)
class Copy:
    """The copy of the old instance. `revision` is "" for a database without LangFlow's schema."""

    revision: str
    users: tuple[User, ...] = ()
    rows: Mapping[str, int] = field(default_factory=dict)
    knowledge_bases: int = 0
    knowledge_bases_listed: bool = True
    """Whether the schema has a knowledge base table. Before LangFlow 1.10, knowledge bases were only on disk."""
    files_bytes: int = 0
    """Size of the files that are not yet in the cluster's shared directory."""
    drift: str = ""
    """How the tables differ from LangFlow's models."""


@dataclass(frozen=True)
class Cluster:
    """The cluster's LangFlow. `databases` maps each database on the server to its comment."""

    users: tuple[str, ...]
    flows: int
    databases: Mapping[str, str]
    superuser: str
    known: frozenset[str]
    """Schema revisions known to the cluster's LangFlow version."""
    free_bytes: int | None = None
    """Free space in the shared directory. None with object storage, which does not report it."""


@dataclass(frozen=True)
class Wanted:
    """The operator's options: database names, and whether the cluster's users may be replaced."""

    database: str
    aside: str
    mark: str
    """Database comment that marks an unfinished adoption, so that the next run may drop the database."""
    replace: bool = False
    accepted: tuple[str, ...] = ()
    """Failed checks that the operator accepts."""


def schema_refusal(revision: str, known: frozenset[str]) -> str:
    """Return why the schema cannot be adopted, or "" if it can (an older schema is migrated). Pure."""
    if not revision:
        return "the old database has no LangFlow schema: check adopt_source_database, or the source of the dump."
    unknown = [part for part in revision.split(",") if part not in known]
    if unknown:
        return (
            f"the old database has the schema {', '.join(unknown)}, which this cluster's LangFlow does not know: the old"
            " instance is newer. Upgrade the cluster first (langflow_version); a schema cannot be downgraded."
        )
    return ""


def judge(copy: Copy, cluster: Cluster, wanted: Wanted) -> tuple[list[str], list[str]]:
    """Return (refusals, warnings) as full sentences that include the fix. Pure."""
    refusals = _cluster_refusals(cluster, wanted)
    warnings = []
    if refusal := schema_refusal(copy.revision, cluster.known):
        return [*refusals, refusal], []
    needed = copy.files_bytes + RESERVE
    if cluster.free_bytes is not None and cluster.free_bytes < needed:
        refusals.append(
            f"the cluster's shared directory has {cluster.free_bytes >> 20} MiB free, and {needed >> 20} MiB are needed for"
            " the old instance's files: free disk space on the NFS server."
        )
    if not copy.users:
        refusals.append(
            "the old database has no users: check adopt_source_database, or the source of the dump, and that the old"
            " instance has run at least once."
        )
    if copy.drift:
        refusals.append(
            "LangFlow would not start, because the old database's tables differ from its models. Undo the manual"
            f" change, such as an added index or column. {copy.drift}"
        )
    if copy.knowledge_bases:
        refusals.append(
            f"the old instance has {copy.knowledge_bases} knowledge bases, and their vectors cannot be adopted yet:"
            " delete them in the old instance and recreate them in the cluster."
        )
    if not copy.knowledge_bases_listed and KNOWLEDGE_BASES not in wanted.accepted:
        refusals.append(
            "the old instance's version keeps knowledge bases only on disk, in LANGFLOW_KNOWLEDGE_BASES_DIR"
            " (~/.langflow/knowledge_bases), and they cannot be adopted. Check that directory. If it has none, or you will recreate them"
            f""" in the cluster, override the check: -e '{{"adopt_accept": ["{KNOWLEDGE_BASES}"]}}'."""
        )
    same_name_user = next(
        (u for u in copy.users if u.name.lower() == cluster.superuser.lower()), None
    )
    default = next((u for u in copy.users if u.name == DEFAULT_SUPERUSER and u.superuser), None)
    claimed = cluster.superuser == DEFAULT_SUPERUSER
    if same_name_user and not same_name_user.superuser:
        refusals.append(
            f"the old instance has a user {same_name_user.name} who is not a superuser, and LangFlow does not start when"
            " langflow_superuser is such a user: choose another name for langflow_superuser."
        )
    elif same_name_user and not same_name_user.password_fits and not (default and claimed):
        refusals.append(
            f"the old instance has a superuser {same_name_user.name} whose password is not this site's"
            " secret_langflow_superuser_password. Import that password (`langflow-ha secrets set superuser --from-file FILE`),"
            " or choose another name for langflow_superuser."
        )
    if default and default.signed_in and not claimed:
        warnings.append(
            f"the old instance's user {DEFAULT_SUPERUSER} keeps its password. If people worked without a login"
            f" (AUTO_LOGIN), nobody knows it. Afterwards, set one with `langflow-ha users reset-password {DEFAULT_SUPERUSER}`. Or set"
            " langflow_superuser: langflow, which gives that user this site's password."
        )
    elif default and not claimed:
        warnings.append(
            f"the old instance's user {DEFAULT_SUPERUSER} (the AUTO_LOGIN user) never signed in, so the cluster will"
            " deactivate it and its API keys. Its flows are kept. To keep using it, set langflow_superuser: langflow."
        )
    return refusals, warnings


def _cluster_refusals(cluster: Cluster, wanted: Wanted) -> list[str]:
    refusals = []
    if wanted.aside in cluster.databases:
        refusals.append(
            f"the database {wanted.aside} already exists from an earlier adoption and will not be overwritten. If that adoption was"
            " interrupted, the databases are already swapped, and site.yml finishes it. Otherwise, rename or drop it on the primary,"
            " or choose another name with adopt_aside_database."
        )
    own = (cluster.superuser.lower(), KIT_ACCOUNT)
    others = [name for name in cluster.users if name.lower() not in own]
    if others and not wanted.replace:
        shown = ", ".join(sorted(others)[:5]) + (" …" if len(others) > 5 else "")
        refusals.append(
            f"the cluster is in use: it has {len(others)} users besides {cluster.superuser} ({shown}) and"
            f" {cluster.flows} flows. Two instances cannot be merged. To replace the cluster's data (which is kept in the"
            f" database {wanted.aside}), run again with adopt_replace=true."
        )
    if cluster.databases.get(wanted.database, wanted.mark) != wanted.mark:
        refusals.append(
            f"the database {wanted.database} exists and does not come from an unfinished adoption: rename or drop it on the primary,"
            " or choose another name with adopt_database."
        )
    return refusals


def summary(copy: Copy, cluster: Cluster) -> str:
    """Return a one-line summary of the old instance and the cluster. Pure."""
    rows = ", ".join(f"{count} {table}s" for table, count in copy.rows.items())
    return (
        f"old instance: {len(copy.users)} users, {rows}; cluster: {len(cluster.users)} users,"
        f" {cluster.flows} flows"
    )


def _connect(database: Database) -> Any:
    if isinstance(database, Path):
        return sqlite3.connect(database)
    import psycopg2

    return psycopg2.connect(database)


def _execute(connection: Any, statement: str) -> Any:
    cursor = connection.cursor()
    cursor.execute(statement)
    return cursor


def _url(database: Database) -> str:
    return f"sqlite:///{database}" if isinstance(database, Path) else database


def copied_database(environment: Mapping[str, str], copy: Path, restored: str) -> Database:
    """Return the copy's database. Pure."""
    if restored:
        return with_database(environment["LANGFLOW_DATABASE_URL"], restored)
    return copy / "langflow.db"


def read_revision(database: Database) -> str:
    """Return the revisions of a copy, joined by commas; "" without LangFlow's schema."""
    connection = _connect(database)
    try:
        if not _tables(connection) >= {"alembic_version"}:
            return ""
        rows = _execute(connection, "SELECT version_num FROM alembic_version ORDER BY 1")
        return ",".join(str(row[0]) for row in rows)
    finally:
        connection.close()


def lists_knowledge_bases(database: Database) -> bool:
    """Tell whether a copy has LangFlow's table of knowledge bases."""
    with closing(_connect(database)) as connection:
        return "knowledge_base" in _tables(connection)


def password_check(password: str) -> Callable[[str], bool]:
    """Return a function that tells whether a stored hash belongs to the password."""
    import bcrypt  # type: ignore[import-not-found,unused-ignore]

    def fits(hashed: str) -> bool:
        try:
            # The first 72 bytes, as LangFlow does (lfx/services/settings/password_hashing.py).
            return bool(bcrypt.checkpw(password.encode()[:72], hashed.encode()))
        except ValueError:
            return False

    return fits


def read_copy(database: Database, superuser: str, fits: Callable[[str], bool]) -> Copy:
    """Read a copy with the current schema, checking only the superuser's password hash."""
    connection = _connect(database)
    try:
        users = tuple(
            User(
                name,
                bool(is_superuser),
                last is not None,
                name.lower() == superuser.lower() and fits(hashed or ""),
            )
            for name, hashed, is_superuser, last in _execute(
                connection, 'SELECT username, password, is_superuser, last_login_at FROM "user"'
            )
        )
        tables = _tables(connection)
        rows = {name: _count(connection, name) for name in COUNTED if name in tables}
        bases = _count(connection, "knowledge_base") if "knowledge_base" in tables else 0
    finally:
        connection.close()
    return Copy(read_revision(database), users, rows, bases)


def _tables(connection: Any) -> set[str]:
    rows = _execute(
        connection,
        "SELECT name FROM sqlite_master WHERE type = 'table'"
        if isinstance(connection, sqlite3.Connection)
        else "SELECT tablename FROM pg_tables WHERE schemaname = 'public'",
    )
    return {str(row[0]) for row in rows}


def _count(connection: Any, table: str) -> int:
    # Table names are constants in this file, never user input.
    (count,) = _execute(connection, f'SELECT count(*) FROM "{table}"').fetchone()  # noqa: S608
    return int(count)


def bytes_to_come(files: Path, share: Path) -> int:
    """Return the size of the files that the shared directory does not have."""
    return sum(
        path.stat().st_size
        for path in files.rglob("*")
        if path.is_file() and not (share / path.relative_to(files)).exists()
    )


def read_cluster(environment: Mapping[str, str], known: frozenset[str]) -> Cluster:
    """Read the cluster's database. Raises psycopg2.Error if it is unreachable."""
    import psycopg2  # type: ignore[import-untyped,unused-ignore]

    connection = psycopg2.connect(environment["LANGFLOW_DATABASE_URL"])
    try:
        with connection, connection.cursor() as cursor:
            cursor.execute('SELECT username FROM "user"')
            users = tuple(str(row[0]) for row in cursor.fetchall())
            cursor.execute("SELECT count(*) FROM flow WHERE user_id IS NOT NULL")
            (flows,) = cursor.fetchone()
            cursor.execute(
                "SELECT datname, coalesce(shobj_description(oid, 'pg_database'), '') FROM pg_database"
            )
            databases = {str(name): str(comment) for name, comment in cursor.fetchall()}
    finally:
        connection.close()
    share = shared_directory(environment)
    return Cluster(
        users=users,
        flows=int(flows),
        databases=databases,
        superuser=environment["LANGFLOW_SUPERUSER"],
        known=known,
        free_bytes=shutil.disk_usage(share).free if share else None,
    )


def shared_directory(environment: Mapping[str, str]) -> Path | None:
    """Return the cluster's shared directory, or None with object storage."""
    local = environment["LANGFLOW_STORAGE_TYPE"] == "local"
    return Path(environment["LANGFLOW_CONFIG_DIR"]) if local else None


def known_revisions() -> tuple[frozenset[str], str]:
    """Return the revisions that this LangFlow knows, and its own head."""
    from langflow.cli.integrity import script_directory  # type: ignore[import-not-found]

    scripts = script_directory()
    known = frozenset(script.revision for script in scripts.walk_revisions())
    return known, str(scripts.get_current_head())


def migrate(database: Database) -> None:
    """Upgrade the copy's schema with LangFlow's migrations."""
    from langflow.services.database.sqlite_to_postgres import (  # type: ignore[import-not-found]
        upgrade_to_head,
    )

    upgrade_to_head(_url(database))


def schema_drift(url: str) -> str:
    """Compare a PostgreSQL database with the models, as LangFlow does at every start. Return the differences."""
    from alembic import command, config, util
    from langflow.cli.integrity import script_directory

    options = config.Config(stdout=sys.stderr)
    options.set_main_option("script_location", script_directory().dir)
    options.set_main_option(
        "sqlalchemy.url", url.replace("://", "+psycopg://", 1).replace("%", "%%")
    )
    try:
        command.check(options)
    except util.AutogenerateDiffsDetected as error:
        return str(error)[:1000]
    return ""


def let_start_claim(database: Database) -> None:
    """Make the cluster's first start set the site's password on the default superuser.

    LangFlow does this only for an account that never signed in (`teardown_superuser`). Under AUTO_LOGIN,
    every visit counts as a sign-in, although nobody knows the account's password.
    """
    with closing(_connect(database)) as connection, connection:
        _execute(
            connection,
            f"""UPDATE "user" SET last_login_at = NULL WHERE username = '{DEFAULT_SUPERUSER}'""",  # noqa: S608
        )


def with_database(url: str, name: str) -> str:
    """Return the connection URL with the database name replaced."""
    return urlunsplit(urlsplit(url)._replace(path=f"/{name}"))


def settings(
    environment: Mapping[str, str], copy: Path, secret_key: Path, database: str, restored: str = ""
) -> dict[str, dict[str, str]]:
    """Return the variables of both environment files, by file name. Pure."""
    target = with_database(environment["LANGFLOW_DATABASE_URL"], database)
    source = _url(copied_database(environment, copy, restored))
    return {
        "source.env": {
            "LANGFLOW_DATABASE_URL": source,
            "LANGFLOW_STORAGE_TYPE": "local",
            "LANGFLOW_CONFIG_DIR": f"{copy}/files",
            "LANGFLOW_MIGRATION_SOURCE_URL": source,
            "LANGFLOW_MIGRATION_TARGET_URL": target,
            "LANGFLOW_TARGET_SECRET_KEY_FILE": str(secret_key),
        },
        "target.env": {"LANGFLOW_DATABASE_URL": target},
    }


def environment_file(values: Mapping[str, str]) -> str:
    """Return the text of an environment file as systemd.exec(5) reads it. Pure."""
    return "".join(f'{key}="{_escaped(value)}"\n' for key, value in values.items())


def _escaped(value: str) -> str:
    return "".join(f"\\{character}" if character in '\\"`$' else character for character in value)


def run_judge(copy: Path, wanted: Wanted, restored: str = "") -> dict[str, Any]:
    """Gather the facts, migrate the copy if needed, and validate it."""
    environment = os.environ
    database = copied_database(environment, copy, restored)
    known, head = known_revisions()
    cluster = read_cluster(environment, known)
    found = revision = read_revision(database)
    seen = Copy(revision)
    if not schema_refusal(revision, known):
        # Check before the migration, which creates an empty table.
        listed = lists_knowledge_bases(database)
        if revision != head:
            migrate(database)
        if cluster.superuser == DEFAULT_SUPERUSER:
            let_start_claim(database)
        fits = password_check(environment["LANGFLOW_SUPERUSER_PASSWORD"])
        share = shared_directory(environment)
        seen = replace(
            read_copy(database, cluster.superuser, fits),
            knowledge_bases_listed=listed,
            files_bytes=bytes_to_come(copy / "files", share) if share else 0,
            # The conversion from SQLite creates new tables.
            drift=schema_drift(_url(database)) if restored else "",
        )
    refusals, warnings = judge(seen, cluster, wanted)
    return {
        "refusals": refusals,
        "warnings": warnings,
        "summary": summary(seen, cluster),
        "migrated_from": found if seen.revision != found else "",
    }


def main(arguments: Sequence[str] | None = None) -> int:
    """Parse the arguments and run the command."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("command", choices=["judge", "settings"])
    parser.add_argument("--copy", type=Path, required=True)
    parser.add_argument("--database", required=True)
    parser.add_argument("--secret-key", type=Path, help="file with the site's key")
    parser.add_argument("--restored", default="")
    parser.add_argument("--aside", default="")
    parser.add_argument("--mark", default="")
    parser.add_argument("--replace", action="store_true")
    parser.add_argument("--accept", nargs="*", default=[])
    options = parser.parse_args(arguments)
    if options.command == "settings":
        # LangFlow uses this as its configuration directory. Unpacking does not create it if the instance has no files.
        (options.copy / "files").mkdir(exist_ok=True)
        files = settings(
            os.environ, options.copy, options.secret_key, options.database, options.restored
        )
        print(json.dumps({name: environment_file(values) for name, values in files.items()}))
        return 0
    wanted = Wanted(
        options.database, options.aside, options.mark, options.replace, tuple(options.accept)
    )
    print(json.dumps(run_judge(options.copy, wanted, options.restored)))
    return 0


if __name__ == "__main__":
    sys.exit(main())
