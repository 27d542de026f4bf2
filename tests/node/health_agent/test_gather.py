"""Probes over fake and real transports: every error becomes a failed observation."""

from __future__ import annotations

import json
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path

import pytest
from langflow_ha.node.health_agent import config, gather
from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.board import Board, Probe, next_after, observe, start
from langflow_ha.node.lib.probing.model import Observation, Outcome, Pace, PeerView

from tests.support.health_agent import FAILED, OK, RAW, TIMED_OUT, make, raw, view


class Fake:
    """A transport that returns the given reply or raises the given exception."""

    def __init__(self, answer: probes.Reply | Exception | None = None) -> None:
        self.answer = answer

    def http_get(self, url: str, timeout: float, *, want_body: bool = False) -> probes.Reply:
        if isinstance(self.answer, Exception):
            raise self.answer
        return self.answer or probes.Reply(200)

    def tcp_stays_open(self, address: str, port: int, timeout: float) -> None:
        self.http_get("", 0)

    resp_ping = host_answers = tcp_stays_open

    def share_takes_writes(self, share: config.Share, node: str, timeout: float) -> None:
        self.http_get("", 0)

    def memory_held(self, unit: str) -> int:
        return self.http_get("", 0).status

    def work_in_flight(self, port: int, runs_url: str, timeout: float) -> int:
        return self.http_get("", 0).status

    def restarts(self, unit: str, timeout: float) -> int:
        return self.http_get("", 0).status


def body(peer: PeerView) -> bytes:
    return json.dumps(asdict(peer) | {"recycling": peer.stage}).encode()


def observed(check: str, transport: gather.Transport) -> Observation:
    (probe,) = [p for p in gather.probes_for(make(), transport) if p.check == check]
    return observe(probe, lambda: 1.0)


@pytest.mark.parametrize(
    ("answer", "outcome"),
    [
        (probes.Reply(200), OK),
        (probes.Reply(204), FAILED),
        (probes.Reply(503), FAILED),
        (TimeoutError(), TIMED_OUT),
        (ConnectionRefusedError(), FAILED),
        (OSError("no route"), FAILED),
        (RuntimeError("a bug"), FAILED),
    ],
)
@pytest.mark.parametrize("check", ["haproxy", "usable", "langflow"])
def test_http_checks_pass_only_on_status_200(
    check: str, answer: probes.Reply | Exception, outcome: Outcome
) -> None:
    assert observed(check, Fake(answer)).outcome is outcome


@pytest.mark.parametrize(
    ("answer", "outcome"),
    [
        (body(view("n2")), OK),
        (body(view("n3")), FAILED),
        (b"{}", FAILED),
        (b"[]", FAILED),
        (b"not json", FAILED),
        (b'{"name": "n2", "fit": true}', FAILED),
    ],
)
def test_a_peer_probe_needs_a_valid_page_with_that_peers_name(
    answer: bytes, outcome: Outcome
) -> None:
    assert observed("peer:n2", Fake(probes.Reply(200, answer))).outcome is outcome


@pytest.mark.parametrize(
    ("error", "refused"),
    [(ConnectionRefusedError(), True), (TimeoutError(), False), (OSError("no route"), False)],
)
def test_only_connection_refused_sets_the_refused_flag(error: Exception, refused: bool) -> None:
    assert observed("peer:n2", Fake(error)).refused is refused


@pytest.mark.parametrize(
    ("answer", "answered"),
    [(probes.Reply(500), True), (ConnectionResetError(), False), (ConnectionRefusedError(), False)],
)
def test_an_http_error_counts_as_answered_but_a_connection_error_does_not(
    answer: probes.Reply | Exception, answered: bool
) -> None:
    assert observed("langflow", Fake(answer)).answered is answered


@pytest.mark.parametrize(
    ("memory", "found"),
    [(1001, 3), (1000, None), (FileNotFoundError("it does not run"), None)],
)
def test_requests_in_flight_are_counted_only_above_the_memory_threshold(
    monkeypatch: pytest.MonkeyPatch, memory: int | OSError, found: int | None
) -> None:
    """Every count walks the kernel's whole table of connections."""
    transport = Fake()

    def held(_unit: str) -> int:
        if isinstance(memory, OSError):
            raise memory
        return memory

    monkeypatch.setattr(transport, "memory_held", held)
    monkeypatch.setattr(transport, "work_in_flight", lambda *_: 3)
    seen = observed("work", transport)
    assert (seen.outcome, seen.found) == (OK, found)


def test_a_failing_probe_is_retried_quickly_until_the_fall_count() -> None:
    pace = Pace(interval=0.2, timeout=0.25, retry=0.05, fall=2, fall_timeout=3, rise=3)
    assert [next_after(pace, n) for n in range(5)] == [0.2, 0.05, 0.05, 0.2, 0.2]


def test_two_members_also_probe_the_tie_breaker() -> None:
    two = make(members=RAW["members"][:2], tie_breakers=[{"address": "192.0.2.9", "port": 53}])
    assert "tie:192.0.2.9:53" in [p.check for p in gather.probes_for(two, Fake())]


def test_a_hanging_probe_times_out_without_delaying_other_probes() -> None:
    release = threading.Event()
    pace = Pace(interval=0.02, timeout=0.05, retry=0.02, fall=1, fall_timeout=1, rise=1)

    def hang() -> None:
        release.wait()

    hangs = Probe("hangs", pace, hang)
    healthy = Probe("well", pace, lambda: None)
    board = Board((hangs, healthy), boottime)
    start((hangs, healthy), board, boottime)
    seen: list[Observation] = []

    def of(check: str) -> list[Outcome]:
        return [o.outcome for o in seen if o.check == check]

    end = time.monotonic() + 30
    while (len(of("well")) < 5 or not of("hangs")) and time.monotonic() < end:
        seen += board.collect(0.05)
    release.set()
    assert len(of("well")) >= 5 and OK in of("well")
    assert set(of("hangs")) == {TIMED_OUT}


def test_a_failure_wakes_the_loop_but_a_success_does_not() -> None:
    pace = Pace(interval=99, timeout=99, retry=99, fall=1, fall_timeout=1, rise=1)
    probes_ = tuple(Probe(name, pace, lambda: None) for name in ("one", "two"))
    board = Board(probes_, boottime)
    board.post(Observation("one", boottime(), OK))
    begun = time.monotonic()
    threading.Timer(0.05, board.post, [Observation("two", boottime(), OK)]).start()
    assert [o.check for o in board.collect(0.2)] == ["one", "two"]
    assert time.monotonic() - begun >= 0.2

    board.post(Observation("one", boottime(), FAILED))
    assert len(board.collect(60)) == 1, "a failure between two decisions must end the next wait"
    threading.Timer(0.05, board.post, [Observation("two", boottime(), TIMED_OUT)]).start()
    assert len(board.collect(60)) == 1, "a failure during the wait must end it"
    assert time.monotonic() - begun < 30


def test_no_probe_is_overdue_after_a_freeze() -> None:
    now = [1000.0]
    pace = Pace(interval=0.2, timeout=0.3, retry=0.2, fall=1, fall_timeout=1, rise=1)
    board = Board((Probe("one", pace, lambda: None),), lambda: now[0])
    now[0] += 0.9
    assert [o.detail for o in board.collect(0.0)] == ["probe hangs"]
    now[0] += 60
    assert board.collect(0.0) == []


@pytest.fixture
def listener() -> Iterator[socket.socket]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server


def serve_once(listener: socket.socket, answer: bytes, pause: float = 0.0) -> int:
    """Accept one connection, wait, answer, close; returns the port."""

    def serve() -> None:
        connection, _ = listener.accept()
        with connection, suppress(OSError):
            connection.settimeout(pause or 0.05)
            with suppress(TimeoutError):
                connection.recv(1000)
            connection.sendall(answer)

    threading.Thread(target=serve, daemon=True).start()
    return int(listener.getsockname()[1])


def test_http_get_reads_status_and_body_from_a_real_socket(listener: socket.socket) -> None:
    port = serve_once(listener, b"HTTP/1.1 200 OK\r\n\r\nhello")
    reply = probes.http_get(f"http://127.0.0.1:{port}/x", 2.0, want_body=True)
    assert (reply.status, reply.body) == (200, b"hello")


def test_a_non_http_response_is_a_connection_error(listener: socket.socket) -> None:
    port = serve_once(listener, b"220 smtp ready\r\n")
    with pytest.raises(ConnectionError, match="no HTTP answer"):
        probes.http_get(f"http://127.0.0.1:{port}/", 2.0)


def test_a_frozen_server_accepts_but_times_out(listener: socket.socket) -> None:
    port = listener.getsockname()[
        1
    ]  # the kernel completes the handshake although the process never accepts
    begun = time.monotonic()
    with pytest.raises(TimeoutError):
        probes.http_get(f"http://127.0.0.1:{port}/", 0.2)
    assert time.monotonic() - begun < 30, "the probe ignored its timeout"


def test_the_tcp_probe_fails_when_the_proxy_closes_at_once(listener: socket.socket) -> None:
    port = serve_once(listener, b"")
    with pytest.raises(ConnectionResetError):
        probes.tcp_stays_open("127.0.0.1", port, 1.0)
    serve_once(listener, b"", pause=0.5)
    probes.tcp_stays_open("127.0.0.1", port, 1.0)


@pytest.mark.parametrize("answer", [b"+PONG\r\n", b"-NOAUTH Authentication required.\r\n"])
def test_the_valkey_probe_accepts_pong_and_noauth(listener: socket.socket, answer: bytes) -> None:
    probes.resp_ping("127.0.0.1", serve_once(listener, answer), 1.0)


@pytest.mark.parametrize("answer", [b"", b"-LOADING dataset\r\n", b"HTTP/1.1 400\r\n"])
def test_the_valkey_probe_rejects_other_responses(listener: socket.socket, answer: bytes) -> None:
    with pytest.raises(ConnectionError):
        probes.resp_ping("127.0.0.1", serve_once(listener, answer), 1.0)


def test_a_refused_connection_counts_as_a_reachable_host(listener: socket.socket) -> None:
    port = listener.getsockname()[1]
    listener.close()
    probes.host_answers("127.0.0.1", port, 0.5)


FIB = """Main:
  +-- 0.0.0.0/0 3 0 5
     |-- 192.0.2.100
        /32 link UNICAST
Local:
     |-- 192.0.2.10
        /32 host LOCAL
"""


@pytest.mark.parametrize(
    ("addresses", "present"),
    [
        (("192.0.2.10",), True),
        (("192.0.2.1",), False),
        (("192.0.2.100",), False),  # a route to it, not the address
        (("2001:db8::100",), True),
        (("2001:db8::10",), False),
        ((), False),
    ],
)
def test_only_locally_assigned_addresses_count_as_present(
    tmp_path: Path, addresses: tuple[str, ...], present: bool
) -> None:
    (tmp_path / "fib_trie").write_text(FIB)
    (tmp_path / "if_inet6").write_text("20010db8000000000000000000000100 02 40 00 80 eth0\n")
    assert probes.address_present(addresses, tmp_path) is present


@pytest.mark.parametrize(
    ("text", "weight"),
    [("22\n", 22), (None, None), ("", 1), ("much", 1), ("0", 1), ("-3", 1), ("100", 99), ("é", 1)],
)
def test_the_canary_weight_is_clamped_and_invalid_content_gives_1(
    tmp_path: Path, text: str | None, weight: int | None
) -> None:
    paths = {**RAW["paths"], "canary_file": str(tmp_path / "canary")}
    if text is not None:
        (tmp_path / "canary").write_text(text, encoding="utf-8")
    assert gather.read_local_facts(config.parse(raw(paths=paths))).canary_weight == weight


def test_the_maintenance_file_turns_maintenance_on(tmp_path: Path) -> None:
    paths = {**RAW["paths"], "maintenance_file": str(tmp_path / "maintenance")}
    settings = config.parse(raw(paths=paths))
    assert not gather.read_local_facts(settings).maintenance
    (tmp_path / "maintenance").touch()
    assert gather.read_local_facts(settings).maintenance
