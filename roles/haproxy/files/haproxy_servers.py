#!/usr/bin/python3 -IS
"""Servers of this HAProxy, through its admin socket: drain, undrain, save their state.

    langflow-ha-haproxy drain NAME SECONDS   # no new requests; those in flight have so long to end
    langflow-ha-haproxy undrain NAME
    langflow-ha-haproxy hold SECONDS         # requests to the API wait, for so long at most; 0 ends it
    langflow-ha-haproxy leave SECONDS        # answers close their connections; back when no request is in flight
    langflow-ha-haproxy save-state

``drain`` and ``undrain`` print JSON: ``{"changed": bool}``. Exit code 0 when the wanted state is
reached, 1 with the reason on stderr when not, 3 when no HAProxy runs here. Sessions that an
older process still serves after a reload are not seen. Standard library only, Python 3.11.
"""

from __future__ import annotations

import csv
import json
import socket
import sys
import time
from pathlib import Path

SOCKET = "/run/haproxy/admin.sock"
STATE_FILE = Path("/var/lib/haproxy/state/servers")
# What "drained" is in each backend. A cookie still leads clients to a server in state
# drain, so the backends with a cookie need maint, which leaves running requests alone too.
DRAINED = {
    "langflow": "drain",
    "langflow_sticky": "maint",
    "langflow_alive": "drain",
    "langflow_weighted": "maint",
    "langflow_runs": "maint",
    "langflow_runs_alive": "maint",
}
# Flags of srv_admin_state that an operator sets (management guide, "show servers state"):
# forced maintenance and forced drain.
FORCED = {"maint": 0x01, "drain": 0x08}


class RefusedError(Exception):
    """HAProxy did not do what was asked; the text says what."""


class StoppedError(Exception):
    """Nobody answers at the socket: no process, so no requests either."""


def ask(command: str) -> str:
    """Send one command, return the whole answer."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as link:
        link.settimeout(5)
        try:
            link.connect(SOCKET)
        except (FileNotFoundError, ConnectionRefusedError) as error:
            raise StoppedError(f"HAProxy does not run here ({SOCKET}: {error.strerror})") from error
        link.sendall(command.encode() + b"\n")
        answer = b""
        while part := link.recv(65536):
            answer += part
    return answer.decode()


def order(command: str) -> None:
    """Send a command that is answered only when it is refused."""
    if answer := ask(command).strip():
        raise RefusedError(f"{command}: {answer}")


def rows(statistics: str, name: str) -> dict[str, dict[str, str]]:
    """Rows of ``show stat`` about server ``name``, by backend."""
    lines = csv.DictReader(statistics.removeprefix("# ").splitlines())
    return {row["pxname"]: row for row in lines if row["svname"] == name}


def servers(name: str) -> dict[str, dict[str, str]]:
    """State of the server in every backend of the edge."""
    found = rows(ask("show stat"), name)
    missing = [backend for backend in DRAINED if backend not in found]
    if missing:
        raise RefusedError(
            f"no server {name!r} in backend {', '.join(missing)}: see haproxy_servers"
        )
    return {backend: found[backend] for backend in DRAINED}


def admin_states(name: str) -> dict[str, int]:
    """Administrative flags of the server by backend (column srv_admin_state)."""
    lines = ask("show servers state").splitlines()
    columns = next(line for line in lines if line.startswith("#"))[1:].split()
    table = (dict(zip(columns, line.split(" "), strict=False)) for line in lines)
    return {r["be_name"]: int(r["srv_admin_state"]) for r in table if r.get("srv_name") == name}


def save_state() -> None:
    """Write the state file that the next process starts from."""
    temporary = STATE_FILE.with_suffix(".new")
    temporary.write_text(ask("show servers state"), encoding="ascii")
    temporary.replace(STATE_FILE)


def change(name: str, wanted: dict[str, str]) -> None:
    """Set the server's administrative state in each backend, and keep it over a restart."""
    for backend, state in wanted.items():
        order(f"set server {backend}/{name} state {state}")
    save_state()


def sessions(name: str) -> int:
    """Requests that the server works on."""
    return sum(int(row["scur"]) for row in servers(name).values())


def drain(name: str, seconds: float) -> None:
    """Drain, wait at most ``seconds`` for the requests in flight, and end what is left then.

    The stream that an open browser tab holds has no end of its own, and the browser opens it
    again elsewhere.
    """
    servers(name)
    flags = admin_states(name)
    changed = not all(flags[backend] & FORCED[state] for backend, state in DRAINED.items())
    if changed:
        change(name, DRAINED)
    deadline = time.monotonic() + seconds
    while (left := sessions(name)) and time.monotonic() < deadline:
        time.sleep(0.2)
    if left:
        for backend in DRAINED:
            order(f"shutdown sessions server {backend}/{name}")
        print(f"{name}: {left} sessions still open after {seconds:g} s, ended", file=sys.stderr)
    print(json.dumps({"changed": changed}))


def undrain(name: str) -> None:
    """Give the server back to its health checks."""
    servers(name)
    forced = sum(FORCED.values())
    changed = any(flags & forced for flags in admin_states(name).values())
    if changed:
        change(name, dict.fromkeys(DRAINED, "ready"))
    print(json.dumps({"changed": changed}))


def hold(seconds: float) -> None:
    """Let requests to the API wait at the edge for at most ``seconds``; 0 lets them go."""
    order(f"hold requests {seconds:g}")


def in_flight(statistics: str) -> int:
    """Requests that any backend works on, from ``show stat``. One that a client waits for at the edge (hold) is in none."""
    lines = csv.DictReader(statistics.removeprefix("# ").splitlines())
    return sum(int(row["scur"]) for row in lines if row["svname"] == "BACKEND")


def leave(seconds: float) -> None:
    """Say goodbye to the clients, before the virtual IP goes: wait at most ``seconds`` for what is in flight.

    Each answer closes its connection from now on, for ``seconds`` and as long again while the address moves.
    """
    order(f"leave clients {2 * seconds:g}")
    deadline = time.monotonic() + seconds
    while (left := in_flight(ask("show stat"))) and time.monotonic() < deadline:
        time.sleep(0.01)
    if left:
        print(f"{left} requests still in flight after {seconds:g} s", file=sys.stderr)


def main(arguments: list[str]) -> int:
    """Run the verb named on the command line."""
    try:
        match arguments:
            case ["drain", name, seconds]:
                drain(name, float(seconds))
            case ["undrain", name]:
                undrain(name)
            case ["hold", seconds]:
                hold(float(seconds))
            case ["leave", seconds]:
                leave(float(seconds))
            case ["save-state"]:
                save_state()
            case _:
                print(__doc__, file=sys.stderr)
                return 1
    except (OSError, ValueError, RefusedError, StoppedError) as error:
        print(f"langflow-ha-haproxy {' '.join(arguments)}: {error}", file=sys.stderr)
        return 3 if isinstance(error, StoppedError) else 1
    return 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
