#!/usr/bin/python
"""Ansible module: dump the PostgreSQL database of an old LangFlow. Runs with the Python of the old host."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import IO
from urllib.parse import unquote

from ansible.module_utils.basic import AnsibleModule

DOCUMENTATION = r"""
module: adopt_dump
short_description: Write a dump in pg_dump's custom format, from one of url, command and file
options:
  url:
    description: Database for this host's pg_dump.
    type: str
    default: ""
  command:
    description: Command that prints the dump.
    type: list
    elements: str
    default: []
  file:
    description: Existing dump.
    type: path
    default: ""
  dest:
    description: File to write. It gets the owner of its directory and mode 0600.
    type: path
    required: true
  directory:
    description: LangFlow's configuration directory, which identifies its processes.
    type: path
    required: true
  must_be_stopped:
    description: Whether to fail if the instance has a process, or the database at the URL has a client.
    type: bool
    default: false
author:
  - LangFlow HA kit
"""

RESERVE = 64 << 20
MAGIC = b"PGDMP"
URL = re.compile(
    r"postgres(?:ql)?(?:\+\w+)?://(?:(?P<user>[^:/?]*)(?::(?P<password>[^@]*))?@)?"
    r"(?P<database>[^@/?]*/[^@?]+)(?:\?(?P<query>.*))?"
)
# Other roles' sessions hide most columns, but not their role. Autovacuum has none.
CLIENTS = """
SELECT DISTINCT 'a session of ' || usename FROM pg_stat_activity
WHERE datname = current_database() AND pid <> pg_backend_pid() AND usename IS NOT NULL
"""


class DumpError(Exception):
    """The reason, with its fix."""


def login(url: str) -> tuple[list[str], dict[str, str]]:
    """Return the options and environment of a libpq client, with the password outside the options."""
    parts = URL.fullmatch(url)
    if not parts:
        raise DumpError(
            "use the form postgresql://USER:PASSWORD@HOST:PORT/DATABASE, with %40 for an @ in the password."
        )
    password, query = parts["password"], []
    for option in filter(None, (parts["query"] or "").split("&")):
        if option.startswith("password="):
            password = option.partition("=")[2]
        else:
            query.append(option)
    options = ["--no-password", f"--dbname=postgresql://{parts['database']}?{'&'.join(query)}"]
    if parts["user"]:
        options.append(f"--username={unquote(parts['user'])}")
    return options, {"PGCONNECT_TIMEOUT": "10"} | (
        {"PGPASSWORD": unquote(password)} if password else {}
    )


def processes(directory: Path) -> list[str]:
    """Return the `langflow run` processes with this LANGFLOW_CONFIG_DIR, including those in containers."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        try:
            if b"langflow\0run\0" not in (process / "cmdline").read_bytes():
                continue
            setting = re.search(
                rb"(?:^|\0)LANGFLOW_CONFIG_DIR=(/*)([^\0]+)", (process / "environ").read_bytes()
            )
            if setting and directory.samefile(
                process / ("root" if setting[1] else "cwd") / os.fsdecode(setting[2])
            ):
                found.append(f"process {process.name}")
        except OSError:
            # The process has exited, or its directory does not exist.
            continue
    return found


def require_stopped(directory: Path, url: str) -> None:
    """Raise DumpError if something may still write to the database."""
    found = processes(directory)
    if url:
        options, environment = login(url)
        with tempfile.TemporaryFile() as rows:
            run(["psql", "-XAt", "-c", CLIENTS, *options], environment, rows)
            rows.seek(0)
            found += rows.read().decode().splitlines()
    if found:
        raise DumpError(
            f"the old instance is still in use ({', '.join(found)}), so later changes would be lost. Stop every"
            " LangFlow that uses this database, or correct adopt_source_stop. If none of these writes, add in_use"
            " to adopt_accept."
        )


def run(argv: Sequence[str], environment: Mapping[str, str], into: IO[bytes]) -> None:
    """Write a command's output to a file, unless that fills the disk, which may be the old database's too."""
    if not shutil.which(argv[0]):
        raise DumpError(
            f"the old host has no program {argv[0]}: install it, or see docs/adopt.md for other sources."
        )
    with tempfile.TemporaryFile() as errors:
        with subprocess.Popen(
            argv,
            env={**os.environ, **environment},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=errors,
        ) as process:
            while process.stdout and (chunk := process.stdout.read(1 << 20)):
                disk = os.fstatvfs(into.fileno())
                if disk.f_bavail * disk.f_frsize < RESERVE:
                    process.kill()
                    raise DumpError(
                        "the dump would fill the disk: choose another adopt_source_work_directory."
                    )
                into.write(chunk)
        if process.returncode:
            errors.seek(0)
            reason = " ".join(errors.read(1000).decode(errors="replace").split())
            raise DumpError(f"{argv[0]} failed with exit code {process.returncode}: {reason}")


def dump(dest: Path, url: str = "", command: Sequence[str] = (), file: str = "") -> None:
    """Write the dump from the one source that is set."""
    environment: dict[str, str] = {}
    if url:
        options, environment = login(url)
        command = ["pg_dump", "--format=custom", "--lock-wait-timeout=60s", *options]
    elif file:
        if not Path(file).is_file():
            raise DumpError(f"{file} is not a file on the old host: copy the dump there.")
        command = ["cat", "--", file]
    owner = dest.parent.stat()
    with os.fdopen(os.open(dest, os.O_RDWR | os.O_CREAT | os.O_EXCL, 0o600), "w+b") as stream:
        os.fchown(stream.fileno(), owner.st_uid, owner.st_gid)
        run(command, environment, stream)
        stream.seek(0)
        if stream.read(len(MAGIC)) != MAGIC:
            raise DumpError(
                "this gives no dump in the custom format: use the output of `pg_dump --format=custom`."
            )


def main() -> None:
    """The old instance is only read, so check mode does the same."""
    module = AnsibleModule(
        argument_spec={
            "url": {"type": "str", "default": "", "no_log": True},
            "command": {"type": "list", "elements": "str", "default": []},
            "file": {"type": "path", "default": ""},
            "dest": {"type": "path", "required": True},
            "directory": {"type": "path", "required": True},
            "must_be_stopped": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    url, command, file = (module.params[name] for name in ("url", "command", "file"))
    dest = Path(module.params["dest"])
    try:
        if module.params["must_be_stopped"]:
            require_stopped(Path(module.params["directory"]), url)
        dump(dest, url, command, file)
    except (DumpError, OSError) as error:
        source = "url" if url else "dump_file" if file else "dump_command"
        module.fail_json(msg=f"adopt_source_{source}: {error}")
    module.exit_json(changed=True, size=dest.stat().st_size)


if __name__ == "__main__":
    main()
