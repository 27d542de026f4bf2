"""Probes that each run in their own thread and post their results to a board.

A probe that hangs past its timeout blocks nothing else. The board detects the overdue result and reports a timeout, so the probe counts as
failed.
"""

from __future__ import annotations

import json
import os
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Protocol
from urllib.parse import urlsplit

from langflow_ha.node.health_agent import canary, pressure, resource_usage
from langflow_ha.node.health_agent.config import Backend, Config, Langflow, Pace, Share
from langflow_ha.node.health_agent.model import (
    Activity,
    Observation,
    Outcome,
    Owner,
    PeerView,
    Surroundings,
)
from langflow_ha.node.health_agent.share import Writer
from langflow_ha.node.health_agent.state_queries import (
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
    pace_of,
)
from langflow_ha.node.probing import probes
from langflow_ha.node.runtime import threads
from langflow_ha.node.runtime.clock import Clock
from langflow_ha.node.runtime.members import Member

_OVERDUE_SLACK = 0.25
"""Extra seconds allowed for CPU contention before the board reports a probe as timed out."""
_NAP = 1.0
"""A longer gap in seconds between reads of the board means that the process was suspended, so no probe is overdue."""
_KEEPALIVED = "/run/systemd/units/invocation:keepalived.service"
"""A dangling link that systemd keeps while the unit is running."""
_STORE_HEALING = "/var/lib/langflow-ha-store/healing"
"""Exists on a MinIO member while healing is due or running (role minio)."""


class HttpError(ConnectionError):
    """An HTTP status other than 200."""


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


@dataclass(frozen=True, slots=True)
class Probe:
    """A named probe and its timing. `ask` returns the result or raises on failure."""

    check: str
    pace: Pace
    ask: Callable[[], object]


def probes_for(config: Config, transport: Transport) -> tuple[Probe, ...]:
    """Return all probes for this node."""
    return tuple(
        Probe(check, pace_of(config, check), ask) for check, ask in _questions(config, transport)
    )


def observe(probe: Probe, clock: Clock) -> Observation:
    """Run a probe once, and turn any exception into a failed observation.

    The observation carries the probe's start time, so it never appears newer than it is.
    """
    asked = clock()
    try:
        found = probe.ask()
    except TimeoutError:
        detail = f"no answer in {probe.pace.timeout:g} s"
        return Observation(probe.check, asked, Outcome.TIMED_OUT, detail)
    except ConnectionRefusedError as error:
        return Observation(probe.check, asked, Outcome.FAILED, str(error), refused=True)
    except HttpError as error:
        return Observation(probe.check, asked, Outcome.FAILED, str(error), answered=True)
    except Exception as error:  # a bug in a probe must not count as healthy
        return Observation(probe.check, asked, Outcome.FAILED, str(error) or type(error).__name__)
    peer = found if isinstance(found, PeerView) else None
    return Observation(probe.check, asked, Outcome.OK, peer=peer, found=found)


def look_around(config: Config, proc: Path = Path("/proc/self/net")) -> Surroundings:
    """Read the local facts that are cheap enough to read on every iteration."""
    return Surroundings(
        vip_held=probes.address_present(config.vip_addresses, proc),
        maintenance=os.access(config.paths.maintenance_file, os.F_OK),
        canary_weight=canary.weight(config.paths.canary_file),
        starved=pressure.starved(),
        vip_link=not config.vip_interface or probes.link_up(config.vip_interface),
        keepalived=os.path.lexists(_KEEPALIVED),
        store_healing=bool(config.report.minio_url) and store_healing(),
    )


def store_healing() -> bool:
    """Return whether healing of the local MinIO is due or running."""
    return os.access(_STORE_HEALING, os.F_OK)


class Board:
    """Thread-safe mailbox that passes observations from the probes to the loop."""

    def __init__(self, all_probes: tuple[Probe, ...], clock: Clock) -> None:
        self._clock = clock
        self._news = threading.Condition()
        self._waiting: list[Observation] = []
        self._patience = {p.check: _patience(p.pace) for p in all_probes}
        self._looked = clock()
        self._last = dict.fromkeys(self._patience, self._looked)

    def post(self, observation: Observation) -> None:
        """Post an observation. Only a failure wakes the loop, because successes are frequent."""
        with self._news:
            self._last[observation.check] = observation.at
            self._waiting.append(observation)
            if not observation.ok:
                self._news.notify()

    def collect(self, wait: float) -> list[Observation]:
        """Wait `wait` seconds or until a failure, then return new observations and overdue timeouts, oldest first."""
        with self._news:
            if all(observation.ok for observation in self._waiting):
                self._news.wait(wait)
            news, self._waiting = self._waiting, []
            now = self._clock()
            if now - self._looked > _NAP:
                self._last = dict.fromkeys(self._patience, now)
            self._looked = now
            for check, last in self._last.items():
                if now - last > self._patience[check]:
                    self._last[check] = now
                    news.append(Observation(check, now, Outcome.TIMED_OUT, "probe hangs"))
        return sorted(news, key=lambda observation: observation.at)


def start(all_probes: tuple[Probe, ...], board: Board, clock: Clock) -> None:
    """Start one daemon thread per probe; they end with the process."""
    for probe in all_probes:
        threads.start(probe.check, partial(_keep_asking, probe, board, clock))


def _keep_asking(probe: Probe, board: Board, clock: Clock) -> None:
    failures = 0
    while True:
        begun = clock()
        observation = observe(probe, clock)
        board.post(observation)
        failures = 0 if observation.ok else failures + 1
        time.sleep(max(0.01, begun + next_after(probe.pace, failures) - clock()))


def next_after(pace: Pace, failures: int) -> float:
    """Return the seconds until the next probe, given the number of consecutive failures."""
    in_doubt = 0 < failures < max(pace.fall, pace.fall_timeout)
    return min(pace.retry, pace.interval) if in_doubt else pace.interval


def _patience(pace: Pace) -> float:
    return max(pace.interval, pace.timeout) + pace.timeout + _OVERDUE_SLACK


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
        if self._langflow.metrics_url:
            with suppress(OSError):
                self._net.http_get(self._langflow.metrics_url, self._timeout)
                return Activity(answers=True)
        # Native code that holds the GIL silences the metrics thread too.
        return Activity(False, self._net.cpu_seconds(self._langflow.unit, self._timeout))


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


def ask_peer(net: Transport, peer: Member, port: int, timeout: float) -> Callable[[], PeerView]:
    """Build the probe that fetches the view of `peer`'s health agent. `timeout` is in seconds."""
    url = f"http://{_bracketed(peer.address)}:{port}/peer"

    def ask() -> PeerView:
        reply = net.http_get(url, timeout, want_body=True)
        if reply.status != 200:
            raise ConnectionError(f"HTTP {reply.status}")
        view = parse_peer(reply.body)
        if view.name != peer.name:
            raise ConnectionError(f"{url} is {view.name}, not {peer.name}")
        return view

    return ask


def parse_peer(body: bytes) -> PeerView:
    """Decode a `/peer` response. Raises `ValueError` if it is malformed."""
    try:
        raw = json.loads(body)
        held_for = raw["vip_held_for"]
        return PeerView(
            name=str(raw["name"]),
            fit=raw["fit"] is True,
            isolated=raw["isolated"] is True,
            vip_held_for=None if held_for is None else float(held_for),
            checks={str(k): v is True for k, v in raw["checks"].items()},
            sees=tuple(map(str, raw["sees"])),
            boot_id=str(raw["boot_id"]),
            seq=int(raw["seq"]),
            loop_age=float(raw["loop_age"]),
            stage=raw.get("recycling"),
            carries=raw.get("carries", True) is True,
            keepalived=raw.get("keepalived", True) is True,
            steady=raw.get("steady", True) is True,
            owners=tuple(
                Owner(str(owner["name"]), owner["fit"] is True, float(owner["held_for"]))
                for owner in raw.get("owners", ())
            ),
        )
    except (KeyError, TypeError, AttributeError) as error:
        raise ValueError(f"invalid response from the peer: {error!r}") from None


def _bracketed(address: str) -> str:
    return f"[{address}]" if ":" in address else address
