"""The daemon's configuration: one strictly validated JSON file."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from langflow_ha.node.lib.strict import (
    ConfigError,
    above_zero,
    build,
    literal_addresses,
    read_json,
)

DEFAULT_PATH = Path("/etc/langflow-ha/ship.json")


@dataclass(frozen=True, slots=True)
class Store:
    """A log store, which receives every entry independently of the other stores."""

    name: str
    url: str
    """https://ADDRESS:PORT"""


@dataclass(frozen=True, slots=True)
class Tls:
    """PEM files: the trusted CA, and the client certificate with its key."""

    authority: str
    certificate: str
    key: str


@dataclass(frozen=True, slots=True)
class Limits:
    """Size limits, and times in seconds."""

    batch_lines: int
    batch_bytes: int
    """A batch is sent when it reaches this size, or after `gather`."""
    gather: float
    settle: float
    """Time until acknowledged entries are on disk. VictoriaLogs needs 10 s, or 15 s during a merge (5 s deadline and tick: lib/logstorage/datadb.go)."""
    timeout: float
    """Timeout for each step of a delivery: connecting, sending and reading the response."""
    longest_pause: float
    """Maximum retry delay; the delay starts at one second and doubles."""
    message_bytes: int
    """Longer messages are truncated after masking."""
    first_hours: float
    """Hours of past entries to send to a store that has no saved cursor."""


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration."""

    node_name: str
    listen_addresses: tuple[str, ...]
    http_port: int
    state_directory: str
    """Directory of each store's journal cursor."""
    stores: tuple[Store, ...]
    tls: Tls
    mask_mail: bool
    limits: Limits


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    config: Config = build(Config, raw)
    for key, value in (
        ("listen_addresses", config.listen_addresses),
        ("stores", config.stores),
    ):
        if not value:
            raise ConfigError(key, [], "must have at least one entry")
    names = [store.name for store in config.stores]
    if len(set(names)) < len(names) or not all(name and "/" not in name for name in names):
        raise ConfigError("stores", names, "every name must be unique and valid as a file name")
    literal_addresses([("listen_addresses", address) for address in config.listen_addresses])
    for store in config.stores:
        parts = urlsplit(store.url)
        if parts.scheme != "https" or parts.port is None or parts.path:
            raise ConfigError(
                f"stores.{store.name}.url", store.url, "write it like https://ADDRESS:PORT"
            )
        literal_addresses([(f"stores.{store.name}.url", parts.hostname or "")])
    above_zero("limits", config.limits)
    return config
