"""The status page daemon on loopback: its responses, and that no hung peer blocks it."""

from __future__ import annotations

import contextlib
import json
import socket
import socketserver
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.dev.local_haproxy import free_port
from langflow_ha.node.status_page.assets import POLICY
from langflow_ha.node.status_page.server import Server

from tests.support.status_page import GROUPS, LIMITS, alert, config, get, report

SHORT = {"fresh": 0.3, "connect": 0.3, "report": 0.6, "answer": 0.9}


class FakeReportUnit(socketserver.ThreadingUnixStreamServer):
    """A stub of the report unit. It answers with `text` after `delay` seconds and counts the requests."""

    daemon_threads = True

    def __init__(self, path: Path) -> None:
        self.text, self.delay, self.request_count = json.dumps(report("n2")), 0.0, 0
        super().__init__(str(path), ReportHandler)


class ReportHandler(socketserver.BaseRequestHandler):
    server: FakeReportUnit

    def handle(self) -> None:
        self.server.request_count += 1
        time.sleep(self.server.delay)
        with contextlib.suppress(BrokenPipeError):
            self.request.sendall(self.server.text.encode())


@pytest.fixture
def unit(tmp_path: Path) -> Iterator[FakeReportUnit]:
    with FakeReportUnit(tmp_path / "report.sock") as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@contextlib.contextmanager
def serving(unit_path: str, **changes: Any) -> Iterator[Server]:
    nodes = [{"name": "n2", "address": "127.0.0.1", "groups": GROUPS}]
    values = {"nodes": nodes, "limits": LIMITS, "report_socket": unit_path, **changes}
    server = Server(config(**values))
    server.start()
    yield server
    server.stop()


@pytest.fixture
def server(unit: FakeReportUnit) -> Iterator[Server]:
    with serving(str(unit.server_address)) as made:
        yield made


def test_the_page_is_served_with_security_headers_for_get_and_head(server: Server) -> None:
    status, headers, body = get(server.port, "/ha/?x=1")
    assert status == 200
    assert b"Yes: a failover" not in body and b"at its own address" in body
    assert headers["Content-Type"] == "text/html; charset=utf-8"
    assert headers["Cache-Control"] == "no-store"
    assert headers["Content-Security-Policy"] == POLICY
    assert headers["X-Content-Type-Options"] == "nosniff"
    status, headers, empty = get(server.port, "/ha/", "HEAD")
    assert (status, empty) == (200, b"") and int(headers["Content-Length"]) > 5000


def test_json_endpoints_are_served_and_other_paths_and_methods_are_rejected(server: Server) -> None:
    status, headers, body = get(server.port, "/ha/status.json")
    assert (status, headers["Content-Type"]) == (200, "application/json")
    assert json.loads(body)["served_by"] == "n2"
    assert json.loads(get(server.port, "/report")[2]) == report("n2")
    assert get(server.port, "/alive")[0] == 200
    assert get(server.port, "/ha/../etc/passwd")[0] == 404
    assert get(server.port, "/")[0] == 404
    status, headers, _ = get(server.port, "/ha/", "POST")
    assert (status, headers["Allow"]) == (405, "GET, HEAD")


def test_a_node_without_the_page_serves_its_report(unit: FakeReportUnit) -> None:
    with serving(str(unit.server_address), page=False) as server:
        assert get(server.port, "/report")[0] == 200
        assert get(server.port, "/ha/")[0] == 404
        assert get(server.port, "/ha/status.json")[0] == 404


def test_concurrent_readers_share_one_report_request(server: Server, unit: FakeReportUnit) -> None:
    unit.delay = 0.2
    threads = [threading.Thread(target=get, args=(server.port, "/ha/")) for _ in range(8)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert unit.request_count == 1
    time.sleep(LIMITS["fresh"])
    get(server.port, "/ha/")
    assert unit.request_count == 2, "a stale report must be fetched again"


def test_metrics_reuse_a_recent_report_but_the_page_fetches_a_fresh_one(
    server: Server, unit: FakeReportUnit
) -> None:
    for _ in range(2):
        assert b"langflow_ha_failover_possible" in get(server.port, "/metrics")[2]
        time.sleep(LIMITS["fresh"])
    get(server.port, "/report/lately")
    assert unit.request_count == 1
    get(server.port, "/ha/")
    assert unit.request_count == 2, "the page must fetch a fresh report"


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        ("", "its report is empty"),
        ("half of", "the report is not valid JSON"),
        ("[]", "the report is not a JSON object"),
    ],
)
def test_an_empty_or_invalid_report_is_shown_as_an_error(
    server: Server, unit: FakeReportUnit, text: str, reason: str
) -> None:
    unit.text = text
    data = json.loads(get(server.port, "/report")[2])
    assert reason in data["error"]
    assert reason.encode() in get(server.port, "/ha/")[2]


def test_a_hung_report_times_out(unit: FakeReportUnit) -> None:
    unit.delay = 5.0
    with serving(str(unit.server_address), limits=SHORT) as server:
        data = json.loads(get(server.port, "/report")[2])
        assert data["error"] == "its status daemon got no report in 0.6 s"


def test_the_page_is_served_even_when_no_report_is_available() -> None:
    with serving("/nonexistent/report.sock") as server:
        status, _, body = get(server.port, "/ha/")
    assert status == 200
    assert b"Broken now, and no failover is possible" in body
    assert b"n2 does not answer: its status daemon cannot get the report" in body
    assert b"/nonexistent" not in body


def test_a_render_error_returns_500_and_points_to_the_journal(
    server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("langflow_ha.node.status_page.render.html", lambda page, _: page.nothing)
    status, headers, body = get(server.port, "/ha/")
    assert (status, headers["Cache-Control"]) == (500, "no-store")
    assert b"journalctl -u langflow-ha-page on n2" in body


def test_hung_peers_and_alertmanagers_delay_the_page_only_until_the_timeout(
    unit: FakeReportUnit,
) -> None:
    # The kernel's backlog accepts the connection, and nothing answers. Loopback cannot simulate a
    # host that drops packets.
    with socket.create_server(("127.0.0.2", port := free_port())):
        nodes = [
            {"name": "n2", "address": "127.0.0.1", "groups": GROUPS},
            {"name": "n3", "address": "127.0.0.2", "groups": GROUPS},
            {"name": "n4", "address": "127.0.0.3", "groups": GROUPS},
        ]
        alertmanagers = [f"http://127.0.0.2:{port}"]
        path = str(unit.server_address)
        limits = {**SHORT, "report": 3.0, "answer": 4.0}
        with serving(
            path, nodes=nodes, port=port, alertmanagers=alertmanagers, limits=limits
        ) as server:
            started = time.monotonic()
            data = json.loads(get(server.port, "/ha/status.json")[2])
            took = time.monotonic() - started
    errors = {node["name"]: node["error"] for node in data["nodes"]}
    assert errors["n2"] == ""
    assert errors["n3"] == "no answer in 4 s"
    assert "connection refused" in errors["n4"]
    assert "no answer in 4 s" in data["alerting"]["error"]
    assert limits["answer"] <= took < limits["answer"] + 2


def test_a_peers_report_is_fetched_and_its_error_is_passed_on(unit: FakeReportUnit) -> None:
    nodes = [
        {"name": "n2", "address": "127.0.0.1", "groups": GROUPS},
        {"name": "n3", "address": "127.0.0.2", "groups": GROUPS},
    ]
    path = str(unit.server_address)
    for socket_of_other, reason in ((path, ""), ("/nonexistent", "cannot get the report")):
        both = {"nodes": nodes, "port": free_port()}
        other = serving(socket_of_other, node="n3", listen_address="127.0.0.2", **both)
        with other, serving(path, **both) as server:
            data = json.loads(get(server.port, "/ha/status.json")[2])
        own, foreign = (node["error"] for node in data["nodes"])
        assert own == ""
        assert reason in foreign and bool(foreign) == bool(reason)


def test_alerts_are_read_from_the_alertmanager_that_is_reachable(
    unit: FakeReportUnit, tmp_path: Path
) -> None:
    class Alertmanager(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            line = self.rfile.readline()
            body = json.dumps([alert("NodeDown", "critical", "gone")]).encode()
            found = b"200 OK" if line.startswith(b"GET /api/v2/alerts ") else b"404 Not Found"
            self.wfile.write(b"HTTP/1.0 " + found + b"\r\n\r\n" + body)

    with socketserver.TCPServer(("127.0.0.1", 0), Alertmanager) as alertmanager:
        threading.Thread(target=alertmanager.serve_forever, daemon=True).start()
        urls = ["http://127.0.0.1:1", f"http://127.0.0.1:{alertmanager.server_address[1]}/"]
        with serving(str(unit.server_address), alertmanagers=urls) as server:
            data = json.loads(get(server.port, "/ha/status.json")[2])
        alertmanager.shutdown()
    assert [a["name"] for a in data["alerting"]["firing"]] == ["NodeDown n1"]


def test_the_liveness_check_detects_a_stopped_event_loop(server: Server) -> None:
    assert server.turns(2.0)
    server.stop()
    time.sleep(0.1)
    assert not server.turns(0.2)
