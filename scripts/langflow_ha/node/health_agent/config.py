"""The agent's configuration: one strictly validated JSON file.

Addresses must be IP literals, because a hung DNS lookup would delay the verdict.
"""

from __future__ import annotations

import dataclasses
import ipaddress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from langflow_ha.node.lib.members import Member, addresses, unique
from langflow_ha.node.lib.probing.model import Pace
from langflow_ha.node.lib.strict import (
    ConfigError,
    above_zero,
    build,
    literal_addresses,
    read_json,
)

DEFAULT_PATH = Path("/etc/langflow-ha/agent.json")


@dataclass(frozen=True, slots=True)
class TieBreaker:
    """An address outside the cluster. A two-member cluster needs one to form a majority without its peer."""

    address: str
    port: int


@dataclass(frozen=True, slots=True)
class Haproxy:
    """The local HAProxy. An empty URL is not probed."""

    live_url: str
    usable_url: str
    """Returns 200 while HAProxy reaches a live LangFlow."""
    whole_url: str
    """Returns 200 while HAProxy sends traffic to every LangFlow."""


@dataclass(frozen=True, slots=True)
class Langflow:
    """The local LangFlow."""

    ready_url: str
    unit: str
    runs_url: str
    """Where `langflow-ha-runs` reports the runs queued on this node; "" = no such daemon."""
    metrics_url: str
    """Served by a thread of the worker, so it answers while the event loop is blocked; "" = not probed."""


@dataclass(frozen=True, slots=True)
class Backend:
    """A dependency of the local LangFlow, probed at the address that LangFlow uses. `kind` is `tcp` or `resp`."""

    name: str
    kind: str
    address: str
    port: int


@dataclass(frozen=True, slots=True)
class Share:
    """The shared directory for LangFlow's files, mounted on every node.

    The agents write to its `health` subdirectory, which exists only while the share is mounted.
    """

    directory: str


@dataclass(frozen=True, slots=True)
class Paces:
    """Timing and thresholds for each kind of check."""

    haproxy: Pace
    usable: Pace
    peer: Pace
    langflow: Pace
    backend: Pace
    share: Pace
    burden: Pace


@dataclass(frozen=True, slots=True)
class Limits:
    """Time limits in seconds."""

    tick: float
    """Interval between decisions. A failed probe triggers a decision at once."""
    stall: float
    """A longer gap between decisions means that the machine was suspended, so all observations are discarded."""
    peer_view_age: float
    """A peer whose last decision is older than this counts as reachable, but its report is ignored."""
    restart_grace: float
    """How long a restarted agent keeps the saved weight while it waits for its first verdict."""
    dual_owner_grace: float
    """Two VIP owners for longer than this is a split brain, not a switchover, so one owner yields."""
    yield_hold: float
    """How long a node that yielded stays in FAULT while another node owns the VIP."""
    release_grace: float
    """If the VIP is not released within this time after a fault, Keepalived is considered frozen."""
    blind_grace: float
    """A balancer is unfit if it reaches no LangFlow for longer than this while a peer's balancer does.

    The value must exceed HAProxy's slowest check plus its timeout. Until then a newly started HAProxy assumes that all servers are up, and
    would get the VIP even if every LangFlow is down.
    """


@dataclass(frozen=True, slots=True)
class HealingRules:
    """Rules for restarting a hung LangFlow and detecting a crash loop. Times are in seconds."""

    hung_after: float
    busy_limit: float
    """Is added to `hung_after` while the process is active: after this time, LangFlow's supervisor ends a flow that blocks."""
    start_grace: float
    backoff: float
    tries: int
    window: float
    """How long LangFlow must be continuously ready before the attempt and crash counts are reset."""


@dataclass(frozen=True, slots=True)
class RecyclingRules:
    """Rules for the graceful restart of a LangFlow that leaks memory. Times are in seconds."""

    memory_bytes: int
    """Memory threshold; 0 = never restart."""
    after: float
    claim: float
    """How long the restart is announced, with all other nodes healthy, before the drain begins."""
    drain: float
    """Longest wait for work in flight before the restart is requested."""
    restart: float
    """Longest wait for LangFlow to become ready after the request. The normal rules apply afterwards."""
    tries: int
    window: float


@dataclass(frozen=True, slots=True)
class Paths:
    """Files the agent writes or watches for."""

    weight_file: str
    maintenance_file: str
    canary_file: str
    restart_request: str
    recycle_request: str
    memory_marker: str
    keepalived_request: str
    handover_file: str
    journal: str
    journal_bytes: int


@dataclass(frozen=True, slots=True)
class Report:
    """Data sources of `langflow-ha report`; "" or [] = the component is not on this node."""

    units: tuple[str, ...]
    packages: tuple[str, ...]
    certificates: tuple[str, ...]
    ca_file: str
    client_certificate: str
    client_key: str
    patroni_url: str
    etcd_url: str
    minio_url: str
    langflow_version_url: str
    haproxy_socket: str
    backup_file: str
    data_directories: tuple[str, ...]
    journals: tuple[str, ...]
    valkey_address: str
    valkey_port: int
    valkey_password_file: str


@dataclass(frozen=True, slots=True)
class Config:
    """One node's configuration."""

    node: str
    listen_address: str
    http_port: int
    agent_check_port: int
    members: tuple[Member, ...]
    vip_addresses: tuple[str, ...]
    vip_interface: str
    """The interface that Keepalived tracks for the VIP; "" or no key = that of the cluster address."""
    active_file: str
    """Behind an external load balancer, this file marks the elected balancer; "" or no key = Keepalived elects."""
    tie_breakers: tuple[TieBreaker, ...]
    haproxy: Haproxy | None
    langflow: Langflow | None
    backends: tuple[Backend, ...]
    share: Share | None
    paces: Paces
    limits: Limits
    healing: HealingRules
    recycling: RecyclingRules
    paths: Paths
    report: Report

    @property
    def peers(self) -> tuple[Member, ...]:
        return tuple(m for m in self.members if m.name != self.node)


def load(path: Path) -> Config:
    """Read and check the file. Raises `ConfigError`, or `OSError` when it cannot be read."""
    return parse(read_json(path))


def parse(raw: object) -> Config:
    """Build a `Config` from decoded JSON, or raise `ConfigError`."""
    # Optional, because a deployment installs this code before the file that has the key.
    optional = {"vip_interface": "", "active_file": ""}
    config: Config = build(Config, optional | raw if isinstance(raw, dict) else raw)
    _check_members(config)
    _check_addresses(config)
    _check_urls(config)
    _check_share(config)
    _check_numbers(config)
    return config


def _check_members(config: Config) -> None:
    names = [m.name for m in config.members]
    if config.node not in names:
        raise ConfigError("node", config.node, f"must be one of the members: {', '.join(names)}")
    unique(config.members)
    unique(config.members, "address")
    if len(names) == 2 and config.haproxy and not config.tie_breakers:
        raise ConfigError(
            "tie_breakers",
            [],
            "two members cannot tell a dead peer from a network partition: "
            "name an address outside the cluster (such as the gateway), or add a witness",
        )
    if config.haproxy and not config.vip_addresses:
        raise ConfigError("vip_addresses", [], "a balancer must know its virtual addresses")
    backends = [b.name for b in config.backends]
    own = {"haproxy", "usable", "whole", "langflow", "share", "memory", "work", "restarts"}
    reserved = {*own, "activity"} & set(backends)
    if reserved or len(set(backends)) != len(backends):
        raise ConfigError(
            "backends", backends, "names must be unique and must differ from the built-in checks"
        )


def _check_addresses(config: Config) -> None:
    places = [("listen_address", config.listen_address)]
    places += addresses(config.members)
    places += [("vip_addresses", a) for a in config.vip_addresses]
    places += [("tie_breakers", t.address) for t in config.tie_breakers]
    places += [(f"backends.{b.name}.address", b.address) for b in config.backends]
    literal_addresses(places)
    for backend in config.backends:
        if backend.kind not in ("tcp", "resp"):
            raise ConfigError(f"backends.{backend.name}.kind", backend.kind, "must be tcp or resp")


def _check_urls(config: Config) -> None:
    places = []
    if config.haproxy:
        places += [("haproxy.live_url", config.haproxy.live_url)]
        places += [("haproxy.usable_url", config.haproxy.usable_url)]
        places += [("haproxy.whole_url", config.haproxy.whole_url)]
    if config.langflow:
        places += [("langflow.ready_url", config.langflow.ready_url)]
        places += [("langflow.runs_url", config.langflow.runs_url)]
        places += [("langflow.metrics_url", config.langflow.metrics_url)]
    optional = {
        "haproxy.usable_url",
        "haproxy.whole_url",
        "langflow.runs_url",
        "langflow.metrics_url",
    }
    for key, url in places:
        if not url and key in optional:
            continue
        parts = urlsplit(url)
        try:
            ipaddress.ip_address(parts.hostname or "")
            valid = parts.scheme == "http" and bool(parts.port) and parts.path.startswith("/")
        except ValueError:
            valid = False
        if not valid:
            raise ConfigError(
                key, url, "must look like http://ADDRESS:PORT/PATH, a literal address"
            )


def _check_share(config: Config) -> None:
    if config.share and not config.share.directory.startswith("/"):
        raise ConfigError("share.directory", config.share.directory, "must be an absolute path")


def _check_numbers(config: Config) -> None:
    ports = {"http_port": config.http_port, "agent_check_port": config.agent_check_port}
    for key, port in ports.items():
        if not 0 <= port <= 65535:
            raise ConfigError(key, port, "must be a TCP port, 1 to 65535 (0 = any, for tests)")
    above_zero("limits", config.limits)
    above_zero("healing", config.healing)
    for kind in dataclasses.fields(config.paces):
        above_zero(f"paces.{kind.name}", getattr(config.paces, kind.name))
    slowest = max(
        p.interval for p in (config.paces.haproxy, config.paces.usable, config.paces.peer)
    )
    if config.limits.stall <= slowest + config.limits.tick:
        raise ConfigError(
            "limits.stall",
            config.limits.stall,
            f"must be above {slowest + config.limits.tick} (slowest interval plus a tick)",
        )
    _check_recycling(config)


def _check_recycling(config: Config) -> None:
    rules, peer = config.recycling, config.paces.peer
    if rules.memory_bytes < 0:
        raise ConfigError("recycling.memory_bytes", rules.memory_bytes, "must be 0 (never) or more")
    above_zero("recycling", dataclasses.replace(rules, memory_bytes=1))
    # A peer counts as reachable until it has failed `fall_timeout` times, and its report can be old too. The claim must last long enough
    # for every node to learn of one restart before another can begin.
    detection_time = (peer.fall_timeout + 1) * (peer.interval + 2 * peer.timeout)
    least = 2 * (config.limits.peer_view_age + detection_time) + config.limits.stall
    if rules.claim < least:
        raise ConfigError(
            "recycling.claim",
            rules.claim,
            f"must be at least {least:g}, or two nodes could restart at the same moment",
        )
