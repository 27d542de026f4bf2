"""Run Patroni with four corrections, each if the installed code has what it needs. `make test-patroni` tests them.

- lease_renewal: Patroni demotes a healthy primary when a lease renewal meets an etcd member that is stopping, and
  older releases also at an etcd election (Patroni issue 3407). It should retry.
- silent_leader: Before a promotion, Patroni waits 2 s for an answer from the former primary, even if that host is off.
- fixed_pauses: Patroni sleeps for seconds in a switchover, and before it names a new primary's successor (patroni_waits.py).
- open_transactions: A switchover ends the transactions under way (patroni_drain.py).
"""

from __future__ import annotations

import inspect
import json
import logging
import os
import socket
import sys
from collections.abc import Callable
from importlib import import_module
from operator import attrgetter
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.node.patroni import patroni_drain, patroni_waits

UNAVAILABLE = 14
"""The gRPC status on which Patroni retries."""
INTERRUPTED = (1, 2, 13)
"""Cancelled, unknown and internal. These say nothing about the lease, and a renewal is safe to repeat."""
CONNECT_ATTEMPTS, CONNECT_SECONDS = 2, 0.25
"""Patroni's own 2 s also allow two SYN packets."""


def corrected(answer: Any) -> Any:
    """Give the error of a streaming call its proper status, under both keys: releases differ in which they read."""
    error = answer.get("error") if isinstance(answer, dict) else None
    if not isinstance(error, dict):
        return answer
    status = error.get("grpc_code", error.get("code"))
    if status in INTERRUPTED:
        status = UNAVAILABLE
    return answer | {"error": error | {"code": status, "grpc_code": status}}


def is_silent(url: str) -> bool:
    """Tell whether a host's kernel ignores connection attempts. It answers them however busy Patroni is."""
    parts = urlsplit(url)
    for _ in range(CONNECT_ATTEMPTS):
        try:
            socket.create_connection((parts.hostname, parts.port), CONNECT_SECONDS).close()
        except TimeoutError:
            continue
        except OSError:
            pass
        return False
    return True


def skipping_dead_leader(fetch: Callable[[Any, Any], Any], unknown: Callable[[Any], Any]) -> Any:
    """Return a `fetch_node_status` that gives up early on a former leader without a lease.

    Only with synchronous replication, where a former leader cannot acknowledge a write once its standby is promoted.
    """

    def fetch_node_status(ha: Any, member: Any) -> Any:
        former = ha.cluster.is_unlocked() and ha.cluster.sync.leader_matches(member.name)
        if former and ha.sync_mode_is_active() and is_silent(member.api_url):
            logging.getLogger("patroni.ha").warning("Former leader %s is silent", member.name)
            return unknown(member)
        return fetch(ha, member)

    return fetch_node_status


def require(condition: bool, otherwise: str) -> None:
    """Refuse a correction that does not fit."""
    if not condition:
        raise LookupError(otherwise)


def require_hook(hook: Any, parameters: list[str], caller: Any) -> None:
    """Refuse to replace a function that has other parameters, or that its caller no longer uses."""
    name = hook.__name__
    require(list(inspect.signature(hook).parameters) == parameters, f"{name} has other parameters")
    require(name in inspect.getsource(caller), f"{caller.__name__} does not use {name}")


def correct_lease_renewal() -> None:
    """Make Patroni retry an interrupted renewal."""
    etcd3: Any = import_module("patroni.dcs.etcd3")
    parse, caller = etcd3._raise_for_data, etcd3.Etcd3Client._handle_server_response
    require_hook(parse, ["data", "status_code"], caller)
    require("Unavailable" in inspect.getsource(caller), "it does not retry on Unavailable")

    def raise_for_data(data: Any, status_code: int | None = None) -> Any:
        return parse(corrected(data), status_code)

    sample = raise_for_data({"error": {"code": INTERRUPTED[0], "message": "interrupted"}})
    require(isinstance(sample, etcd3.Unavailable), "it ignores the corrected status")
    etcd3._raise_for_data = raise_for_data


def correct_silent_leader() -> None:
    """Make Patroni give up early on a former leader whose host is off."""
    # In this order, or Patroni's modules import each other in a circle.
    dcs, _, ha = map(import_module, ("patroni.dcs", "patroni.postgresql", "patroni.ha"))
    # The replacement uses these only in a failover, which is too late to miss one.
    attrgetter("Cluster.is_unlocked", "Cluster.sync", "SyncState.leader_matches")(dcs)
    attrgetter("Member.name", "Member.api_url")(dcs)
    attrgetter("Ha.sync_mode_is_active")(ha)
    require_hook(ha.Ha.fetch_node_status, ["self", "member"], ha.Ha.fetch_nodes_statuses)
    unknown = ha._MemberStatus.unknown
    inspect.signature(unknown).bind("member")
    ha.Ha.fetch_node_status = skipping_dead_leader(ha.Ha.fetch_node_status, unknown)


def correct_open_transactions() -> None:
    """Make a switchover wait for the transactions under way."""
    _, postgresql, ha = map(import_module, ("patroni.dcs", "patroni.postgresql", "patroni.ha"))
    server, demote = postgresql.Postgresql, inspect.getsource(ha.Ha.demote)
    for option in ("checkpoint", "before_shutdown", "on_shutdown"):
        require(f" {option}=" in demote, f"demote does not pass {option}")
    inspect.signature(server.checkpoint).bind("self", timeout=None)
    attrgetter("ConnectionPool.conn_kwargs")(import_module("patroni.postgresql.connection"))
    connect = import_module("patroni.psycopg").connect
    require("search_path=pg_catalog" in inspect.getsource(connect), "connect sets no search path")
    server.stop = patroni_drain.draining(server.stop, connect)


def correct_fixed_pauses() -> None:
    """Make Patroni go on as soon as it can."""
    modules: Any = map(import_module, ("patroni.dcs", "patroni.postgresql", "patroni.ha"))
    dcs, postgresql, ha = modules
    server, waits = postgresql.Postgresql, patroni_waits
    attrgetter("Cluster.is_unlocked", "SyncState.voters", "AbstractDCS.get_cluster")(dcs)
    attrgetter("_SyncState.active", "_SyncState.sync_confirmed")(postgresql.sync)
    attrgetter("STOP_POLLING_INTERVAL", "Postgresql.controldata")(postgresql)
    inspect.signature(server.reset_cluster_info_state).bind("self", None)
    require_hook(ha.Ha.process_unhealthy_cluster, ["self"], ha.Ha._run_cycle)
    require_hook(ha.Ha._process_multisync_replication, ["self"], ha.Ha.process_sync_replication)
    require_hook(server._wait_promote, ["self", "wait_seconds"], server.promote)
    require("demoted" in inspect.getsource(ha.Ha.demote).lower(), "demote sets another role")
    ha.time = waits.Time()
    postgresql.STOP_POLLING_INTERVAL = waits.STEP_SECONDS
    server.stop = waits.releasing_early(server.stop)
    server._wait_promote = waits.until_promoted(server._wait_promote)
    ha.Ha.process_unhealthy_cluster = waits.until_a_leader(ha.Ha.process_unhealthy_cluster)
    ha.Ha._process_multisync_replication = waits.until_a_successor(
        ha.Ha._process_multisync_replication
    )


CORRECTIONS = {
    "lease_renewal": correct_lease_renewal,
    "silent_leader": correct_silent_leader,
    "open_transactions": correct_open_transactions,
    "fixed_pauses": correct_fixed_pauses,
}


def apply_corrections() -> dict[str, str]:
    """Apply each correction that fits. Return the reason for each that does not."""
    off = {}
    for name, apply in CORRECTIONS.items():
        try:
            apply()
        except Exception as error:  # Patroni must start, whatever an update has changed.
            off[name] = f"{type(error).__name__}: {error}"
    return off


def announce(version: str, off: dict[str, str]) -> None:
    """Tell the journal, and `langflow-ha status` through a file that systemd removes when Patroni stops."""
    lines = [f"NOT active for Patroni {version}: {name}: {why}" for name, why in off.items()]
    if directory := os.environ.get("RUNTIME_DIRECTORY"):
        try:
            states = {"off": list(off), "on": [name for name in CORRECTIONS if name not in off]}
            Path(directory, "corrections.json").write_text(json.dumps(states))
        except OSError as error:
            lines.append(f"not recorded: {error}")
    if not off:
        lines.append(f"active for Patroni {version}")
    for line in lines:
        print(f"langflow-ha: corrections {line}", file=sys.stderr, flush=True)


# Patroni starts PostgreSQL from a subprocess that imports this file again.
if __name__ == "__mp_main__":
    # Only Patroni keeps the unit's higher priority.
    os.nice(10)
elif __name__ == "__main__":
    from patroni.__main__ import main
    from patroni.version import __version__

    announce(__version__, apply_corrections())
    main()
