"""The agent's probes, and the local facts that it reads on every iteration."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Protocol
from urllib.parse import urlsplit

from langflow_ha.node.health_agent import canary, pressure, resource_usage, site
from langflow_ha.node.health_agent.config import Backend, Config, Langflow, Share
from langflow_ha.node.health_agent.model import Activity, LocalFacts
from langflow_ha.node.health_agent.share import Writer
from langflow_ha.node.health_agent.state_queries import pace_of
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.board import (
    HttpError,
    Probe,
)
from langflow_ha.node.lib.probing.checks import (
    ACTIVITY,
    HAPROXY,
    LANGFLOW,
    MEMORY,
    PEER,
    RESTARTS,
    SHARE,
    TIE_BREAKER,
    USABLE,
    WHOLE,
    WORK,
)
from langflow_ha.node.lib.probing.peer import ask_peer

_KEEPALIVED = "/run/systemd/units/invocation:keepalived.service"
"""A dangling link that systemd keeps while the unit is running."""
_STORE_HEALING = "/var/lib/langflow-ha-store/healing"
"""Exists on a MinIO member while healing is due or running (role minio)."""


class Transport(Protocol):
    """The I/O that the probes need. `Network` is the real implementation."""

    def http_get(self, url: str, timeout: float, *, want_body: bool = False) -> probes.Reply: ...
    def tcp_stays_open(self, address: str, port: int, timeout: float) -> None: ...
    def resp_ping(self, address: str, port: int, timeout: float) -> None: ...
    def host_answers(self, address: str, port: int, timeout: float) -> None: ...
    def share_takes_writes(self, share: Share, node: str, timeout: float) -> None: ...
    def memory_held(self, unit: str) -> int: ...
    def work_in_flight(self, port: int, runs_url: str, timeout: float) -> int: ...
    def restarts(self, unit: str, timeout: float) -> int: ...
    def cpu_seconds(self, unit: str, timeout: float) -> float | None: ...


class Network:
    """The real transport."""

    def __init__(self) -> None:
        self._writers: dict[str, Writer] = {}
        self._restarts: dict[str, resource_usage.RestartCount] = {}

    def http_get(self, url: str, timeout: float, *, want_body: bool = False) -> probes.Reply:
        return probes.http_get(url, timeout, want_body=want_body)

    def tcp_stays_open(self, address: str, port: int, timeout: float) -> None:
        probes.tcp_stays_open(address, port, timeout)

    def resp_ping(self, address: str, port: int, timeout: float) -> None:
        probes.resp_ping(address, port, timeout)

    def host_answers(self, address: str, port: int, timeout: float) -> None:
        probes.host_answers(address, port, timeout)

    def share_takes_writes(self, share: Share, node: str, timeout: float) -> None:
        path = f"{share.directory}/health/{node}"
        if path not in self._writers:
            self._writers[path] = Writer(path)
        self._writers[path].write(timeout)

    def memory_held(self, unit: str) -> int:
        return resource_usage.memory_held(unit)

    def work_in_flight(self, port: int, runs_url: str, timeout: float) -> int:
        return resource_usage.work_in_flight(port, runs_url, timeout)

    def restarts(self, unit: str, timeout: float) -> int:
        if unit not in self._restarts:
            self._restarts[unit] = resource_usage.RestartCount(unit)
        return self._restarts[unit].ask(timeout)

    def cpu_seconds(self, unit: str, timeout: float) -> float | None:
        return resource_usage.cpu_seconds(unit, timeout)


def probes_for(config: Config, transport: Transport) -> tuple[Probe, ...]:
    """Return all probes for this node."""
    return tuple(
        Probe(check, pace_of(config, check), ask) for check, ask in _questions(config, transport)
    )


def read_local_facts(config: Config, proc: Path = Path("/proc/self/net")) -> LocalFacts:
    """Read the local facts that are cheap enough to read on every iteration."""
    maintenance = os.access(config.paths.maintenance_file, os.F_OK)
    if config.active_file:
        held = os.access(config.active_file, os.F_OK)
        willing = not maintenance and not os.access(f"{config.active_file}.resign", os.F_OK)
    else:
        held = probes.address_present(config.vip_addresses, proc)
        willing = os.path.lexists(_KEEPALIVED)
    return LocalFacts(
        vip_held=held,
        maintenance=maintenance,
        canary_weight=canary.weight(config.paths.canary_file),
        starved=pressure.starved(),
        vip_link=not config.vip_interface or probes.link_up(config.vip_interface),
        keepalived=willing,
        store_healing=bool(config.report.minio_url) and store_healing(),
        standby=site.standby(),
    )


def store_healing() -> bool:
    """Return whether healing of the local MinIO is due or running."""
    return os.access(_STORE_HEALING, os.F_OK)


def _questions(config: Config, net: Transport) -> Iterator[tuple[str, Callable[[], object]]]:
    paces = config.paces
    if config.haproxy:
        yield HAPROXY, _http_ok(net, config.haproxy.live_url, paces.haproxy.timeout)
        if config.haproxy.usable_url:
            yield USABLE, _http_ok(net, config.haproxy.usable_url, paces.usable.timeout)
        if config.haproxy.whole_url:
            yield WHOLE, _http_ok(net, config.haproxy.whole_url, paces.langflow.timeout)
    if config.langflow:
        langflow = _LangflowProbes(net, config.langflow, paces.langflow.timeout)
        yield LANGFLOW, langflow.ready
        yield ACTIVITY, langflow.activity
        yield MEMORY, _memory(net, config.langflow)
        bound = config.recycling.memory_bytes
        yield WORK, _work(net, config.langflow, bound, paces.burden.timeout)
        yield RESTARTS, _restarts(net, config.langflow, paces.burden.timeout)
    for backend in config.backends:
        yield backend.name, _backend(net, backend, paces.backend.timeout)
    if config.share:
        yield SHARE, _share(net, config.share, config.node, paces.share.timeout)
    for peer in config.peers:
        yield PEER + peer.name, ask_peer(net, peer, config.http_port, paces.peer.timeout)
    if len(config.members) == 2:
        for tie in config.tie_breakers:
            check = f"{TIE_BREAKER}{tie.address}:{tie.port}"
            yield check, _host(net, tie.address, tie.port, paces.peer.timeout)


class _LangflowProbes:
    """The readiness check, and the activity check that costs nothing until readiness times out."""

    def __init__(self, net: Transport, langflow: Langflow, timeout: float) -> None:
        self._net, self._langflow, self._timeout = net, langflow, timeout
        self._ready = _http_ok(net, langflow.ready_url, timeout)
        self._timing_out = False

    def ready(self) -> None:
        try:
            self._ready()
        except OSError as error:
            self._timing_out = isinstance(error, TimeoutError)
            raise
        self._timing_out = False

    def activity(self) -> Activity | None:
        if not self._timing_out:
            return None
        listens = False
        if self._langflow.metrics_url:
            try:
                self._net.http_get(self._langflow.metrics_url, self._timeout)
                return Activity(answers=True)
            except OSError as error:
                listens = isinstance(error, TimeoutError)
        # Native code that holds the GIL silences the metrics thread too.
        return Activity(False, self._net.cpu_seconds(self._langflow.unit, self._timeout), listens)


def _http_ok(net: Transport, url: str, timeout: float) -> Callable[[], None]:
    def ask() -> None:
        status = net.http_get(url, timeout).status
        if status != 200:
            raise HttpError(f"HTTP {status}")

    return ask


def _backend(net: Transport, backend: Backend, timeout: float) -> Callable[[], None]:
    question = net.resp_ping if backend.kind == "resp" else net.tcp_stays_open
    return lambda: question(backend.address, backend.port, timeout)


def _share(net: Transport, share: Share, node: str, timeout: float) -> Callable[[], None]:
    return lambda: net.share_takes_writes(share, node, timeout)


def _memory(net: Transport, langflow: Langflow) -> Callable[[], int]:
    return lambda: net.memory_held(langflow.unit)


def _restarts(net: Transport, langflow: Langflow, timeout: float) -> Callable[[], int]:
    return lambda: net.restarts(langflow.unit, timeout)


def _work(
    net: Transport, langflow: Langflow, bound: int, timeout: float
) -> Callable[[], int | None]:
    """Build the probe for work in flight, which counts only while memory is above the threshold.

    The count is expensive, because the kernel walks its whole connection table. A LangFlow whose memory is below the threshold or unknown
    is never restarted gracefully.
    """
    port = urlsplit(langflow.ready_url).port or 0

    def ask() -> int | None:
        try:
            held = net.memory_held(langflow.unit)
        except OSError:  # the memory check reports this error
            return None
        return net.work_in_flight(port, langflow.runs_url, timeout) if 0 < bound < held else None

    return ask


def _host(net: Transport, address: str, port: int, timeout: float) -> Callable[[], None]:
    return lambda: net.host_answers(address, port, timeout)
