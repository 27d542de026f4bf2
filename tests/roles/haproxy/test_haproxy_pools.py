"""Pools in a real HAProxy. The first letter of a node's name is that of its pool."""

from __future__ import annotations

import re
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from http.cookiejar import CookieJar, DefaultCookiePolicy

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import BURST_SECONDS, ENDLESS, edge, rendered, until

POOLS = {"editor": ["e1", "e2"], "runner": ["r1", "r2"], "worker": ["w1"]}
SMALL = {"editor": ["e1"], "runner": ["r1"]}
RUN, WORKFLOWS, FLOWS = "/api/v1/run/some-flow", "/api/v2/workflows", "/api/v1/flows/"
BACKGROUND = {"flow_id": "f", "mode": "background"}
BROWSER = {"cookie": "access_token_lf=t"}


@contextmanager
def pooled(directory, pools=POOLS, **changes):
    names = [name for members in pools.values() for name in members]
    with edge(directory, names=names, haproxy_pools=pools, **changes) as found:
        found.client.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[]))
        yield found


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    # So that a busy test machine does not look like a lagging LangFlow.
    with pooled(tmp_path_factory.mktemp("pools"), haproxy_admission_target_lag_ms=5000) as found:
        yield found


def node_of(found, method, path, **options):
    """Return the node that answers, or the status if none does."""
    with found.client.stream(method, path, **options) as answer:
        return answer.headers.get("x-node", str(answer.status_code))


def fake(found, name):
    return next(node for node in found.nodes if node.name == name)


def stop(found, pool, *names):
    for name in names:
        fake(found, name).alive = False
    for backend in (f"langflow_{pool}", f"langflow_alive_{pool}"):
        until(lambda b=backend: found.stats(b, "BACKEND")["act"] == "0", f"{backend} is down")


def test_every_route_of_the_pinned_release_reaches_its_pool(shared):
    topology = (ROOT / "playbooks/group_vars/all/topology.yml").read_text("utf-8")
    version = re.search(r"langflow_version \| default\('(.+?)'\)", topology)[1]
    routes = yaml.safe_load((ROOT / f"tests/data/routes-{version}.yml").read_text("utf-8"))
    expected = {route: pool[0] for pool, listed in routes.items() for route in listed}
    assert routes.keys() == POOLS.keys()
    reached = {}
    for route in expected:
        method, path = re.sub(r"{.*?}", "x", route).split()
        reached[route] = node_of(shared, method, path, headers={"x-api-key": "k"})[0]
    # The fake answers this one without its name.
    del reached["GET /api/v1/users/whoami"], expected["GET /api/v1/users/whoami"]
    assert shared.line_of("whoami")["backend"] == "langflow_editor"
    assert reached == expected


@pytest.mark.parametrize(
    ("path", "options", "pool"),
    [
        (WORKFLOWS, {"json": {"mode": "stream"}}, "runner"),
        (WORKFLOWS, {"json": BACKGROUND}, "worker"),
        (
            WORKFLOWS,
            {"json": {"tweaks": BACKGROUND, "input_value": '"mode":"background"'}},
            "runner",
        ),
        (WORKFLOWS, {"content": b"{not json"}, "runner"),
        (WORKFLOWS, {"json": BACKGROUND | {"input_value": "x" * 50_000}}, "worker"),
        (WORKFLOWS, {"json": {"input_value": "x" * 100_000} | BACKGROUND}, "runner"),
        (WORKFLOWS, {"headers": {"x-langflow-pool": "worker"}}, "worker"),
        (WORKFLOWS, {"headers": {"x-langflow-pool": "nonsense"}}, "runner"),
        (WORKFLOWS, {"headers": BROWSER, "json": {"mode": "stream"}}, "editor"),
        (WORKFLOWS, {"headers": BROWSER, "json": BACKGROUND}, "editor"),
        (WORKFLOWS, {"headers": BROWSER | {"x-api-key": "k"}}, "runner"),
        (f"{WORKFLOWS}?x-api-key=k", {"headers": BROWSER}, "runner"),
        (f"{WORKFLOWS}/public", {"headers": BROWSER}, "runner"),
        (RUN, {"headers": BROWSER}, "runner"),
        (RUN, {"headers": {"x-langflow-node": "nobody"}}, "runner"),
        # The OpenAPI document leaves these out.
        ("/api/v1/mcp/streamable", {}, "runner"),
        ("/api/v1/mcp/project/p/streamable/", {}, "runner"),
        ("/api/v1/mcp/project/p", {}, "editor"),
        ("/api/v1/build_public_tmp/f/flow", {}, "runner"),
        ("/api/v1/build/f/flow", {}, "editor"),
        ("/api/v1/triggers/ingress/slack/p", {}, "runner"),
        ("/api/v1/a2a/f/jsonrpc", {}, "runner"),
        ("/api/v1/login", {}, "editor"),
    ],
)
def test_a_post_reaches_its_pool(shared, path, options, pool):
    assert node_of(shared, "POST", path, **options) in POOLS[pool]


def test_a_named_node_is_reached_in_any_pool(shared):
    for name in ("e2", "r1", "w1"):
        for method, path in (("POST", RUN), ("GET", FLOWS)):
            assert node_of(shared, method, path, headers={"x-langflow-node": name}) == name


def test_a_run_does_not_replace_the_cookie_of_the_editor(shared):
    assert shared.client.post(WORKFLOWS).headers["set-cookie"].startswith("LANGFLOW_NODE_RUNNER=r")
    editor = {"cookie": "access_token_lf=t; LANGFLOW_NODE=e2"}
    assert {node_of(shared, "POST", WORKFLOWS, headers=editor) for _ in range(4)} == {"e2"}


def test_webhooks_follow_an_open_feed_to_its_editor(shared):
    with shared.client.stream("GET", ENDLESS) as feed:
        assert feed.headers["x-node"] in POOLS["editor"]
        assert node_of(shared, "POST", "/api/v1/webhook/some-flow") == feed.headers["x-node"]


def test_the_login_of_an_upload_is_checked_in_its_own_pool(shared):
    def checks():
        return {node.name[0] for node in shared.nodes if node.seen.pop("/api/v1/users/whoami", 0)}

    checks()
    for _ in range(6):
        upload = {"content": b"x" * 2_200_000, "headers": {"authorization": TOKEN}}
        assert node_of(shared, "POST", "/api/v2/files", **upload) in POOLS["editor"]
    assert checks() == {"e"}


def test_full_runners_shed_their_runs_and_nothing_else(tmp_path):
    settings = {"haproxy_run_queue_timeout_ms": 60000, "haproxy_admission_max_in_flight": 2}
    with pooled(tmp_path, SMALL, **settings) as found, ThreadPoolExecutor(12) as threads:
        runner = fake(found, "r1")
        runner.model_answers.clear()
        runner.lag_s = 0.5
        until(lambda: found.stats("langflow_runs_runner", "r1")["slim"] == "2", "r1 has its limit")
        runs = [threads.submit(node_of, found, "POST", RUN) for _ in range(8)]
        queue = "langflow_runs_alive_runner"
        until(lambda: found.stats(queue, "BACKEND")["qcur"] == "6", "the runners' queue is full")
        time.sleep(BURST_SECONDS)
        assert node_of(found, "POST", RUN) == "503"
        assert node_of(found, "POST", WORKFLOWS, headers=BROWSER) == "e1"
        assert node_of(found, "POST", "/api/v1/build/f/flow") == "e1"
        assert node_of(found, "GET", FLOWS) == "e1"
        runner.model_answers.set()
        assert {run.result() for run in runs} == {"r1"}
        assert found.stats("langflow_shed_runner", "BACKEND")["econ"] != "0"


def test_editors_and_workers_fall_back_to_runners_but_runners_have_no_fallback(tmp_path):
    with pooled(tmp_path, SMALL | {"worker": ["w1"]}) as found:
        stop(found, "worker", "w1")
        assert node_of(found, "POST", WORKFLOWS, json=BACKGROUND) == "r1"
        stop(found, "editor", "e1")
        assert node_of(found, "GET", FLOWS) == "r1"
        fake(found, "e1").alive = True
        until(lambda: node_of(found, "GET", FLOWS) == "e1", "the editor is back")
        stop(found, "runner", "r1")
        assert node_of(found, "POST", RUN) == "503"


def test_runners_fall_back_to_editors_if_enabled(tmp_path):
    with pooled(tmp_path, SMALL, haproxy_runs_on_editors=True) as found:
        assert node_of(found, "POST", WORKFLOWS, json=BACKGROUND) == "r1"
        stop(found, "runner", "r1")
        assert node_of(found, "POST", RUN) == "e1"


def test_drain_covers_the_pool_and_spare_rejects_its_last_member(tmp_path, capsys):
    with pooled(tmp_path) as found:
        command = found.command.main
        with found.client.stream("GET", ENDLESS, headers={"x-langflow-node": "r1"}):
            assert command(["spare", "r1", "5"]) == 0
            assert command(["drain", "r1", "0"]) == 0
            assert "closed 1 sessions" in capsys.readouterr().err
        pinned = {"cookie": "LANGFLOW_NODE_RUNNER=r1", "x-langflow-node": "r1"}
        for path in (RUN, WORKFLOWS, f"{WORKFLOWS}/stop") * 2:
            assert node_of(found, "POST", path, headers=pinned) == "r2"
        assert command(["spare", "r2", "0"]) == 1
        assert "r2 is the only ready server of the pool runner" in capsys.readouterr().err
        assert [command(["spare", name, "5"]) for name in ("r1", "e1", "w1")] == [0, 0, 0]

        assert command(["drain", "w1", "0"]) == 0
        assert node_of(found, "POST", WORKFLOWS, json=BACKGROUND) == "r2"
        for name in ("r1", "w1"):
            assert command(["undrain", name]) == 0
        assert command(["spare", "r2", "20"]) == 0
        until(lambda: node_of(found, "POST", RUN) == "r1", "r1 runs flows again")
        until(lambda: node_of(found, "POST", WORKFLOWS, json=BACKGROUND) == "w1", "w1 is back")


def test_site_without_pools_has_no_pool_rules():
    assert not re.search(r"txn\.pool|_editor|_runner|_worker", rendered())
