"""HAProxy's check of an external PostgreSQL: point the proxy at the writable server behind the name.

HAProxy's own resolver ignores /etc/hosts and cannot tell a standby from a primary. Exit code 0: the server is usable.
"""

import ctypes
import os
import socket
import sys
import threading
from contextlib import suppress

DIRECTORY = "/etc/backend-proxy"
ADMIN_SOCKET = "/run/backend-proxy/admin.sock"
SERVER = "postgresql/external"
RESOLVE_SECONDS = 1.3
"""Enough to pass one dead name server."""
PATIENCE_SECONDS = 2.4
"""HAProxy kills a check after 3 s, and counts it as failed."""
moving = threading.Lock()

# Starting psql for every check would cost more CPU time, and could not tell a refused login from a dead server.
libpq = ctypes.CDLL("libpq.so.5")
libpq.PQconnectdb.restype = libpq.PQexec.restype = ctypes.c_void_p
libpq.PQerrorMessage.restype = libpq.PQgetvalue.restype = ctypes.c_char_p


def resolve(host: str) -> list[str]:
    """Return the name's addresses, or none if DNS fails or hangs."""
    found: list[str] = []

    def ask() -> None:
        with suppress(OSError):
            found.extend(socket.gethostbyname_ex(host)[2])

    thread = threading.Thread(target=ask, daemon=True)
    thread.start()
    thread.join(RESOLVE_SECONDS)
    if not found:
        print(f"{host} has no IPv4 address", file=sys.stderr)
    return list(found)


def conninfo(address: str, port: str) -> bytes:
    """Return the settings for a connection that bypasses the proxy."""
    return f"service=langflow hostaddr={address} port={port} connect_timeout=2".encode()


def writable(address: str, port: str) -> bool | None:
    """Tell whether a server takes writes; None if it cannot be asked."""
    link = ctypes.c_void_p(libpq.PQconnectdb(conninfo(address, port)))
    try:
        if libpq.PQstatus(link):
            print(libpq.PQerrorMessage(link).decode(errors="replace"), end="", file=sys.stderr)
            return None
        result = ctypes.c_void_p(libpq.PQexec(link, b"SHOW transaction_read_only"))
        if libpq.PQgetvalue(result, 0, 0) == b"off":
            return True
        print(f"{address} takes no writes", file=sys.stderr)
        return False
    finally:
        libpq.PQfinish(link)


def offers_login(address: str, port: str) -> bool:
    """Tell whether a server is running. Without a password, the ping ends before the slow part of a login."""
    return not libpq.PQping(conninfo(address, port) + b" password=''")


def move(address: str, port: str) -> None:
    """Send new connections to another server, and end the sessions with the previous one."""
    command = f"set server {SERVER} addr {address} port {port}; shutdown sessions server {SERVER}\n"
    with moving, socket.socket(socket.AF_UNIX) as admin:
        admin.connect(ADMIN_SOCKET)
        admin.sendall(command.encode())
        admin.makefile().read()
    print(f"the primary is now {address}", file=sys.stderr)


def main() -> int:
    """Prefer the name's servers. The current one stays in use while DNS fails or lags."""
    os.environ.update(PGSERVICEFILE=f"{DIRECTORY}/database.conf", RES_OPTIONS="timeout:1")
    # libpq fails if it may not look for a client certificate in the home directory.
    os.environ["HOME"] = "/nonexistent"
    with open(f"{DIRECTORY}/database.address", encoding="utf-8") as file:  # noqa: PTH123 - a slow import
        host, port, *_ = file.read().split()
    current = os.environ["HAPROXY_SERVER_ADDR"], os.environ["HAPROXY_SERVER_PORT"]
    answers: dict[tuple[str, str], bool | None] = {}

    def keep_current() -> None:
        # A server whose new logins are refused or slow keeps its sessions.
        if answers.get(current) is None and offers_login(*current):
            with moving:
                os._exit(0)

    timer = threading.Timer(PATIENCE_SECONDS, keep_current)
    timer.daemon = True
    timer.start()
    named = sorted(((address, port) for address in resolve(host)), key=lambda s: s != current)
    for server in dict.fromkeys([*named, current]):
        answers[server] = writable(*server)
        if answers[server]:
            if server != current:
                move(*server)
            return 0
    keep_current()
    return 1


if __name__ == "__main__":
    # A normal exit would clean up OpenSSL while the timer's thread may use it.
    os._exit(main())
