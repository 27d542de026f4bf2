"""Sample on a node whether it owns the VIP, has a writable PostgreSQL and has a writable Valkey master.

It uses psycopg2 if installed (as it is with
Patroni), and Patroni's REST API otherwise. It prints one JSON line per sample. Timestamps are seconds since the epoch, anchored to the
node's clock at startup, so a later clock change does not shift them.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import socket
import ssl
import sys
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from ipaddress import IPv6Address, ip_address
from pathlib import Path
from typing import Any

VIP_INTERVAL_S = 0.05
ROLE_INTERVAL_S = 0.15
TOGETHER_S = 0.25
"""Flush interval. It must be below `measure.STALE_S`, after which a silent node is unknown."""
CLOCK_S = time.time() - time.monotonic()
LIFETIME_S = 3600
"""The watcher exits after this time in case the controller is gone."""


# Returns whether the server is writable, whether commits need no standby, and which standbys would confirm them. A primary that lacks its
# synchronous standby blocks commits. Standbys report every 10 s; those silent for 15 s are excluded, because they are still listed briefly
# after a freeze.
POSTGRES = """\
select not pg_is_in_recovery() and not current_setting('transaction_read_only')::bool,
  current_setting('synchronous_standby_names') = '',
  array(select application_name::text from pg_stat_replication
    where sync_state in ('sync', 'quorum') and reply_time > now() - interval '15 s')"""


class Lines:
    """Sends changed samples immediately and batches the rest.

    Each write goes through SSH. Forty writes per second from every node would use a fifth of a two-core lab's CPU.
    """

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._last: dict[str, tuple[bool | None, list[str]]] = {}
        self._waiting = b""
        self._sent = 0.0

    def add(self, kind: str, value: bool | None, by: Sequence[str]) -> None:
        """Add one sample; output is a single short write, so that lines from several processes do not interleave."""
        now = time.monotonic()
        sample = {"at": CLOCK_S + now, "kind": kind, "value": value, "by": list(by)}
        with self._lock:
            changed = self._last.get(kind) != (value, list(by))
            self._last[kind] = value, list(by)
            self._waiting += (json.dumps(sample) + "\n").encode()
            if changed or now - self._sent >= TOGETHER_S:
                os.write(1, self._waiting)
                self._waiting, self._sent = b"", now


_lines = Lines()


def emit(kind: str, value: bool | None, by: Sequence[str] = ()) -> None:
    """Report one sample."""
    _lines.add(kind, value, by)


def has_ipv4(trie: str, address: str) -> bool:
    """Tell whether `/proc/net/fib_trie` lists `address` as a local one."""
    return re.search(rf"\|-- {re.escape(address)}\n\s+/32 host LOCAL", trie) is not None


def has_ipv6(table: str, address: str) -> bool:
    """Tell whether `/proc/net/if_inet6` lists `address`."""
    return f"{int(IPv6Address(address)):032x} " in table


def holds(vips: list[str]) -> bool:
    """Tell whether this node has any of the virtual addresses."""
    for vip in vips:
        if ip_address(vip).version == 4:
            if has_ipv4(Path("/proc/net/fib_trie").read_text(), vip):
                return True
        elif has_ipv6(Path("/proc/net/if_inet6").read_text(), vip):
            return True
    return False


def watch_vip(vips: list[str], active_file: str = "") -> None:
    """Sample VIP ownership at a fixed rate; never returns."""
    while True:
        started = time.monotonic()
        try:
            emit("vip", Path(active_file).exists() if active_file else holds(vips))
        except OSError:
            emit("vip", None)
        time.sleep(max(0.0, VIP_INTERVAL_S - (time.monotonic() - started)))


def postgres_by_socket(directory: str) -> None:
    """Sample over a persistent connection as user postgres; return only if psycopg2 is missing or authentication fails."""
    try:
        import psycopg2  # type: ignore[import-not-found,import-untyped,unused-ignore]
    except ImportError:
        return
    connection: Any = None
    last_good = time.monotonic()
    while True:
        try:
            if connection is None:
                connection = psycopg2.connect(
                    host=directory,
                    dbname="postgres",
                    user="postgres",
                    connect_timeout=2,
                    application_name="langflow-ha-drill",
                )
                connection.autocommit = True
            with connection.cursor() as cursor:
                cursor.execute(POSTGRES)
                writable, waits_for_nobody, standbys = cursor.fetchone()
                emit("pg", writable)
                emit("pg_ack", writable and (waits_for_nobody or bool(standbys)), standbys)
                if writable and waits_for_nobody:
                    emit("pg_alone", True)
            last_good = time.monotonic()
        except psycopg2.Error as error:
            if connection is None and "authentication" in str(error) and last_good:
                return
            with contextlib.suppress(Exception):
                connection.close()
            connection = None
            emit("pg", None)
            emit("pg_ack", None)
        time.sleep(ROLE_INTERVAL_S)


def postgres_by_rest(url: str) -> None:
    """Sample Patroni's `/primary`: 200 only on a running primary that holds the leader's lock."""
    context = ssl.create_default_context()
    # This only reads the local node's role, so the certificate is not verified.
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE
    while True:
        try:
            with urllib.request.urlopen(url, timeout=2, context=context) as answer:  # noqa: S310
                primary: bool | None = answer.status == 200
        except urllib.error.HTTPError as error:
            primary = False if error.code == 503 else None
        except OSError:
            primary = None
        # The REST API has no more detail, so assume that the holder of the leader lock acknowledges commits.
        emit("pg", primary)
        emit("pg_ack", primary)
        time.sleep(2 * ROLE_INTERVAL_S)


def valkey_password() -> str:
    """Return `requirepass` of the local Valkey or Redis; "" when there is none."""
    for pattern in ("valkey/*.conf", "redis/*.conf"):
        for file in sorted(Path("/etc").glob(pattern)):
            with contextlib.suppress(OSError):
                found = re.search(r'^requirepass\s+"?([^"\s]+)', file.read_text(), re.MULTILINE)
                if found:
                    return found.group(1)
    return ""


def takes_writes(replication: str, wanted: int) -> bool:
    """Tell whether `INFO replication` is that of a master with the `wanted` good replicas."""
    fields = dict(line.split(":", 1) for line in replication.splitlines() if ":" in line)
    good = int(fields.get("min_slaves_good_slaves", wanted))
    return fields.get("role") == "master" and good >= wanted


def watch_valkey(host: str, password: str) -> None:
    """Sample over a persistent connection whether this server is a writable master."""
    link: socket.socket | None = None
    min_replicas = 0
    while True:
        try:
            if link is None:
                link = socket.create_connection((host, 6379), timeout=1)
                if password:
                    link.sendall(b"AUTH " + password.encode() + b"\r\n")
                    link.recv(256)
                link.sendall(b"CONFIG GET min-replicas-to-write\r\n")
                found = re.findall(r"^\d+\r$", link.recv(256).decode(), re.MULTILINE)
                min_replicas = int(found[-1]) if found else 0
            link.sendall(b"INFO replication\r\n")
            answer = link.recv(4096)
            if not answer:
                raise OSError("closed")
            emit("valkey", takes_writes(answer.decode(), min_replicas))
        except (OSError, ValueError):
            if link is not None:
                link.close()
                emit("valkey", None)
            link = None
        time.sleep(ROLE_INTERVAL_S)


def drop_to(user: str) -> bool:
    """Become `user` in this process; False when there is no such user."""
    import pwd

    try:
        entry = pwd.getpwnam(user)
    except KeyError:
        return False
    os.setgroups([])
    os.setgid(entry.pw_gid)
    os.setuid(entry.pw_uid)
    return True


def main() -> None:
    """Start a sampler for each service on this node; exit when the connection closes or after `LIFETIME_S`."""
    options = json.loads(sys.argv[1])
    emit("hello", None)
    if options.get("postgresql") and os.fork() == 0:
        # A separate process, because only user postgres can use the local socket without a password.
        if drop_to("postgres"):
            threading.Timer(LIFETIME_S, os._exit, [0]).start()
            postgres_by_socket("/var/run/postgresql")
            postgres_by_rest(f"https://{options['address']}:8008/primary")
        os._exit(0)
    if options.get("valkey"):
        password = valkey_password()
        threading.Thread(
            target=watch_valkey, args=(options["address"], password), daemon=True
        ).start()
    threading.Timer(LIFETIME_S, os._exit, [0]).start()
    if not options["vips"]:
        # Only the database is sampled. Its process exits when the connection closes.
        os.wait()
        os._exit(0)
    watch_vip(options["vips"], options.get("active_file", ""))


if __name__ == "__main__":
    try:
        main()
    except BrokenPipeError:
        os._exit(0)
