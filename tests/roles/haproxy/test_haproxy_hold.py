"""API requests wait during a switchover and while there is no primary, in a real HAProxy."""

from __future__ import annotations

import time
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest

from tests.support.real_haproxy import ENDLESS, Edge, edge, free_port, until

API = "/api/v1/flows/"


@pytest.fixture(scope="module")
def held(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Edge]:
    with edge(tmp_path_factory.mktemp("edge")) as found:
        yield found


def post_async(pool: ThreadPoolExecutor, found: Edge, path: str = API) -> Future[httpx.Response]:
    return pool.submit(found.client.post, path, json={})


def test_api_requests_are_queued_until_the_hold_is_released(held: Edge) -> None:
    with ThreadPoolExecutor() as pool:
        held.command.hold(10)
        waiting = [post_async(pool, held) for _ in range(3)]
        assert held.client.get("/a/page").status_code == 200
        time.sleep(0.3)
        assert not any(request.done() for request in waiting)
        held.command.hold(0)
        assert [request.result(5).status_code for request in waiting] == [200] * 3


def test_hold_waits_a_limited_time_for_runs_in_flight_but_not_for_open_streams(tmp_path):
    run = "/api/v1/run/some-flow"
    with edge(tmp_path) as found, ThreadPoolExecutor() as pool, found.client.stream("GET", ENDLESS):
        found.langflow.model_answers.clear()
        running = post_async(pool, found, run)
        until(lambda: found.langflow.seen[run], "the run has begun")
        found.command.hold(30)
        assert not running.done()
        found.command.FINISH_SECONDS = 30
        holding = pool.submit(found.command.hold, 30)
        time.sleep(0.3)
        waited = not holding.done()
        found.langflow.model_answers.set()
        holding.result(20)
        assert waited and running.result().status_code == 200


def test_hold_does_not_wait_for_a_long_run_which_still_counts_as_load(tmp_path, capsys):
    run = "/api/v1/run/some-flow"
    with edge(tmp_path) as found, ThreadPoolExecutor() as pool:
        found.command.FINISH_SECONDS, found.command.LONG_SECONDS = 30, 2

        def load():
            assert found.command.main(["load"]) == 0
            return int(capsys.readouterr().out)

        until(lambda: load() == 0, "the balancer is idle")
        found.langflow.model_answers.clear()
        running = pool.submit(found.client.post, run, json={}, timeout=60)
        try:
            until(lambda: found.langflow.seen[run], "the run has begun")
            pool.submit(found.command.hold, 30).result(20)
            assert not running.done() and load() > 0
        finally:
            found.langflow.model_answers.set()
        assert running.result().status_code == 200


def test_hold_expires_if_it_is_not_released(held: Edge) -> None:
    started = time.monotonic()
    held.command.hold(0.5)
    assert held.client.post(API, json={}).status_code == 200
    assert 0.4 < time.monotonic() - started < 5


def test_hold_ends_when_langflow_becomes_ready_again(held: Edge) -> None:
    with ThreadPoolExecutor() as pool:
        held.command.hold(30)
        waiting = post_async(pool, held)
        held.langflow.ready = False
        while "DOWN" not in held.command.servers("n1")["langflow"]["status"]:
            time.sleep(0.05)
        assert not waiting.done()
        held.langflow.ready = True
        assert waiting.result(10).status_code == 200
        assert held.client.post(API, json={}, timeout=5).status_code == 200


@pytest.mark.parametrize("seconds", ["-1", "31", "soon"])
def test_hold_rejects_an_invalid_duration(held: Edge, seconds: str) -> None:
    assert "0 to 30" in held.command.ask(f"hold requests {seconds}")


def lose_primary(found: Edge) -> None:
    found.langflow.primary = False
    until(lambda: found.stats("database")["status"] == "DOWN", "the balancer sees the outage")


def test_writes_wait_for_the_next_primary_and_run_once(tmp_path: Path) -> None:
    with edge(tmp_path, haproxy_database_wait_seconds=30) as found, ThreadPoolExecutor() as pool:
        lose_primary(found)
        waiting = [post_async(pool, found) for _ in range(3)]
        assert found.client.get("/a/page").status_code == 200
        time.sleep(0.3)
        assert found.langflow.seen[API] == 0
        found.langflow.primary = True
        assert [request.result().status_code for request in waiting] == [200] * 3
        assert found.langflow.seen[API] == 3


def test_wait_for_a_primary_times_out_with_503(tmp_path: Path) -> None:
    with edge(tmp_path, haproxy_database_wait_seconds=1) as found:
        lose_primary(found)
        answer = found.client.post(API, json={})
        assert (answer.status_code, answer.headers["retry-after"]) == (503, "5")
        assert found.langflow.seen[API] == 0


def test_requests_over_the_waiting_limit_get_503(tmp_path: Path) -> None:
    settings = {"haproxy_database_wait_seconds": 30, "haproxy_max_waiting_requests": 2}
    with edge(tmp_path, **settings) as found, ThreadPoolExecutor(5) as pool:
        lose_primary(found)
        requests = [post_async(pool, found) for _ in range(5)]
        until(lambda: sum(request.done() for request in requests) >= 3, "the surplus is shed")
        found.langflow.primary = True
        assert sorted(r.result().status_code for r in requests) == [200, 200, 503, 503, 503]


def test_balancer_keeps_serving_if_no_backend_proxy_is_reachable(tmp_path: Path) -> None:
    with edge(
        tmp_path, haproxy_database_probe_port=free_port(), haproxy_database_wait_seconds=1
    ) as found:
        lose_primary(found)
        assert found.client.post(API, json={}).status_code == 200
