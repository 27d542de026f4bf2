"""Drain and undrain this HAProxy's servers, and save their state, through the admin socket.

    langflow-ha-haproxy drain NAME SECONDS   # send no new requests; give those in flight SECONDS to finish
    langflow-ha-haproxy undrain NAME
    langflow-ha-haproxy spare NAME SECONDS   # wait at most SECONDS until its pool and tenants can do without it
    langflow-ha-haproxy load                 # print the requests in flight plus those of the last second
    langflow-ha-haproxy hold SECONDS         # queue API requests for at most SECONDS; 0 releases them
    langflow-ha-haproxy leave SECONDS        # close connections after each response; wait for requests in flight
    langflow-ha-haproxy save-state

NAME is a node with all its tenants, or NODE/TENANT for one tenant on that node.
``drain`` and ``undrain`` print JSON: ``{"changed": bool}``. The exit code is 0 on success, 1 on
failure (with the reason on stderr), and 3 if HAProxy is not running. Sessions that an old process
still serves after a reload are not counted. Standard library only, Python 3.11.
"""

from __future__ import annotations

import csv
import json
import os
import re
import socket
import sys
import time
from collections.abc import Callable, Collection
from pathlib import Path

SOCKET = "/run/haproxy/admin.sock"
CONFIG_FILE = Path("/etc/haproxy/haproxy.cfg")
STATE_FILE = Path("/var/lib/haproxy/state/servers")
# The state that drains a server in each backend. In state drain, a cookie still routes clients to the
# server, so backends with a cookie need maint, which also lets running requests finish.
DRAINED = {
    "langflow": "drain",
    "langflow_sticky": "maint",
    "langflow_alive": "drain",
    "langflow_weighted": "maint",
    "langflow_runs": "maint",
    "langflow_runs_alive": "maint",
    "langflow_runs_submit": "maint",
    "langflow_runs_submit_alive": "maint",
}
# A pool has a copy of each backend with the suffix _NAME, and a tenant with the suffix .NAME.
POOLS = ("editor", "runner", "worker")
# Flags of srv_admin_state that an operator sets (management guide, "show servers state"):
# forced maintenance and forced drain.
FORCED = {"maint": 0x01, "drain": 0x08}
# How long ``hold`` waits for requests in flight. The queued requests wait that much longer.
FINISH_SECONDS = 1.5
# A request of this age, such as a model's answer, is unlikely to finish in that time.
LONG_SECONDS = 5


class RefusedError(Exception):
    """HAProxy rejected a command; the message gives the details."""


class StoppedError(Exception):
    """Nothing listens on the socket, so HAProxy is stopped and has no requests."""


def ask(command: str) -> str:
    """Send one command and return the full response."""
    with socket.socket(socket.AF_UNIX, socket.SOCK_STREAM) as link:
        link.settimeout(5)
        try:
            link.connect(SOCKET)
        except (FileNotFoundError, ConnectionRefusedError) as error:
            raise StoppedError(
                f"HAProxy is not running on this node ({SOCKET}: {error.strerror})"
            ) from error
        link.sendall(command.encode() + b"\n")
        answer = b""
        while part := link.recv(65536):
            answer += part
    return answer.decode()


def order(command: str) -> None:
    """Send a command that produces output only on failure."""
    if answer := ask(command).strip():
        raise RefusedError(f"{command}: {answer}")


def rows(statistics: str, name: str) -> dict[str, dict[str, str]]:
    """Return the ``show stat`` rows of server ``name``, by backend."""
    lines = csv.DictReader(statistics.removeprefix("# ").splitlines())
    return {row["pxname"]: row for row in lines if row["svname"] == name}


def node_of(name: str) -> str:
    """Return the server's name in HAProxy."""
    return name.partition("/")[0]


def concerns(name: str, backend: str) -> bool:
    """Return whether NODE or NODE/TENANT includes a backend."""
    return name.partition("/")[2] in ("", backend.partition(".")[2])


def servers(name: str) -> dict[str, dict[str, str]]:
    """Return the server's state in every LangFlow backend."""
    found = rows(ask("show stat"), node_of(name))
    # During an upgrade, the running configuration may lack some of the other backends.
    if "langflow" not in found:
        raise RefusedError(f"no server {name!r} in backend langflow: see haproxy_servers")
    return {backend: found[backend] for backend in drained_states(found) if concerns(name, backend)}


def drained_states(backends: Collection[str]) -> dict[str, str]:
    """Return the state that drains a server, for LangFlow's among the server's ``backends``."""
    copies = {f"{backend}_{pool}": state for pool in POOLS for backend, state in DRAINED.items()}
    states = DRAINED | copies
    return {b: states[kind] for b in backends if (kind := b.partition(".")[0]) in states}


def admin_states(name: str) -> dict[str, int]:
    """Return the server's administrative flags by backend (column srv_admin_state)."""
    lines = ask("show servers state").splitlines()
    columns = next(line for line in lines if line.startswith("#"))[1:].split()
    table = (dict(zip(columns, line.split(" "), strict=False)) for line in lines)
    return {
        row["be_name"]: int(row["srv_admin_state"])
        for row in table
        if row.get("srv_name") == node_of(name) and concerns(name, row["be_name"])
    }


def with_ports(states: str, config: str) -> str:
    """Put the configured port into LangFlow's lines, and cut off their TLS flag. HAProxy prefers both to its configuration."""
    for backend, port in re.findall(
        r"(?m)^backend (langflow\S*)\n(?: .*\n)*? +server \S+ \S+:(\d+)", config
    ):
        line = rf"(?m)^(\d+ {re.escape(backend)}(?: \S+){{16}}) .*"
        states = re.sub(line, rf"\1 {port} -", states)
    return states


def save_state() -> None:
    """Write the state file that the next process starts from."""
    temporary = STATE_FILE.with_suffix(".new")
    with temporary.open("w", encoding="ascii") as file:
        file.write(with_ports(ask("show servers state"), CONFIG_FILE.read_text("utf-8")))
        file.flush()
        # HAProxy ignores a file that a power loss has damaged, and would forget the drains.
        os.fsync(file.fileno())
    temporary.replace(STATE_FILE)


def change(name: str, wanted: dict[str, str]) -> None:
    """Set the server's administrative state in each backend, and persist it across restarts."""
    for backend, state in wanted.items():
        order(f"set server {backend}/{node_of(name)} state {state}")
    save_state()


def sessions(name: str) -> int:
    """Return the number of requests in flight on the server."""
    return sum(int(row["scur"]) for row in servers(name).values())


def drain(name: str, seconds: float) -> None:
    """Drain the server, wait at most ``seconds`` for requests in flight, then close the remaining sessions.

    The stream of an open browser tab never ends by itself. The browser reopens it on another server.
    """
    wanted = drained_states(servers(name))
    flags = admin_states(name)
    changed = not all(flags[backend] & FORCED[state] for backend, state in wanted.items())
    if changed:
        change(name, wanted)
    deadline = time.monotonic() + seconds
    while (left := sessions(name)) and time.monotonic() < deadline:
        time.sleep(0.2)
    if left:
        for backend in wanted:
            order(f"shutdown sessions server {backend}/{node_of(name)}")
        print(f"{name}: closed {left} sessions still open after {seconds:g} s", file=sys.stderr)
    print(json.dumps({"changed": changed}))


def undrain(name: str) -> None:
    """Return the server to the control of its health checks. A tenant stays drained while its node is."""
    backends = servers(name)
    forced = sum(FORCED.values())
    with_node = name != node_of(name) and admin_states(node_of(name))["langflow"] & forced
    changed = not with_node and any(flags & forced for flags in admin_states(name).values())
    if changed:
        change(name, dict.fromkeys(backends, "ready"))
    print(json.dumps({"changed": changed}))


def last_of(statistics: str, name: str) -> str:
    """Return the pool or tenant that only this server serves, from ``show stat``, or "". One with a single server does not count."""
    lines = list(csv.DictReader(statistics.removeprefix("# ").splitlines()))
    owners = {f"langflow_{pool}": f"pool {pool}" for pool in POOLS}
    for backend in (row["pxname"] for row in lines if row["pxname"].startswith("langflow.")):
        owners[backend] = f"tenant {backend.partition('.')[2]}"
    for backend, owner in owners.items():
        members = [r for r in lines if r["pxname"] == backend and r["svname"] != "BACKEND"]
        serving = [row["svname"] for row in members if row["status"].startswith("UP")]
        if len(members) > 1 and serving == [node_of(name)] and concerns(name, backend):
            return owner
    return ""


def spare(name: str, seconds: float) -> None:
    """Wait at most ``seconds`` until a drain of the server would leave its pool and its tenants a ready server."""
    deadline = time.monotonic() + seconds
    while owner := last_of(ask("show stat"), name):
        if time.monotonic() >= deadline:
            raise RefusedError(f"{node_of(name)} is the only ready server of the {owner}")
        time.sleep(0.2)


def hold(seconds: float) -> None:
    """Queue API requests in HAProxy for at most ``seconds``; 0 releases them.

    Short requests in flight finish first, because the switchover would abort their transactions.
    """
    order(f"hold requests {seconds:g}")
    await_requests(min(seconds, FINISH_SECONDS), lambda: short_requests(ask("show sess")))


def short_requests(streams: str) -> int:
    """Count the recent requests in LangFlow's backends, from ``show sess``. Open streams, which use langflow_sticky, never finish."""
    # An age of a minute or more looks like 1m5s.
    ages = re.findall(r" be=langflow(?!_sticky)\S* .* age=(\d+)s ", streams)
    return sum(int(age) < LONG_SECONDS for age in ages)


def total(statistics: str, *columns: str) -> int:
    """Add up the backends' ``columns`` of ``show stat``."""
    lines = csv.DictReader(statistics.removeprefix("# ").splitlines())
    return sum(int(row[name]) for row in lines if row["svname"] == "BACKEND" for name in columns)


def in_flight(statistics: str) -> int:
    """Count the requests in the backends, from ``show stat``. Requests queued by ``hold`` are not in a backend."""
    return total(statistics, "scur")


def await_requests(seconds: float, count: Callable[[], int]) -> int:
    """Wait at most ``seconds`` until ``count`` finds no request, and return how many are left."""
    deadline = time.monotonic() + seconds
    while (left := count()) and time.monotonic() < deadline:
        time.sleep(0.01)
    return left


def leave(seconds: float) -> None:
    """Drain the clients before the VIP moves, waiting at most ``seconds`` for requests in flight.

    Every response closes its connection for twice ``seconds``, which also covers the move itself.
    """
    order(f"leave clients {2 * seconds:g}")
    if left := await_requests(seconds, lambda: in_flight(ask("show stat"))):
        print(f"{left} requests still in flight after {seconds:g} s", file=sys.stderr)


def main(arguments: list[str]) -> int:
    """Run the verb named on the command line."""
    try:
        match arguments:
            case ["drain", name, seconds]:
                drain(name, float(seconds))
            case ["undrain", name]:
                undrain(name)
            case ["spare", name, seconds]:
                spare(name, float(seconds))
            case ["load"]:
                print(total(ask("show stat"), "scur", "rate"))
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
