"""The daemon's configuration: one strictly validated JSON file.

Addresses must be IP literals, because a hung DNS lookup would delay the evidence.
"""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.lib.etcd import Etcd
from langflow_ha.node.lib.members import Member, addresses, majority, unique
from langflow_ha.node.lib.probing.config import Host, Times, check_hosts, check_times
from langflow_ha.node.lib.strict import (
    ConfigError,
    build,
    literal_addresses,
    read_json,
)

DEFAULT_PATH = Path("/etc/langflow-ha/failover.json")

FEWEST_MEMBERS = 3
"""With two members, the survivor has no majority and cannot distinguish a dead peer from a partition."""


@dataclass(frozen=True, slots=True)
class Limits(Times):
    """Time limits in seconds."""

    not_renewed_for: float
    """How long the lease must not have been renewed, by etcd's own count."""
    rest: float
    """Minimum interval between two revocations by this node, or between two fencing requests."""
    fence_after: float
    """How long a leader must be isolated, in addition to `fresh`, before it fences itself."""


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration. `fence_request` is the file that triggers fencing through systemd; "" = never fence."""

    node: str
    listen_addresses: tuple[str, ...]
    http_port: int
    members: tuple[Member, ...]
    agent_port: int
    hosts: tuple[Host, ...]
    etcd: Etcd
    key_prefix: str
    """`<namespace><scope>/` of Patroni's keys, with the slash."""
    limits: Limits
    fence_request: str
    journal: str
    journal_bytes: int

    @property
    def majority(self) -> int:
        """Return the number of members that form a majority."""
        return majority(self.members)


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    config: Config = build(Config, raw)
    _check_members(config)
    _check_addresses(config)
    check_hosts("hosts", config.hosts, config.members)
    check_times(config.limits)
    return config


def _check_members(config: Config) -> None:
    names = [member.name for member in config.members]
    if config.node not in names:
        raise ConfigError("node", config.node, f"must be one of the members: {', '.join(names)}")
    unique(config.members)
    if len(names) < FEWEST_MEMBERS:
        raise ConfigError(
            "members", names, f"at least {FEWEST_MEMBERS} are needed, so that a majority survives"
        )
    if not (config.key_prefix.startswith("/") and config.key_prefix.endswith("/")):
        raise ConfigError("key_prefix", config.key_prefix, "must look like /service/SCOPE/")


def _check_addresses(config: Config) -> None:
    places = [("listen_addresses", address) for address in config.listen_addresses]
    places.append(("etcd.address", config.etcd.address))
    places += addresses(config.members)
    literal_addresses(places)
