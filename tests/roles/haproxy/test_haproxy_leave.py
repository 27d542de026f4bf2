"""A real HAProxy closes its client connections before the VIP moves away."""

from __future__ import annotations

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.real_haproxy import ENDLESS, Edge, edge


@pytest.fixture
def found(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Edge]:
    with edge(tmp_path_factory.mktemp("edge")) as running:
        yield running


def test_responses_have_connection_close_while_leaving(found: Edge) -> None:
    assert "connection" not in found.client.get("/x").headers
    found.command.order("leave clients 30")
    assert found.client.get("/x").headers["connection"] == "close"
    found.command.order("leave clients 0")
    assert "connection" not in found.client.get("/x").headers


def test_leave_waits_for_requests_in_flight(
    found: Edge, capsys: pytest.CaptureFixture[str]
) -> None:
    found.langflow.delay_s = 1
    with ThreadPoolExecutor() as pool:
        request = pool.submit(found.client.post, "/api/v1/run/x", json={})
        while not found.command.in_flight(found.command.ask("show stat")):
            assert not request.done()
        assert found.command.main(["leave", "10"]) == 0
        assert request.result(5).headers["connection"] == "close"
    assert capsys.readouterr().err == ""


def test_leave_stops_waiting_for_an_endless_stream_at_the_timeout(
    found: Edge, capsys: pytest.CaptureFixture[str]
) -> None:
    with found.client.stream("GET", ENDLESS) as stream:
        heartbeats = stream.iter_raw()
        assert any(b"heartbeat" in piece for piece in heartbeats)
        started = time.monotonic()
        assert found.command.main(["leave", "0.3"]) == 0
        assert time.monotonic() - started >= 0.3
    assert capsys.readouterr().err == "1 requests still in flight after 0.3 s\n"


@pytest.mark.parametrize("seconds", ["-1", "31", "soon"])
def test_leave_rejects_an_invalid_duration(found: Edge, seconds: str) -> None:
    assert "0 to 30" in found.command.ask(f"leave clients {seconds}")
