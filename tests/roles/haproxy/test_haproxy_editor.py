"""The editor's needs at the balancer: static files, and stickiness for state that lives in one process."""

from __future__ import annotations

import pytest

from tests.support.fake_langflow import FLOW_ID, SCRIPT, SCRIPT_PATH
from tests.support.real_haproxy import edge, until


@pytest.fixture(scope="module")
def three(tmp_path_factory):
    with edge(tmp_path_factory.mktemp("edge"), nodes=3) as found:
        yield found


def seen(found, path):
    return sum(node.seen[path] for node in found.nodes)


def nodes_of(found, path):
    return {found.client.post(path, json={}).headers["x-node"] for _ in range(6)}


def test_an_asset_is_fetched_once_per_encoding(three):
    first = three.client.get(SCRIPT_PATH)
    assert first.headers["content-encoding"] == "gzip"
    bypasses = [{"cache-control": "no-cache"}, {"authorization": "x"}, {"host": "other"}]
    for headers in [*bypasses, {"accept-encoding": "br, gzip;q=0.8"}]:
        again = three.client.get(f"{SCRIPT_PATH}?v={len(headers)}", headers=headers)
        assert (again.content, again.headers["content-encoding"]) == (SCRIPT, "gzip")
        assert again.headers["cache-control"] == "public, max-age=31536000, immutable"
    assert seen(three, SCRIPT_PATH) == 1
    for refusal in ("identity", "gzip;q=0"):
        plain = three.client.get(SCRIPT_PATH, headers={"accept-encoding": refusal})
        assert plain.content == SCRIPT and "content-encoding" not in plain.headers
    assert seen(three, SCRIPT_PATH) == 2


def test_the_start_page_is_cached_by_the_balancer_but_not_by_browsers(three):
    answers = [three.client.get("/") for _ in range(10)]
    assert all(answer.headers["cache-control"] == "no-store" for answer in answers)
    assert seen(three, "/") < 5


def test_start_page_served_for_a_missing_asset_is_not_cached(three):
    """During an upgrade, a node of the old version does not have the new version's files."""
    for _ in range(2):
        assert three.client.get("/assets/new-12345678.js").headers["cache-control"] == "no-store"
    assert seen(three, "/assets/new-12345678.js") == 2


def test_the_editors_runs_stay_on_one_node_and_other_runs_do_not(three):
    assert len(nodes_of(three, "/api/v2/workflows")) == 1
    assert len(nodes_of(three, "/api/v1/run/some-flow")) == 3
    for name in ("n1", "n2"):
        named = three.client.post("/api/v2/workflows", headers={"x-langflow-node": name})
        assert named.headers["x-node"] == name


@pytest.mark.parametrize("node", ["n2", "n3"])
def test_webhooks_go_to_the_node_of_an_open_feed(three, node):
    feed_path = "/api/v1/webhook-events/orders"
    with three.client.stream("GET", feed_path, headers={"x-langflow-node": node}) as feed:
        events = feed.iter_raw()
        next(events)
        for name in ("orders", FLOW_ID):
            assert nodes_of(three, f"/api/v1/webhook/{name}") == {node}
        assert len(nodes_of(three, "/api/v1/webhook/another")) == 3
        with three.client.stream("GET", feed_path) as second:
            assert second.headers["x-node"] == node
    until(lambda: len(nodes_of(three, "/api/v1/webhook/orders")) == 3, "webhooks are spread again")
