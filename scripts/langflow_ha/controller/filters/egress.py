"""Parse the sandbox's allow list. Preflight, nftables, Squid and LangFlow all get it from here."""

from __future__ import annotations

import re
from collections.abc import Iterable
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any, TypedDict
from urllib.parse import quote, unquote, urlsplit

Network = IPv4Network | IPv6Network
WEB_PORTS = (80, 443)
# Loopback, link-local (cloud metadata), unspecified and multicast addresses.
LOCAL = (
    *("0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/4"),
    *("::/127", "fe80::/10", "ff00::/8"),
)
PRIVATE = (
    *("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "198.18.0.0/15"),
    "fc00::/7",
)
_ENTRY = re.compile(r"(?:\[(?P<v6>[0-9a-f:/]+)\]|(?P<host>[^:]+))(?::(?P<port>[0-9]{1,5}))?")
# The last label starts with a letter, so that a mistyped address is not taken for a name.
_NAME = re.compile(r"(\*\.(?=.*\.))?([a-z0-9_][a-z0-9_-]{0,62}\.)*[a-z][a-z0-9-]{0,62}")


class Destination(TypedDict):
    """An entry of the allow list."""

    kind: str
    """`name`, or nftables' word for the address family: `ip` or `ip6`."""
    host: str
    ports: list[int]


def _split(entry: Any) -> Destination:
    found = _ENTRY.fullmatch(entry.lower()) if isinstance(entry, str) and entry.isascii() else None
    if not found:
        raise ValueError("is not a name, an address or a network with an optional port")
    ports = [int(found["port"])] if found["port"] else list(WEB_PORTS)
    if not 0 < ports[0] < 2**16:
        raise ValueError("has a port outside 1 to 65535")
    if _NAME.fullmatch(found["host"] or ""):
        return {"kind": "name", "host": found["host"], "ports": ports}
    try:
        network = ip_network(found["v6"] or found["host"])
    except ValueError:
        raise ValueError("is not a valid name, address or network") from None
    kind = "ip6" if isinstance(network, IPv6Network) else "ip"
    return {"kind": kind, "host": _text(network), "ports": ports}


def _text(network: Network) -> str:
    return str(network.network_address if network.num_addresses == 1 else network)


def destination(entry: Any) -> Destination:
    """Parse `host` or `host:port`; raise ValueError with the reason if it cannot be allowed."""
    found = _split(entry)
    if found["kind"] == "name":
        local = found["host"].rpartition(".")[2] == "localhost"
    else:
        local = any(ip_network(found["host"]).overlaps(ip_network(each)) for each in LOCAL)
    if local:
        raise ValueError("includes loopback, link-local or multicast addresses")
    return found


def endpoint(url: str) -> dict[str, Any]:
    """Return a URL as a destination, with `tls` and a percent-encoded `login`."""
    parts = urlsplit(url)
    tls, host = parts.scheme == "https", parts.hostname or ""
    login = [quote(unquote(part or ""), safe="") for part in (parts.username, parts.password)]
    found = _split(f"{f'[{host}]' if ':' in host else host}:{parts.port or WEB_PORTS[tls]}")
    return {**found, "tls": tls, "login": ":".join(login) if parts.username else ""}


def _outermost(networks: Iterable[str]) -> list[str]:
    """Drop each network that another one contains, because Squid mishandles overlaps within an ACL."""
    kept: list[Network] = []
    for network in sorted(
        (ip_network(n, strict=False) for n in networks), key=lambda n: n.prefixlen
    ):
        if not any(network.overlaps(other) for other in kept):
            kept.append(network)
    return [_text(network) for network in kept]


def with_local(addresses: Iterable[str]) -> list[str]:
    """Return the addresses together with loopback, link-local and multicast networks."""
    return _outermost([*LOCAL, *addresses])


def private_except(listed: Iterable[str]) -> list[str]:
    """Return the private networks without the listed ones."""
    rest: list[Any] = [ip_network(each) for each in PRIVATE]
    for excluded in map(ip_network, listed):
        around = [n for n in rest if n.overlaps(excluded) and n.prefixlen < excluded.prefixlen]
        rest = [n for n in rest if not n.overlaps(excluded)]
        rest += [part for network in around for part in network.address_exclude(excluded)]
    return [_text(network) for network in rest]
