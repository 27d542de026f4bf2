"""Any response from a host is a sign of life. A local error counts neither as that nor as silence."""

from __future__ import annotations

import errno
import socket
import time
from collections.abc import Iterator
from itertools import count
from types import SimpleNamespace

import pytest
from langflow_ha.node.lib.probing.reach import who_answers

NOWHERE = ("192.0.2.1", 9)
"""TEST-NET-1, which is unroutable or silent on any machine."""


@pytest.fixture
def listening() -> Iterator[int]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield int(server.getsockname()[1])


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return int(server.getsockname()[1])


def test_an_open_port_counts_as_reachable(listening: int) -> None:
    assert who_answers([("127.0.0.1", listening)], 1.0) == f"127.0.0.1 port {listening}"


def test_a_refused_connection_counts_as_reachable() -> None:
    port = free_port()
    assert who_answers([("127.0.0.1", port)], 1.0) == f"127.0.0.1 port {port}"


def test_one_reachable_address_is_enough(listening: int) -> None:
    targets = [("127.0.0.1", listening), NOWHERE]
    assert who_answers([*targets], 1.0) and who_answers(reversed(targets), 1.0)


def test_a_silent_host_is_unreachable_after_the_timeout() -> None:
    begun = time.monotonic()
    with socket.create_server(("127.0.0.1", 0), backlog=1) as full:
        port = full.getsockname()[1]
        waiting = []
        for _ in range(4):  # a full backlog drops packets, like a dead host
            link = socket.socket()
            link.setblocking(False)
            link.connect_ex(("127.0.0.1", port))
            waiting.append(link)
        assert who_answers([("127.0.0.1", port)], 0.3) == ""
        for link in waiting:
            link.close()
    assert time.monotonic() - begun < 30, (
        "the probe must use its own timeout, not the kernel's two minutes"
    )


def test_no_route_to_host_counts_as_unreachable(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(socket.socket, "connect_ex", lambda *_: errno.EHOSTUNREACH)
    assert who_answers([("127.0.0.1", 1), ("::1", 1)], 0.2) == ""


def test_a_local_socket_error_is_raised(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(socket.socket, "connect_ex", lambda *_: errno.EPERM)
    with pytest.raises(OSError, match="EPERM"):
        who_answers([("127.0.0.1", 1)], 0.2)


def test_an_answer_counts_although_the_prober_was_stalled_past_its_timeout(listening, monkeypatch):
    clock = SimpleNamespace(monotonic=count(step=10).__next__)
    monkeypatch.setattr("langflow_ha.node.lib.probing.reach.time", clock)
    assert who_answers([("127.0.0.1", listening)], 1.0)
