#!/usr/bin/python
"""Ansible module: restore an old LangFlow's dump beside the live database. Runs as postgres on a database node."""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

DOCUMENTATION = r"""
module: adopt_restore
short_description: Restore a dump into a temporary database, or drop that database
options:
  state:
    description:
      - C(absent) does nothing on a replica. It returns C(primary), and C(free_bytes) for the dump.
      - C(restored) returns C(database), and C(other_schemas), whose tables were left out.
    type: str
    choices: [absent, restored]
    required: true
  name:
    description: The temporary database.
    type: str
    required: true
  mark:
    description: Comment of a temporary database. A database without it is never dropped.
    type: str
    required: true
  dump:
    description: Dump in pg_dump's custom format.
    type: path
    required: true
  login:
    description: LangFlow's login, which acts as the role langflow.
    type: str
    default: langflow
author:
  - LangFlow HA kit
"""

OWNER = "langflow"
RESERVE = 256 << 20
UNREADABLE = (
    "the dump is damaged, or comes from a newer pg_dump than the cluster's. Dump again, without a terminal"
    " (no -t for `docker exec`)."
)


class RestoreError(Exception):
    """The reason, with its fix."""


def run(*argv: str, stdin: str = "", advice: str = "") -> str:
    """Return the output of a PostgreSQL client."""
    done = subprocess.run(
        argv, input=stdin, capture_output=True, encoding="utf-8", errors="replace", check=False
    )
    if done.returncode:
        # Later lines may quote users' rows.
        reason = done.stderr.partition("\n")[0]
        statement = re.findall(r"^Command was: (.{,100})", done.stderr, re.M)
        raise RestoreError(
            " ".join([advice, reason, *(f"in: {text}" for text in statement)]).strip()
        )
    return done.stdout.strip()


def sql(script: str, **values: str) -> str:
    """Run statements as the superuser, outside the restored database."""
    variables = [f"--set={name}={value}" for name, value in values.items()]
    return run("psql", "-XAtqw", "--set=ON_ERROR_STOP=1", *variables, "postgres", stdin=script)


def is_primary() -> bool:
    """A member that is down is not the primary."""
    try:
        return sql("SELECT pg_is_in_recovery()") == "f"
    except RestoreError:
        return False


def drop(name: str, mark: str) -> None:
    """Drop the database if it has the mark."""
    sql(
        "SELECT format('DROP DATABASE %I WITH (FORCE)', datname) FROM pg_database"
        " WHERE datname = :'name' AND shobj_description(oid, 'pg_database') = :'mark' \\gexec",
        name=name,
        mark=mark,
    )


def unpacked_bytes(dump: str) -> int:
    """Read all data that will be restored, and return its size."""
    size = 0
    argv = ["pg_restore", "--schema=public", "--file=-", dump]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as process:
        while process.stdout and (chunk := process.stdout.read(1 << 20)):
            size += len(chunk)
    if process.returncode:
        raise RestoreError(UNREADABLE)
    return size


def refusal(contents: str, version: int, size: int, free: int) -> str:
    """Return why a dump with this table of contents cannot be restored, or "". Pure."""
    source = re.search(r"Dumped from database version: (\d+)", contents)
    if source and int(source[1]) > version:
        return (
            f"the old database runs on PostgreSQL {source[1]}, and the cluster on {version}. PostgreSQL does not"
            f" support restoring into an older version: move the old database to {version} first."
        )
    if any(f" {part} public alembic_version " not in contents for part in ("TABLE", "TABLE DATA")):
        return (
            "the dump has no LangFlow tables with their data in the schema public: dump the whole database that the"
            " old instance's LANGFLOW_DATABASE_URL names."
        )
    # The tables and their write-ahead log.
    needed = 2 * size + RESERVE
    if free < needed:
        return (
            f"the old database needs {needed >> 20} MiB on the primary, but only {free >> 20} MiB are free: enlarge"
            " the disk of every database node, or delete old messages and traces in the old instance."
        )
    return ""


def restore(dump: str, name: str, mark: str, login: str) -> list[str]:
    """Recreate the database from the dump's schema public, and return the other schemas that have tables."""
    contents = run("pg_restore", "--list", dump, advice=UNREADABLE)
    version, directory = sql("SHOW server_version_num; SHOW data_directory").splitlines()
    if reason := refusal(
        contents, int(version) // 10000, unpacked_bytes(dump), shutil.disk_usage(directory).free
    ):
        raise RestoreError(reason)
    drop(name, mark)
    if sql("SELECT 1 FROM pg_database WHERE datname = :'name'", name=name):
        raise RestoreError(
            f"the database {name} exists and does not come from an unfinished adoption: rename or drop it."
        )
    sql(
        """CREATE DATABASE :"name" OWNER :"owner" ENCODING UTF8 TEMPLATE template0;
        COMMENT ON DATABASE :"name" IS :'mark'""",
        name=name,
        owner=OWNER,
        mark=mark,
    )
    # A dump can run any SQL, including RESET ROLE, so the superuser must not be the one who logs in.
    session = ["--no-password", f"--username={login}", f"--dbname={name}"]
    # Selecting a schema also leaves out extensions, event triggers and subscriptions, which need the superuser.
    omitted = ("owner", "privileges", "tablespaces", "publications", "security-labels")
    options = [
        "--schema=public",
        "--single-transaction",
        f"--role={OWNER}",
        *(f"--no-{part}" for part in omitted),
    ]
    advice = (
        "the dump cannot be restored. If a table is not LangFlow's and needs an extension, leave it out with"
        " pg_dump's --exclude-table in adopt_source_dump_command."
    )
    run("pg_restore", *session, *options, dump, advice=advice)
    run("psql", "-X", *session, "--command=ANALYZE")
    return sorted(set(re.findall(r"^\d+; \d+ \d+ TABLE DATA (\S+)", contents, re.M)) - {"public"})


def main() -> None:
    """Drop or restore the database."""
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["absent", "restored"], "required": True},
            "name": {"type": "str", "required": True},
            "mark": {"type": "str", "required": True},
            "dump": {"type": "path", "required": True},
            "login": {"type": "str", "default": OWNER},
        }
    )
    dump, name, mark = (module.params[key] for key in ("dump", "name", "mark"))
    try:
        if module.params["state"] == "restored":
            other_schemas = restore(dump, name, mark, module.params["login"])
            module.exit_json(changed=True, database=name, other_schemas=other_schemas)
        if primary := is_primary():
            drop(name, mark)
        module.exit_json(primary=primary, free_bytes=shutil.disk_usage(Path(dump).parent).free)
    except (RestoreError, OSError) as error:
        module.fail_json(msg=f"PostgreSQL: {error}")


if __name__ == "__main__":
    main()
