"""The daemon's configuration: one strictly validated JSON file, and a second one for the secret."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from langflow_ha.node.lib.strict import (
    ConfigError,
    above_zero,
    build,
    literal_addresses,
    read_json,
)

DEFAULT_PATH = Path("/etc/langflow-ha/exporter.json")


@dataclass(frozen=True, slots=True)
class Limits:
    """Limits on database polls and on the resulting metrics; times are in seconds."""

    interval: float
    """Minimum time between polls."""
    share: float
    """Maximum fraction of time, 0 to 1, spent polling: a slow poll delays the next one."""
    timeout: float
    """Statement timeout while the table `trace` is small; it grows with the table."""
    overlap: float
    """How far polls overlap. A run can appear late, because it is written after it ends and timed by another clock."""
    window: float
    """Window for the throughput and the error rate."""
    runs: int
    """Maximum runs per poll; the next poll continues from there."""
    flows: int
    """Maximum number of flows with their own metrics; the runs of other flows are counted together."""


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration."""

    listen_addresses: tuple[str, ...]
    http_port: int
    secrets: str
    """File with the database's URL."""
    limits: Limits


@dataclass(frozen=True, slots=True)
class Secrets:
    """What the daemon needs to read the database."""

    database: str
    """libpq URL of LangFlow's database."""


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    config: Config = build(Config, raw)
    if not config.listen_addresses:
        raise ConfigError("listen_addresses", [], "must have at least one address")
    literal_addresses([("listen_addresses", address) for address in config.listen_addresses])
    above_zero("limits", config.limits)
    if config.limits.share > 1:
        raise ConfigError("limits.share", config.limits.share, "must be at most 1 (all the time)")
    if config.limits.window < config.limits.interval:
        raise ConfigError("limits.window", config.limits.window, "must not be below interval")
    return config
