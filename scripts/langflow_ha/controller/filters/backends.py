"""List HAProxy's backends for LangFlow: one set for the site, and one for each pool and tenant."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, TypedDict

KINDS = {
    "langflow": "",
    "langflow_sticky": "langflow",
    "langflow_alive": "",
    "langflow_weighted": "langflow",
    "langflow_runs_submit": "langflow",
    "langflow_runs_submit_alive": "langflow_alive",
    "langflow_runs": "langflow",
    "langflow_runs_alive": "langflow_alive",
}
"""Each backend of a set, with the one whose health checks it tracks.

The health agent reports the limit of the last langflow_runs backends, so those for submissions come first.
"""
STICKY = ("langflow_sticky", "langflow_runs", "langflow_runs_alive")


class Server(TypedDict):
    """A server, whose `id` is the same in all backends."""

    name: str
    address: str
    id: int
    backup: bool


class Backend(TypedDict):
    """A backend. Without `tracks` it runs health checks itself, and without `cookie` it has no affinity."""

    kind: str
    balance: str
    runs: bool
    tracks: str
    cookie: str


class BackendSet(TypedDict):
    """The backends that share servers. `checked` is the suffix of the set that holds their health checks."""

    suffix: str
    checked: str
    port: int
    agent_check: bool
    servers: list[Server]
    backends: list[Backend]


def _backends(checked: str, pool: str) -> list[Backend]:
    # One cookie for each pool, or a run would end the affinity of the editor in the same browser.
    cookie = "LANGFLOW_NODE" if pool in ("", "editor") else f"LANGFLOW_NODE_{pool.upper()}"
    return [
        Backend(
            kind=kind,
            balance="roundrobin" if tracks else "leastconn",
            runs=kind.startswith("langflow_runs"),
            tracks=(tracks or kind) + checked if tracks or pool else "",
            cookie=cookie if kind in STICKY else "",
        )
        for kind, tracks in KINDS.items()
    ]


def backend_sets(
    servers: Sequence[Mapping[str, str]],
    port: int,
    pools: Mapping[str, Sequence[str]],
    tenants: Sequence[Mapping[str, Any]],
    preferred: str | None = None,
) -> list[BackendSet]:
    """Return the sets in the order of haproxy.cfg.

    With `preferred`, one server of a set is active: the one with that name, or else the first.
    """
    addresses = {server["name"]: server["address"] for server in servers}
    ids = {name: number for number, name in enumerate(addresses, 1)}
    ordered = sorted(addresses, key=lambda name: name != preferred)

    def listed(names: Sequence[str], one_active: bool) -> list[Server]:
        return [
            Server(name=name, address=addresses[name], id=ids[name], backup=one_active and at > 0)
            for at, name in enumerate(names)
        ]

    shared = [
        BackendSet(
            suffix=f"_{pool}" if pool else "",
            checked="",
            port=port,
            agent_check=True,
            servers=listed([name for name in ordered if name in members], preferred is not None),
            backends=_backends("", pool),
        )
        for pool, members in [("", ordered), *sorted(pools.items())]
    ]
    # A tenant has no shared queue, so one node serves. The agent check covers only the default instance.
    return shared + [
        BackendSet(
            suffix=f".{tenant['name']}",
            checked=f".{tenant['name']}",
            port=tenant["port"],
            agent_check=False,
            servers=listed(tenant["nodes"], one_active=True),
            backends=_backends(f".{tenant['name']}", ""),
        )
        for tenant in tenants
    ]
