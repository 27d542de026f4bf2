"""The daemon's configuration: one strictly validated JSON file.

Addresses must be IP literals, so that a hanging DNS resolver cannot block the page.
"""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass, fields
from pathlib import Path
from urllib.parse import urlsplit

from langflow_ha.node.lib.strict import ConfigError, build, read_json

DEFAULT_PATH = Path("/etc/langflow-ha/status-page.json")


@dataclass(frozen=True, slots=True)
class Member:
    """A cluster node, with its daemon's address and its inventory groups."""

    name: str
    address: str
    groups: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Limits:
    """Time limits, in seconds."""

    fresh: float
    """How long a result is cached, regardless of the number of clients."""
    connect: float
    """Timeout for connecting to a node."""
    report: float
    """Timeout for this node's own report."""
    answer: float
    """Timeout for another node's report or an Alertmanager, and thus the page's longest wait."""


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration."""

    node: str
    site: str
    listen_address: str
    port: int
    page: bool
    """Whether this node also serves the page; every node serves its report."""
    vips: tuple[str, ...]
    nodes: tuple[Member, ...]
    report_socket: str
    """Socket of the root unit that returns this node's report."""
    alertmanagers: tuple[str, ...]
    """Base URLs; () when there is no alerting."""
    prometheus_urls: tuple[str, ...]
    """Base URLs; () when there are no plots."""
    run_window: float
    """Seconds over which the flow exporter averages `langflow_throughput`."""
    alertmanager_credentials: str
    """File with USER:PASSWORD for Alertmanager and Prometheus; empty if they need no authentication."""
    ca_file: str
    """The site's CA, for Alertmanager and Prometheus with https."""
    limits: Limits


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    if isinstance(raw, dict):
        # During an upgrade, this code is installed some minutes before the file gets these keys.
        raw = {"prometheus_urls": [], "run_window": 300} | raw
    config: Config = build(Config, raw)
    names = [member.name for member in config.nodes]
    if len(set(names)) != len(names):
        raise ConfigError("nodes", names, "every name must be unique")
    if config.node not in names:
        raise ConfigError("node", config.node, f"must be one of the nodes: {', '.join(names)}")
    places = [("listen_address", config.listen_address)]
    places += [(f"nodes.{member.name}.address", member.address) for member in config.nodes]
    for key, address in places:
        try:
            ipaddress.ip_address(address)
        except ValueError:
            raise ConfigError(key, address, "must be an IP address, not a name") from None
    if not 0 <= config.port <= 65535:
        raise ConfigError(
            "port", config.port, "must be a TCP port, 1 to 65535 (0 = any, for tests)"
        )
    for key in ("alertmanagers", "prometheus_urls"):
        for url in getattr(config, key):
            parts = urlsplit(url)
            if parts.scheme not in ("http", "https") or not parts.hostname:
                raise ConfigError(key, url, "must look like http://ADDRESS:PORT")
    for item in fields(config.limits):
        if (value := getattr(config.limits, item.name)) <= 0:
            raise ConfigError(f"limits.{item.name}", value, "must be above 0")
    if config.limits.report >= config.limits.answer:
        raise ConfigError(
            "limits.report",
            config.limits.report,
            f"must be below limits.answer ({config.limits.answer}), so that a node can report "
            "its own timeout in time",
        )
    return config
