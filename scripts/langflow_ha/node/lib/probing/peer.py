"""Fetch the view of another member's health agent."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Protocol

from langflow_ha.node.lib.members import Member, url_host
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.model import Owner, PeerView


class Http(Protocol):
    """The module `probes`, or a fake in tests."""

    def http_get(self, url: str, timeout: float, *, want_body: bool = False) -> probes.Reply: ...


def ask_peer(net: Http, peer: Member, port: int, timeout: float) -> Callable[[], PeerView]:
    """Build the probe that fetches the view of `peer`'s health agent. `timeout` is in seconds."""
    url = f"http://{url_host(peer.address)}:{port}/peer"

    def query() -> PeerView:
        reply = net.http_get(url, timeout, want_body=True)
        if reply.status != 200:
            raise ConnectionError(f"HTTP {reply.status}")
        view = parse_peer(reply.body)
        if view.name != peer.name:
            raise ConnectionError(f"{url} is {view.name}, not {peer.name}")
        return view

    return query


def parse_peer(body: bytes) -> PeerView:
    """Decode a `/peer` response. Raises `ValueError` if it is malformed."""
    try:
        raw = json.loads(body)
        held_for = raw["vip_held_for"]
        return PeerView(
            name=str(raw["name"]),
            fit=raw["fit"] is True,
            isolated=raw["isolated"] is True,
            vip_held_for=None if held_for is None else float(held_for),
            checks={str(k): v is True for k, v in raw["checks"].items()},
            sees=tuple(map(str, raw["sees"])),
            boot_id=str(raw["boot_id"]),
            seq=int(raw["seq"]),
            loop_age=float(raw["loop_age"]),
            stage=raw["recycling"],
            carries=raw["carries"] is True,
            keepalived=raw["keepalived"] is True,
            steady=raw["steady"] is True,
            failing=tuple(map(str, raw["failing"])),
            owners=tuple(
                Owner(str(owner["name"]), owner["fit"] is True, float(owner["held_for"]))
                for owner in raw["owners"]
            ),
        )
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError(f"invalid response from the peer: {error!r}") from None
