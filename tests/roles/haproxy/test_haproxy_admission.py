"""Admission control, in a real HAProxy."""

from __future__ import annotations

import time
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from tests.support.fake_langflow import LOCKED_FLOW
from tests.support.real_haproxy import BURST_SECONDS, edge, until

RUN = "/api/v1/run/some-flow"
# So high that a busy test machine does not look like a lagging LangFlow.
TOLERANT = {"haproxy_admission_target_lag_ms": 5000, "haproxy_run_queue_timeout_ms": 25000}


def limit(found):
    return int(found.stats("langflow_runs")["slim"] or 0)


def queued(found, backends=("langflow_runs", "langflow_runs_alive")):
    return sum(int(found.stats(backend, "BACKEND")["qcur"]) for backend in backends)


def test_runs_that_only_wait_for_a_model_are_all_admitted(tmp_path):
    with edge(tmp_path, **TOLERANT) as found, ThreadPoolExecutor(40) as pool:
        until(lambda: limit(found) == 16, "an idle node has its first limit")
        found.langflow.model_answers.clear()
        runs = []

        def all_admitted():
            return found.langflow.seen[RUN] == len(runs)

        for _ in range(8):
            runs += [pool.submit(found.client.post, RUN, json={}) for _ in range(5)]
            until(all_admitted, "the limit has followed the load")
        found.langflow.model_answers.set()
        assert {run.result().status_code for run in runs} == {200}


def test_a_lagging_node_sheds_runs_serves_the_rest_and_recovers(tmp_path):
    settings = {"haproxy_run_queue_timeout_ms": 60000}
    with edge(tmp_path, **settings) as found, ThreadPoolExecutor(10) as pool:
        found.langflow.model_answers.clear()
        found.langflow.lag_s = 0.5
        admitted = [pool.submit(found.client.post, RUN, json={}) for _ in range(2)]
        until(lambda: found.langflow.seen[RUN] == 2 and limit(found) <= 2, "the limit has fallen")
        admitted += [pool.submit(found.client.post, RUN, json={}) for _ in range(6)]
        until(lambda: queued(found) == 6, "the queue is full")
        time.sleep(BURST_SECONDS)

        for path in (RUN, "/api/v2/workflows", "/api/v1/build/some-flow/flow"):
            shed = found.client.post(path, json={})
            assert (shed.status_code, shed.headers["retry-after"]) == (503, "5"), path
            assert shed.headers["content-type"] == "application/json"
        assert found.langflow.seen[RUN] == 2
        assert found.stats("langflow_shed", "BACKEND")["econ"] == "3"
        for path in ("/api/v1/login", "/api/v1/flows/", "/api/v2/workflows/stop"):
            assert found.client.post(path, json={}).status_code == 200, path

        found.langflow.lag_s = 0
        found.langflow.model_answers.set()
        assert {run.result().status_code for run in admitted} == {200}
        until(lambda: limit(found) == 16, "the limit is back")
        assert found.client.post("/api/v1/build/some-flow/flow", json={}).status_code == 200


def test_a_starved_node_queues_only_the_runs_that_it_can_start_soon(tmp_path):
    settings = {"haproxy_run_queue_timeout_ms": 60000}
    with edge(tmp_path, **settings) as found, ThreadPoolExecutor(10) as pool:
        found.langflow.model_answers.clear()
        found.langflow.lag_s = 0.5
        runs = [pool.submit(found.client.post, RUN, json={}, timeout=60) for _ in range(2)]
        until(lambda: found.langflow.seen[RUN] == 2 and limit(found) <= 2, "the limit has fallen")
        time.sleep(13)
        runs.append(pool.submit(found.client.post, RUN, json={}))
        until(lambda: queued(found) == 1, "a run waits")
        shed = found.client.post(RUN, json={})
        assert (shed.status_code, shed.headers["retry-after"]) == (503, "5")

        found.langflow.lag_s = 0
        found.langflow.model_answers.set()
        assert {run.result().status_code for run in runs} == {200}


def test_a_node_that_has_held_many_waiting_runs_keeps_its_queue_while_it_lags(tmp_path):
    settings = {"haproxy_run_queue_timeout_ms": 60000, "haproxy_admission_target_lag_ms": 1000}
    with edge(tmp_path, **settings) as found, ThreadPoolExecutor(16) as pool:
        until(lambda: limit(found) == 16, "an idle node has its first limit")

        def send(count):
            return [pool.submit(found.client.post, RUN, json={}, timeout=90) for _ in range(count)]

        found.langflow.model_answers.clear()
        runs = send(16)
        time.sleep(6)
        found.langflow.lag_s = 1.2
        time.sleep(2)
        found.langflow.model_answers.set()
        assert {run.result().status_code for run in runs} == {200}

        found.langflow.model_answers.clear()
        runs = send(2)
        until(lambda: limit(found) <= 2, "the limit has fallen")
        time.sleep(13 - BURST_SECONDS)
        runs += send(1)
        time.sleep(BURST_SECONDS)
        runs += send(4)
        until(lambda: queued(found) + sum(run.done() for run in runs) >= 4, "the runs are decided")
        found.langflow.model_answers.set()
        assert {run.result().status_code for run in runs} == {200}


def test_a_standing_api_queue_sheds_runs_and_api_requests_but_not_logins_or_health(tmp_path):
    slow = "/api/v1/run/by-get"
    with (
        edge(tmp_path, haproxy_admission_max_in_flight=4, **TOLERANT) as found,
        ThreadPoolExecutor(11) as pool,
    ):
        until(lambda: found.stats("langflow")["slim"] == "4", "the limit is set")
        found.langflow.model_answers.clear()
        waiting = [pool.submit(found.client.get, slow) for _ in range(10)]
        until(lambda: queued(found, ("langflow", "langflow_alive")) >= 6, "requests queue")
        time.sleep(1.6)
        assert found.client.post("/api/v1/flows/", json={}).status_code == 503
        assert found.client.post(RUN, json={}).status_code == 503
        assert found.client.get("/health").status_code == 200
        assert found.client.post("/api/v1/webhook/some-flow", json={}).status_code == 200
        waiting.append(pool.submit(found.client.post, "/api/v1/login"))
        until(lambda: queued(found, ("langflow", "langflow_alive")) >= 7, "the login queues")
        found.langflow.model_answers.set()
        assert {request.result().status_code for request in waiting} == {200}


def test_a_flood_of_health_requests_is_admitted_like_other_requests(tmp_path):
    with edge(tmp_path, **TOLERANT) as found, ThreadPoolExecutor(70) as pool:
        found.langflow.health_answers.clear()
        waiting = [pool.submit(found.client.get, "/health") for _ in range(70)]

        def in_flight():
            return [int(found.stats(name)["scur"]) for name in ("langflow_sticky", "langflow")]

        until(lambda: in_flight() == [64, 6], "the requests beyond the bound take slots")
        found.langflow.health_answers.set()
        assert {request.result().status_code for request in waiting} == {200}


def test_polling_a_background_run_takes_a_slot_but_its_event_stream_does_not(tmp_path):
    with edge(tmp_path, **TOLERANT) as found:

        def backend(path):
            return found.line_of(found.client.get(path).headers["x-trace-id"])["backend"]

        assert backend("/api/v2/workflows?job_id=1") == "langflow"
        assert backend("/api/v2/workflows/1/events") == "langflow_sticky"


def test_saves_of_one_flow_cannot_pile_up_even_if_their_clients_give_up(tmp_path):
    with edge(tmp_path, **TOLERANT) as found:
        found.langflow.row_is_free.clear()
        for number in range(1, 7):
            with pytest.raises(httpx.ReadTimeout):
                found.client.patch(LOCKED_FLOW, json={}, timeout=httpx.Timeout(30, read=0.3))
            until(lambda n=number: found.langflow.seen[LOCKED_FLOW] == n, "the save has arrived")

        for method in ("PATCH", "PUT"):
            shed = found.client.request(method, LOCKED_FLOW, json={})
            assert (shed.status_code, shed.headers["retry-after"]) == (503, "5")
        assert found.langflow.seen[LOCKED_FLOW] == 6
        assert found.client.patch("/api/v1/flows/another", json={}).status_code == 200

        found.langflow.row_is_free.set()
        until(lambda: found.client.patch(LOCKED_FLOW, json={}).is_success, "saves are admitted")


def test_saves_that_waited_for_a_switchover_are_all_admitted(tmp_path):
    with edge(tmp_path, **TOLERANT) as found, ThreadPoolExecutor(10) as pool:
        found.langflow.row_is_free.clear()
        found.command.hold(30)
        saves = [pool.submit(found.client.patch, LOCKED_FLOW, json={}) for _ in range(10)]
        until(lambda: found.command.ask("show sess").count("fe=edge") >= 10, "the saves wait")
        time.sleep(0.5)
        found.command.hold(0)
        until(lambda: found.langflow.seen[LOCKED_FLOW] == 10, "the saves have arrived")
        found.langflow.row_is_free.set()
        assert {save.result().status_code for save in saves} == {200}


def test_requests_that_waited_for_a_failover_are_not_shed_by_the_queue_that_it_left(tmp_path):
    api = ("langflow", "langflow_alive")
    settings = {"haproxy_admission_max_in_flight": 4, "haproxy_database_wait_seconds": 30}
    with edge(tmp_path, **settings, **TOLERANT) as found, ThreadPoolExecutor(32) as pool:
        until(lambda: found.stats("langflow")["slim"] == "4", "the limit is set")
        # These requests are stuck in LangFlow during the outage, and hold every slot.
        found.langflow.model_answers.clear()
        earlier = [pool.submit(found.client.get, "/api/v1/run/by-get") for _ in range(5)]
        until(lambda: queued(found, api) >= 1, "a request queues")
        found.langflow.primary = False
        until(lambda: found.stats("database")["status"] == "DOWN", "the balancer sees the outage")
        paths = ["/api/v1/flows/"] * 12 + [RUN] * 14
        held = [pool.submit(found.client.post, path, json={}) for path in paths]
        # On a slow machine, the queued request may have timed out by now.
        until(lambda: found.command.ask("show sess").count("fe=edge") >= 30, "the requests wait")
        time.sleep(1.6)

        found.langflow.primary = True
        until(lambda: queued(found) >= 8 or any(r.done() for r in held), "they are released")
        found.langflow.model_answers.set()
        assert [request.result().status_code for request in held] == [200] * len(paths)
        assert found.langflow.seen[RUN] == 14
        assert all(request.result().is_success for request in earlier[:4])


def test_a_failover_during_overload_keeps_the_limit_and_sheds_what_cannot_start(tmp_path):
    settings = {
        "haproxy_admission_max_in_flight": 4,
        "haproxy_database_wait_seconds": 30,
        "haproxy_run_queue_timeout_ms": 1000,
    }
    with edge(tmp_path, **TOLERANT | settings) as found, ThreadPoolExecutor(44) as pool:
        until(lambda: limit(found) == 4, "the limit is set")
        found.langflow.model_answers.clear()
        running = [pool.submit(found.client.post, RUN, json={}) for _ in range(4)]
        until(lambda: found.langflow.seen[RUN] == 4, "runs hold every slot")
        found.langflow.primary = False
        until(lambda: found.stats("database")["status"] == "DOWN", "the balancer sees the outage")
        held = [pool.submit(found.client.post, RUN, json={}) for _ in range(40)]
        until(lambda: found.command.ask("show sess").count("fe=edge") >= 44, "the requests wait")

        found.langflow.primary = True
        answers = {(r.result().status_code, r.result().headers.get("retry-after")) for r in held}
        assert answers == {(503, "5")}
        assert found.client.get("/api/v1/flows/").status_code == 200
        found.langflow.model_answers.set()
        assert [run.result().status_code for run in running] == [200] * 4
        assert found.client.post(RUN, json={}).status_code == 200
        assert found.langflow.seen[RUN] == 5


def test_admission_limit_is_capped_by_max_in_flight(tmp_path):
    with edge(tmp_path, haproxy_admission_max_in_flight=5) as found:
        until(lambda: limit(found) == 5, "the limit is the bound")


def test_admission_control_can_be_turned_off(tmp_path):
    with edge(tmp_path, haproxy_admission_control=False) as found:
        assert found.client.post("/api/v1/webhook/some-flow", json={}).status_code == 200
        assert limit(found) == 0
