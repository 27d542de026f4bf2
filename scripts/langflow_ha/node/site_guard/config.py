"""The guard's configuration file, and the files through which it controls other units."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.lib import strict
from langflow_ha.node.lib.strict import ConfigError

DEFAULT_PATH = Path("/etc/langflow-ha/site.json")
STATE = Path("/var/lib/langflow-ha-site")
RUNTIME = Path("/run/langflow-ha-site")
SLOT = "standby_site"
"""The replication slot that the writing site keeps for the other one."""
STOP_SECONDS = 25.0
"""The longest time from the end of a lease until PostgreSQL is dead, if systemd's watchdog must first restart a hung guard."""


@dataclass(frozen=True, slots=True)
class Cluster:
    """One site's name, the addresses of its etcd and database nodes, and the names of its LangFlow nodes."""

    name: str
    etcd: tuple[str, ...]
    databases: tuple[str, ...]
    langflows: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Tls:
    """The CA of both sites, and this node's certificate."""

    ca_file: str
    certificate: str
    key: str


@dataclass(frozen=True, slots=True)
class Limits:
    """Time limits in seconds."""

    lease: float
    """With automatic failover, the writer stops after this long without an acknowledgement from the other site or the witness."""
    silence: float
    """The standby is promoted after it and the witness have received no heartbeat for this long."""
    automatic_loss: float
    """No automatic failover if it would lose more than this."""
    switchover_database_lag: float
    switchover_files_lag: float


@dataclass(frozen=True, slots=True)
class Config:
    """One node's settings."""

    node: str
    address: str
    site: Cluster
    peer: Cluster
    witness: tuple[str, ...]
    """The witness's address, if there is one."""
    first_writer: str
    tls: Tls
    limits: Limits
    data_directory: str
    bin_directory: str
    metrics_file: str

    @property
    def has_database(self) -> bool:
        """Tell whether PostgreSQL runs on this node."""
        return self.address in self.site.databases

    @property
    def has_langflow(self) -> bool:
        """Tell whether LangFlow is installed on this node."""
        return self.node in self.site.langflows


def load(path: Path) -> Config:
    """Read and validate the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    config = strict.load(Config, path)
    strict.above_zero("limits", config.limits)
    for key, cluster in (("site", config.site), ("peer", config.peer)):
        if not cluster.etcd or not cluster.databases:
            raise ConfigError(key, cluster.name, "needs etcd and database nodes")
        strict.literal_addresses((key, a) for a in (*cluster.etcd, *cluster.databases))
    if config.first_writer not in (config.site.name, config.peer.name):
        fix = f"must be {config.site.name} or {config.peer.name}"
        raise ConfigError("first_writer", config.first_writer, fix)
    if config.limits.silence < (minimum := config.limits.lease + STOP_SECONDS):
        fix = f"must be at least {minimum:g}, or both sites could write at once"
        raise ConfigError("limits.silence", config.limits.silence, fix)
    return config
