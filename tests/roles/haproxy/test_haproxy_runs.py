"""Which requests count as runs, and which of LangFlow's errors say that a run did not start."""

from __future__ import annotations

import json

import pytest

from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import edge, until


@pytest.fixture(scope="module")
def found(tmp_path_factory):
    with edge(tmp_path_factory.mktemp("runs"), 2) as running:
        yield running


@pytest.mark.parametrize(
    ("path", "body", "backend"),
    [
        ("/api/v1/mcp/streamable", {"method": "initialize"}, "langflow"),
        ("/api/v1/mcp/project/1/streamable", {"method": "tools/list"}, "langflow"),
        ("/api/v1/mcp/", {"method": "ping"}, "langflow_sticky"),
        ("/api/v1/mcp/streamable", {"method": "tools/call"}, "langflow_runs"),
        ("/api/v1/mcp/streamable", [{"method": "ping"}], "langflow_runs"),
        ("/api/v1/run/f", {"method": "ping", "mode": "background"}, "langflow_runs"),
        ("/api/v2/workflows", {"mode": "sync"}, "langflow_runs"),
        ("/api/v2/workflows", {"mode": "background", "x": "x" * 40000}, "langflow_runs_submit"),
        ("/api/v1/webhook/f", {}, "langflow_runs_submit"),
    ],
)
def test_only_requests_that_execute_a_flow_take_its_slot(found, path, body, backend):
    trace = found.client.post(path, json=body).headers["x-trace-id"]
    assert found.line_of(trace)["backend"].removesuffix("_alive") == backend


@pytest.mark.parametrize("policy", ["balance", "prefer_local"])
def test_a_live_node_that_is_not_ready_gets_no_run_webhook_or_login_check(tmp_path, policy):
    settings = {"haproxy_small_body_bytes": 10, "haproxy_admission_target_lag_ms": 5000}
    with edge(tmp_path, 2, haproxy_backend_policy=policy, **settings) as found:
        found.langflow.ready = False
        until(lambda: found.stats("langflow")["status"] == "DOWN", "n1 is not ready")
        for path in ("/api/v1/run/f", "/api/v1/webhook/f") * 4:
            answer = found.client.post(path, content="x" * 20, headers={"authorization": TOKEN})
            assert answer.headers["x-node"] == "n2"
        assert [node.seen["/api/v1/users/whoami"] for node in found.nodes] == [0, 8]


def test_a_cookie_does_not_pin_background_runs(found):
    request = {"json": {"mode": "background"}, "headers": {"cookie": "LANGFLOW_NODE=n1"}}
    answers = [found.client.post("/api/v2/workflows", **request) for _ in range(4)]
    assert {answer.headers["x-node"] for answer in answers} == {"n1", "n2"}


@pytest.mark.parametrize(
    ("status", "body", "headers", "expected"),
    [
        (503, {"detail": "The backlog is full."}, {"retry-after": "30"}, (503, "30")),
        (503, {"detail": "Job queue is temporarily unavailable."}, {}, (503, "5")),
        (503, {"detail": {"code": "DATABASE_ERROR"}}, {}, (502, None)),
        (500, {"message": "NOREPLICAS Not enough good replicas to write."}, {}, (500, None)),
        (401, {"detail": "Token authentication failed"}, {}, (503, "5")),
        (403, {"detail": "API key authentication failed"}, {}, (503, "5")),
        (401, {"detail": "The provider's authentication failed"}, {}, (401, None)),
    ],
)
@pytest.mark.parametrize("mode", ["sync", "background"])
def test_503_is_only_for_runs_that_did_not_start(found, mode, status, body, headers, expected):
    path = "/api/v2/workflows/"
    for node in found.nodes:
        node.errors[path], node.seen[path] = (status, json.dumps(body).encode(), headers), 0
    answer = found.client.post(path, json={"mode": mode})
    assert (answer.status_code, answer.headers.get("retry-after")) == expected
    assert sum(node.seen[path] for node in found.nodes) == 1
