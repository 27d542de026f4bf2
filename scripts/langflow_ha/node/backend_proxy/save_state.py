"""Save the backend proxy's server states for the worker that replaces it.

Without them, a new worker treats every server as up until its first check, so the first connections
after a reload may reach a replica. A failure only reopens that short window, so the exit code is
always 0 and never blocks a reload.
"""

from __future__ import annotations

import re
import socket
import sys
from pathlib import Path

RUNTIME = Path("/run/backend-proxy")
CONFIG = Path("/etc/backend-proxy/haproxy.cfg")
TIMEOUT_SECONDS = 2.0


def read_states(path: Path) -> bytes:
    """Return HAProxy's answer to ``show servers state``."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as connection:
        connection.settimeout(TIMEOUT_SECONDS)
        connection.connect(str(path))
        connection.sendall(b"show servers state\n")
        answer = bytearray()
        while chunk := connection.recv(65536):
            answer += chunk
    return bytes(answer)


def with_valkey_port(states: bytes, config: bytes) -> bytes:
    """Put the configured port into Valkey's lines, and cut off their TLS flag. HAProxy prefers both to its configuration."""
    port = re.search(rb"(?ms)^listen valkey$.*?^ +server \S+ \S+:(\d+)", config)
    line = rb"(?m)^(\d+ valkey(?: \S+){16}) .*"
    return re.sub(line, rb"\1 %b -" % port[1], states) if port else states


def main() -> int:
    """Replace the state file atomically, so that a reader never sees a partial file."""
    try:
        states = with_valkey_port(read_states(RUNTIME / "admin.sock"), CONFIG.read_bytes())
        new = RUNTIME / "server-state.new"
        new.write_bytes(states)
        new.replace(RUNTIME / "server-state")
    except OSError as error:
        print(f"server states not saved: {error}", file=sys.stderr)
    return 0


if __name__ == "__main__":
    sys.exit(main())
