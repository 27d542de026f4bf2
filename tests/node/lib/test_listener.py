"""The daemons' HTTP listener: no client blocks another."""

from __future__ import annotations

import socket
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress

import pytest
from langflow_ha.node.lib import listener
from langflow_ha.node.lib.http import LONGEST_REQUEST, MOST_CONNECTIONS

LARGE = bytes(range(256)) * 65536
"""Larger than a connection's socket buffers."""
PAGES = {b"/small": b"small", b"/large": LARGE}
Say = Callable[[bytes], socket.socket]


@pytest.fixture
def say(monkeypatch: pytest.MonkeyPatch) -> Iterator[Say]:
    """Send data to a listener whose timeout is longer than its clients'."""
    monkeypatch.setattr(listener, "REQUEST_TIMEOUT", 60.0)
    server = listener.Listener(lambda _, path: PAGES[path])
    port = server.listen("127.0.0.1", 0)
    server.run()
    with ExitStack() as links:

        def connect(words: bytes) -> socket.socket:
            link = links.enter_context(socket.create_connection(("127.0.0.1", port), 10))
            link.sendall(words)
            return link

        yield connect
    server.stop()


def get(path: str) -> bytes:
    return f"GET {path} HTTP/1.1\r\n\r\n".encode()


def read_response(link: socket.socket) -> bytes:
    with suppress(ConnectionResetError), link.makefile("rb") as stream:
        return stream.read()
    return b""


def test_a_request_may_come_in_pieces(say: Say) -> None:
    link = say(get("/small?x=1")[:-1])
    assert read_response(say(get("/small"))) == b"small"
    link.sendall(b"\n")
    assert read_response(link) == b"small"


def test_a_slow_reader_blocks_no_other_client_and_gets_the_full_response(say: Say) -> None:
    late = say(get("/large"))
    assert read_response(say(get("/small"))) == b"small"
    assert read_response(late) == LARGE


def test_slow_clients_are_limited_and_do_not_block_a_complete_request(say: Say) -> None:
    for _ in range(MOST_CONNECTIONS):
        say(b"GET")
    assert read_response(say(b"GET")) == b""
    assert read_response(say(get("/small"))) == b"small"


def test_an_incomplete_request_is_closed_after_the_timeout(
    say: Say, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(listener, "REQUEST_TIMEOUT", 0.2)
    began = time.monotonic()
    assert read_response(say(b"GET")) == b""
    assert time.monotonic() - began >= 0.2


def test_an_oversized_request_is_dropped(say: Say) -> None:
    assert read_response(say(b"x" * (LONGEST_REQUEST + 1))) == b""


def test_a_handler_exception_is_logged_and_the_listener_keeps_serving(
    say: Say, capsys: pytest.CaptureFixture[str]
) -> None:
    assert read_response(say(get("/bug"))) == b""
    assert "KeyError" in capsys.readouterr().err
    assert read_response(say(get("/small"))) == b"small"
