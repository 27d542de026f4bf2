"""The daemon's configuration: one strictly validated JSON file, and a second one for secrets.

Addresses must be IP literals, because a hung DNS lookup would delay the evidence.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.lib.members import Member, addresses, majority, unique
from langflow_ha.node.lib.probing.config import Host, Times, check_hosts, check_times
from langflow_ha.node.lib.strict import ConfigError, build, literal_addresses, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/runs.json")
FLOW_ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")


@dataclass(frozen=True, slots=True)
class Limits(Times):
    """Time limits in seconds. A node's runs are lost after it has been unreachable for `silent_for`."""

    stagger: float
    """Extra delay for each live node that comes earlier in name order."""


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
    tenant: str
    """Empty for the default instance."""
    lease: float
    """Seconds without a heartbeat after which a run of this node is lost."""
    fallback: float
    """Seconds without a heartbeat after which any run is lost."""
    repeatable_flows: tuple[str, ...]
    invocation: str
    """The systemd symlink that holds the invocation ID of the local LangFlow."""
    secrets: str
    """File with the database's URL."""
    limits: Limits
    journal: str
    journal_bytes: int

    @property
    def majority(self) -> int:
        """Return the number of members that form a majority."""
        return majority(self.members)


@dataclass(frozen=True, slots=True)
class Secrets:
    """The credentials for LangFlow's job tables."""

    database: str
    """libpq URL of LangFlow's database."""


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def load_secrets(path: Path) -> Secrets:
    """Read the secrets. Raises `ConfigError`, or `OSError` when the file cannot be read."""
    secrets: Secrets = build(Secrets, read_json(path))
    return secrets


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
    if config.lease <= config.limits.fresh:
        fix = "raise langflow_background_lease_ttl above limits.fresh"
        raise ConfigError("lease", config.lease, fix)
    if config.fallback < (minimum := 4 * max(config.lease, config.limits.silent_for)):
        fix = f"raise background_runs_fallback_seconds to at least {minimum:g}"
        raise ConfigError("fallback", config.fallback, fix)
    for flow in config.repeatable_flows:
        if not FLOW_ID.fullmatch(flow):
            fix = "must be a flow's ID, as in the editor's URL; endpoint names are unique only per user"
            raise ConfigError("background_runs_repeatable_flows", flow, fix)
    return config
