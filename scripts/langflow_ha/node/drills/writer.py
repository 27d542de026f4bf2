"""Commit rows on a database node while its PostgreSQL is the primary.

It uses psycopg2 (installed with Patroni) and the local
socket. It prints one JSON line per acknowledged commit, with the row's id and the start and end times. Times are seconds since the epoch,
anchored to the node's clock at startup.
"""

from __future__ import annotations

import contextlib
import json
import os
import pwd
import sys
import threading
import time
import uuid
from typing import Any

CLOCK_S = time.time() - time.monotonic()
LIFETIME_S = 3600
"""The writer exits after this time in case the controller is gone."""


def primary(psycopg2: Any, create: str) -> Any:
    """Connect to the local server and create the table; return the connection, or None on a standby."""
    connection = psycopg2.connect(
        host="/var/run/postgresql", dbname="postgres", user="postgres", connect_timeout=2
    )
    connection.autocommit = True
    with connection.cursor() as cursor:
        cursor.execute("select pg_is_in_recovery()")
        if cursor.fetchone()[0]:
            connection.close()
            return None
        cursor.execute(create)
    return connection


def main() -> None:
    """Write at a fixed rate until the SSH connection closes or `LIFETIME_S` has passed."""
    import psycopg2  # type: ignore[import-not-found,import-untyped,unused-ignore]

    options = json.loads(sys.argv[1])
    entry = pwd.getpwnam("postgres")
    os.setgroups([])
    os.setgid(entry.pw_gid)
    os.setuid(entry.pw_uid)
    threading.Timer(LIFETIME_S, os._exit, [0]).start()
    connection: Any = None
    while True:
        started = time.monotonic()
        row = str(uuid.uuid4())
        try:
            connection = connection or primary(psycopg2, options["create"])
            if connection:
                with connection.cursor() as cursor:
                    cursor.execute(options["insert"], [row])
                commit = {"start": CLOCK_S + started, "end": CLOCK_S + time.monotonic(), "id": row}
                os.write(1, (json.dumps(commit) + "\n").encode())
        except psycopg2.Error:
            with contextlib.suppress(Exception):
                connection.close()
            connection = None
        time.sleep(max(0.0, options["interval_s"] - (time.monotonic() - started)))


if __name__ == "__main__":
    try:
        main()
    except BrokenPipeError:
        os._exit(0)
