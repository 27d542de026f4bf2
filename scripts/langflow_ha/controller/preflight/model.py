"""Preflight's input (a site as plain data) and output (problems and notes)."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from ipaddress import IPv4Address, IPv6Address, ip_address
from pathlib import Path
from typing import Any

from langflow_ha.controller.filters.values import as_list
from langflow_ha.controller.preflight.specs import Option, Specs
from langflow_ha.controller.site.peer import PeerError

PLACEHOLDER = "CHANGE_ME"
Address = IPv4Address | IPv6Address
Vars = Mapping[str, Any]


@dataclass(frozen=True)
class Problem:
    """One finding: the variable, its value, why it is rejected and how to fix it."""

    check: str
    variable: str
    value: str
    reason: str
    fix: str


@dataclass(frozen=True)
class Note:
    """A warning about a valid setting whose consequences the operator should know in advance."""

    variable: str
    value: str
    text: str
    level: str = "note"


@dataclass(frozen=True)
class Unreadable:
    """A value that Ansible could not evaluate, with the error message."""

    message: str


@dataclass(frozen=True)
class Foreign:
    """The value of a variable that is not the kit's, as written. Checks of values ignore it."""

    text: str


class Unset:
    """Marks a variable that is not set and has no default."""


def _nothing(_path: str) -> bytes | None:
    return None


@dataclass(frozen=True)
class Side:
    """One inventory of a pair of sites."""

    directory: Path
    names: Path | None
    """The directory that its `peer_inventory` names."""
    hosts: Mapping[str, Vars]
    groups: Mapping[str, Sequence[str]]
    addresses: Mapping[str, str]
    """The IP address of each host in `cluster`, `witness` and `dns`; empty if it is not known."""


@dataclass(frozen=True)
class World:
    """The inputs of checks besides the inventory: the time, files on the controller, and the other site."""

    now: datetime = datetime(1970, 1, 1, tzinfo=UTC)
    read_file: Callable[[str], bytes | None] = _nothing
    pair: tuple[Side, Side | PeerError] | None = None
    """This inventory and the other site's; None without `peer_inventory`."""


def truth(value: Any) -> bool | None:
    """Return a YAML or command-line boolean; None when it is neither."""
    if isinstance(value, bool):
        return value
    text = str(value).lower()
    if text in {"true", "yes", "on", "1"}:
        return True
    return False if text in {"false", "no", "off", "0"} else None


def whole(value: Any) -> int | None:
    """Convert a value to an integer, also from a command-line string; return None if invalid."""
    if isinstance(value, bool):
        return None
    try:
        return int(str(value))
    except ValueError:
        return None


def _list(option: Option, value: Any) -> list[Any] | None:
    """Return a list. A single string stands for a list of one."""
    single = isinstance(value, str) and option.elements == "str"
    return as_list(value) if single or isinstance(value, list | tuple) else None


def convert(option: Option, value: Any) -> Any:
    """Return `value` as the option's type; None when it does not fit."""
    if value is None or isinstance(value, Unreadable):
        return None
    converters: dict[str, Callable[[Any], Any]] = {
        "bool": truth,
        "int": whole,
        "list": lambda v: _list(option, v),
        "dict": lambda v: dict(v) if isinstance(v, Mapping) else None,
        "str": lambda v: None if isinstance(v, list | tuple | Mapping) else str(v),
    }
    return converters.get(option.type, lambda v: v)(value)


def contains_placeholder(value: Any) -> bool:
    """Tell whether a value, or anything inside it, still has to be filled in."""
    if isinstance(value, str):
        return PLACEHOLDER in value
    if isinstance(value, Mapping):
        return any(contains_placeholder(item) for item in value.values())
    if isinstance(value, list | tuple):
        return any(contains_placeholder(item) for item in value)
    return False


def parse_address(value: Any) -> Address | None:
    """Parse an IP address; return None if it is invalid."""
    try:
        return ip_address(str(value).strip())
    except ValueError:
        return None


@dataclass(frozen=True)
class Site:
    """The hosts of one site with their variables, and the groups they are in."""

    name: str
    hosts: Mapping[str, Vars]
    groups: Mapping[str, Sequence[str]]
    specs: Specs
    known: Collection[str]
    world: World

    @property
    def behind_balancer(self) -> bool:
        """Whether an external load balancer has the site's address."""
        return self.raw("external_balancer_networks") not in (Unset, None, "", [])

    def members(self, group: str) -> list[str]:
        """Return the hosts of a group, in inventory order."""
        return [host for host in self.groups.get(group, ()) if host in self.hosts]

    def raw(self, name: str) -> Any:
        """Return the value as set (the first host's), or Unset."""
        for variables in self.hosts.values():
            if name in variables:
                return variables[name]
        return Unset

    def value(self, name: str) -> Any:
        """Return a site variable converted to its type, its default if unset, or None if unusable.

        Dedicated checks report unusable values (placeholder, wrong type, not evaluable),
        so other checks can skip None.
        """
        option = self.specs.site.get(name) or self.specs.secrets[name]
        raw = self.raw(name)
        if raw is Unset:
            return option.default if option.has_default else None
        if name == "vip_fqdn" and isinstance(raw, str):
            # The final dot of a zone file belongs in no certificate or URL.
            raw = raw.removesuffix(".")
        return None if contains_placeholder(raw) else convert(option, raw)

    @property
    def has_external_database(self) -> bool:
        """Whether the inventory asks for an external PostgreSQL, even with an unusable name."""
        return self.raw("external_database_host") not in (Unset, None, "")

    def address(self, host: str) -> Address | None:
        """Return the host's cluster address as the inventory gives it; None when that is a name or invalid."""
        variables = self.hosts[host]
        return parse_address(
            variables.get("cluster_address") or variables.get("ansible_host") or host
        )


Check = Callable[[Site], Iterable[Problem]]


def listing(names: Iterable[str]) -> str:
    """Return names as text: "n1, n2"; "none" for no name."""
    return ", ".join(names) or "none"
