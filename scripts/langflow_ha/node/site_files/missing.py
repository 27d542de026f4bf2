"""Find the files that LangFlow's database names and this site's storage lacks."""

from __future__ import annotations

import subprocess
from contextlib import suppress

from langflow_ha.node.lib.missing_files import ROWS, SETTINGS, without_file
from langflow_ha.node.site_files.config import Config, Database
from langflow_ha.node.site_files.endpoints import Endpoints
from langflow_ha.node.site_files.passes import FILTER
from langflow_ha.node.site_files.rclone import IncompleteError, Rclone

PSQL = ("/usr/sbin/runuser", "-u", "postgres", "--", "psql")
SHOWN = 10
REJOIN = "The rejoin of the other site saves those that it has."


def _rows(database: Database) -> list[bytes]:
    """Return the output of `ROWS`."""
    # Not as the superuser, who would run any code that a flow has left in the database.
    login = ("-U", database.login, "-d", database.name)
    command = [*PSQL, "-XAtq", *login, "-c", SETTINGS, "-c", ROWS]
    done = subprocess.run(command, capture_output=True, check=False, cwd="/")
    if done.returncode:
        raise IncompleteError(f"psql: {done.stderr.decode(errors='replace').strip()!r}")
    return done.stdout.splitlines()


def _stored(config: Config, tenant: str) -> list[str]:
    """Return the path of each stored file."""
    for own in [""] if config.directory else Endpoints(config).alive(config.own.endpoints):
        rclone = Rclone(config, own, "", lambda: "", tenant)
        with suppress(IncompleteError):
            return rclone("lsf", "-R", "--files-only", *FILTER, rclone.own).split("\n")
    raise IncompleteError("this site's storage cannot be listed")


def find(config: Config, database: Database) -> dict[str, list[str]]:
    """Return the names of one LangFlow's missing files by user. Raises `IncompleteError`."""
    own = config.instances()[database.tenant]
    return without_file(lambda: _rows(database), lambda: _stored(own, database.tenant))
