"""The daemon's configuration: one strictly validated JSON file, and a second one for secrets.

Addresses must be IP literals, because a hung DNS lookup would delay the evidence.
"""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.probing.config import Host, Times, check_hosts, check_times
from langflow_ha.node.runtime.members import Member, addresses, majority, unique
from langflow_ha.node.runtime.strict import ConfigError, build, literal_addresses, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/runs.json")


@dataclass(frozen=True, slots=True)
class Limits(Times):
    """Time limits in seconds. A node's queued runs are closed after it has been unreachable for `silent_for`."""

    call: float
    """Timeout of one call to LangFlow's API."""
    stagger: float
    """Extra delay for each live node that comes earlier in name order."""
    retry: float
    """Interval between attempts to close a run."""


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration."""

    node: str
    listen_addresses: tuple[str, ...]
    http_port: int
    members: tuple[Member, ...]
    """Every node that runs a health agent; the majority is counted over these."""
    agent_port: int
    langflows: tuple[Host, ...]
    """The LangFlow nodes, with the addresses and ports to probe for a sign of life."""
    langflow_port: int
    invocation: str
    """The systemd symlink that holds the invocation ID of the local LangFlow."""
    secrets: str
    """File with the database's URL and LangFlow's secret key."""
    limits: Limits
    journal: str
    journal_bytes: int

    @property
    def majority(self) -> int:
        """Return the number of members that form a majority."""
        return majority(self.members)


@dataclass(frozen=True, slots=True)
class Secrets:
    """The credentials for reading the queue and for acting as the user who submitted a run."""

    database: str
    """libpq URL of LangFlow's database."""
    secret_key: str
    """What LangFlow signs its access tokens with: `LANGFLOW_SECRET_KEY`, or `LANGFLOW_PRIVATE_KEY` if it is set."""


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    config: Config = build(Config, raw)
    unique(config.members)
    if config.node not in [host.name for host in config.langflows]:
        raise ConfigError("node", config.node, "must be one of the LangFlow nodes")
    check_hosts("langflows", config.langflows, config.members)
    listening = [("listen_addresses", address) for address in config.listen_addresses]
    literal_addresses([*listening, *addresses(config.members)])
    check_times(config.limits)
    if config.limits.retry < config.limits.call:
        raise ConfigError("limits.retry", config.limits.retry, "must not be below limits.call")
    return config
