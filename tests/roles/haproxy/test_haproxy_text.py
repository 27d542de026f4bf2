"""Operators' text, host names and damaged state files, in a real HAProxy."""

from __future__ import annotations

import random
import string

import httpx
import pytest

from tests.support.real_haproxy import edge, free_port, rendered

NAMES = ["lf1.corp.example.org", "LF_2", "192.0.2.13", "4"]


def text(rng, alphabet=string.punctuation + " aä\t"):
    return "".join(rng.choices(alphabet, k=rng.randint(8, 40)))


@pytest.mark.parametrize("seed", range(4))
def test_special_characters_in_settings_reach_haproxy_unchanged(tmp_path, seed):
    rng = random.Random(seed)
    user, password = text(rng).replace(":", ""), text(rng)
    origins = [f"-{text(rng, string.punctuation)}" for _ in range(30)]
    ancestor = text(rng, string.punctuation)
    with edge(
        tmp_path,
        haproxy_status_servers=[{"name": "n1", "address": "127.0.0.1"}],
        haproxy_status_port=free_port(),
        haproxy_status_networks="127.0.0.1",
        haproxy_status_user=user,
        haproxy_status_password=password,
        haproxy_stats_password=password,
        haproxy_cors_origins=origins,
        haproxy_frame_ancestors=[ancestor],
        haproxy_trace_flows=[text(rng), f"/{text(rng)}", "-m", "a#b"],
    ) as found:
        for tried, status_page, statistics in [(password, 308, 200), (password[:-1], 401, 401)]:
            assert found.client.get("/ha", auth=(user, tried)).status_code == status_page
            answer = httpx.get(f"{found.inner}/stats", auth=("admin", tried), trust_env=False)
            assert answer.status_code == statistics
        for origin in origins:
            headers = found.client.get("/api/", headers={"origin": origin}).headers
            assert headers["access-control-allow-origin"] == origin
        assert f"frame-ancestors 'self' {ancestor}" in headers.get_list("content-security-policy")
        assert found.client.post("/api/v1/run/-m").json()["traceparent"].endswith("-01")


def test_any_host_name_works_for_routing_stickiness_and_draining(tmp_path):
    port = free_port()
    with edge(tmp_path, names=NAMES, haproxy_server_port=port) as found:
        for name in NAMES:
            named = {"x-langflow-node": name}
            assert found.client.post("/api/v2/workflows", headers=named).headers["x-node"] == name
            cookie = {"cookie": f"LANGFLOW_NODE={name}"}
            assert found.client.post("/api/v2/workflows", headers=cookie).headers["x-node"] == name
            with found.client.stream("GET", f"/api/v1/webhook-events/{name}", headers=named):
                assert found.client.post(f"/api/v1/webhook/{name}").headers["x-node"] == name
        for name in NAMES[1:]:
            assert found.command.main(["drain", name, "0"]) == 0
    with edge(tmp_path, names=NAMES, haproxy_server_port=port) as restarted:
        assert [restarted.stats("langflow", n)["status"] for n in NAMES[1:]] == ["DRAIN"] * 3


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(lambda state: b"", id="empty"),
        pytest.param(lambda state: state[: len(state) // 2], id="truncated"),
        pytest.param(lambda state: state[:-40] + bytes(4096), id="zero-padded"),
        pytest.param(lambda state: bytes(len(state)), id="zeroed"),
    ],
)
def test_haproxy_serves_after_its_state_file_was_damaged(tmp_path, damage):
    state, port = tmp_path / "servers", free_port()
    with edge(tmp_path, haproxy_server_port=port) as found:
        found.command.save_state()
    state.write_bytes(damage(state.read_bytes()))
    with edge(tmp_path, haproxy_server_port=port) as found:
        assert found.client.post("/api/v1/run/x").status_code == 200


def test_the_timeouts_follow_the_longest_run():
    for run, expected in [(300, (330, 360, 3600)), (7200, (7230, 7260, 7230))]:
        lines = {line.strip() for line in rendered(haproxy_run_timeout_seconds=run).splitlines()}
        idle, stop, tunnel = expected
        assert lines >= {
            f"timeout client {idle}s",
            f"timeout server {idle}s",
            f"hard-stop-after {stop}s",
            f"timeout tunnel {tunnel}s",
        }
