"""Draining a server in a real HAProxy, with requests in flight and endless streams."""

from __future__ import annotations

import json
import socket
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.support.real_haproxy import ENDLESS, edge, servers_command, until


def test_drain_closes_an_endless_stream_after_the_timeout(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with edge(tmp_path) as found, found.client.stream("GET", ENDLESS) as stream:
        heartbeats = stream.iter_raw()
        assert any(b"heartbeat" in piece for piece in heartbeats)
        assert found.command.main(["drain", "n1", "0.5"]) == 0
        output = capsys.readouterr()
        assert json.loads(output.out) == {"changed": True}
        assert output.err == "n1: closed 1 sessions still open after 0.5 s\n"
        list(heartbeats)  # The stream has been closed.
        # No connection is left, so a second run prints and changes nothing.
        assert found.command.main(["drain", "n1", "5"]) == 0
        assert capsys.readouterr() == ('{"changed": false}\n', "")


def test_drain_lets_a_request_finish_within_the_timeout(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with edge(tmp_path) as found, ThreadPoolExecutor() as pool:
        found.langflow.delay_s = 1
        request = pool.submit(found.client.post, "/api/v1/run/x", json={})
        while not found.command.sessions("n1"):
            assert not request.done()
        assert found.command.main(["drain", "n1", "30"]) == 0
        assert request.result(5).status_code == 200
        assert capsys.readouterr().err == ""
        found.langflow.delay_s = 0
        assert found.command.main(["undrain", "n1"]) == 0
        assert found.client.get("/x").status_code == 200


def test_drain_waits_for_a_webhook_and_sends_the_next_ones_elsewhere(tmp_path: Path) -> None:
    webhook = "/api/v1/webhook/x"
    with edge(tmp_path, 2) as found, ThreadPoolExecutor() as pool:
        found.langflow.delay_s = 0.5
        request = pool.submit(found.client.post, webhook, headers={"x-langflow-node": "n1"})
        until(lambda: found.langflow.seen[webhook], "the webhook has arrived")
        assert found.command.main(["drain", "n1", "30"]) == 0
        assert found.stats("langflow_runs_submit_alive")["hrsp_2xx"] == "1"
        assert request.result().status_code == 200
        assert {found.client.post(webhook).headers["x-node"] for _ in range(4)} == {"n2"}


def test_a_drain_under_a_configuration_without_submission_backends_outlasts_the_upgrade(
    tmp_path: Path,
) -> None:
    with edge(tmp_path, 2, replacements={"langflow_runs_submit": "other"}) as old:
        assert old.command.main(["drain", "n1", "0"]) == 0
        port = old.langflow.server_port
    with edge(tmp_path, 2, haproxy_server_port=port) as new:

        def serving() -> set[str]:
            return {new.client.post("/api/v1/webhook/x").headers["x-node"] for _ in range(4)}

        assert serving() == {"n2"}
        assert new.command.main(["undrain", "n1"]) == 0
        until(lambda: "n1" in serving(), "n1 gets webhooks again")


@pytest.mark.parametrize("killed", [False, True])
def test_stopped_haproxy_has_a_different_exit_code_from_other_errors(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], killed: bool
) -> None:
    path = tmp_path / "admin.sock"
    if killed:
        with socket.socket(socket.AF_UNIX) as left:
            left.bind(str(path))
    command = servers_command(SOCKET=str(path))
    for call in (["drain", "n1", "0"], ["undrain", "n1"]):
        assert command.main(call) == 3
        assert "HAProxy is not running" in capsys.readouterr().err
    assert command.main(["drain", "n1", "soon"]) == 1
