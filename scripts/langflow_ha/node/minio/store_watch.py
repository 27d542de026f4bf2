"""Notice that a MinIO member is away, and then hand over to store_heal.py.

Usage: langflow-ha-node store-watch CA_FILE ADDRESS:PORT... (this member first). It nearly always runs, so it imports little.
"""

# Importing pathlib would add to its memory.
# ruff: noqa: PTH110, PTH123
import os
import socket
import ssl
import sys
import time

from langflow_ha.node.lib import launch

STATE = "/var/lib/langflow-ha-store"
HEALING = f"{STATE}/healing"
"""Exists from an absence until the heal has succeeded. `langflow-ha status` reads it."""
COMPLETE = f"{STATE}/complete"
"""Objects older than this file's mtime have all their parts. The state is in the mtime, which a power cut cannot tear."""
ERRORS = f"{STATE}/errors"
"""MinIO's count of failed requests to other members at the last check. A torn file only causes one more heal."""
PROGRESS = f"{STATE}/progress"
"""Its mtime is when a heal or scrub last advanced."""
ATTEMPT = f"{STATE}/attempt"
"""Its mtime is when the last attempt to heal began."""
TIMEOUT = 8
CHECK_SECONDS, CHECKS = 10, 60
"""The timer starts the script again after these checks. Setting up its sandbox costs more CPU than several checks."""


def get(context: ssl.SSLContext, member: str, path: str) -> bytes | None:
    """Return a member's response, or None unless its status is 200."""
    host, _, port = member.rpartition(":")
    host = host.strip("[]")
    try:
        with (
            socket.create_connection((host, int(port)), TIMEOUT) as plain,
            context.wrap_socket(plain, server_hostname=host) as link,
        ):
            link.sendall(f"GET {path} HTTP/1.0\r\nHost: {member}\r\n\r\n".encode())
            response = b"".join(iter(lambda: link.recv(65536), b""))
    except OSError:
        return None
    return response if response[9:12] == b"200" else None


def touch(path: str, when: float | None = None) -> None:
    """Create a file, and set its mtime to `when` or now."""
    with open(path, "ab"):
        os.utime(path, None if when is None else (when, when))


def has_new_errors(metrics: bytes | None) -> bool:
    """Tell whether requests to other members failed since the last call. This reveals an absence between two checks."""
    name = b"minio_system_network_internode_errors_total"
    count = b"".join(line for line in (metrics or b"").splitlines() if line.startswith(name))
    with open(ERRORS, "a+b") as file:
        file.seek(0)
        if file.read() == count:
            return False
        file.truncate(0)
        file.write(count)
    return bool(count)


def check(ca_file: str, members: list[str]) -> bool:
    """Tell whether every member reaches the others and has done so since the last check. If not, create HEALING."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(ca_file)
    paths = ["/minio/health/cluster?maintenance=true"]
    if os.path.exists(HEALING):
        # MinIO logs an error for each failed cluster check, so do not ask for one while a member is down.
        paths.insert(0, "/minio/health/live")
    present = all(get(context, member, path) for path in paths for member in members)
    if present and not has_new_errors(
        get(context, members[0], "/minio/metrics/v3/system/network/internode")
    ):
        return True
    touch(HEALING)
    return False


def main(ca_file: str, *members: str) -> None:
    """Check repeatedly, and become the heal as soon as one is due."""
    for number in range(CHECKS):
        time.sleep(CHECK_SECONDS if number else 0)
        if os.path.exists(HEALING) or not check(ca_file, list(members)):
            os.execv(sys.executable, launch.command("store-heal", "heal", ca_file, *members))  # noqa: S606
        touch(COMPLETE)


if __name__ == "__main__":
    main(*sys.argv[1:])
