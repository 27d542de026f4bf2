"""A node in maintenance, as its health agent announces it to a real HAProxy."""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from socketserver import BaseRequestHandler, ThreadingTCPServer

from tests.support.real_haproxy import edge, until

BUILD = "/api/v1/build/some-flow/flow"


class _AgentHandler(BaseRequestHandler):
    def handle(self) -> None:
        assert isinstance(self.server, Agent)
        self.request.sendall(self.server.response)


class Agent(ThreadingTCPServer):
    """A fake responder for HAProxy's agent check."""

    response = b"up 100%\n"


@contextmanager
def agent() -> Iterator[Agent]:
    with Agent(("127.0.0.1", 0), _AgentHandler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def test_node_in_maintenance_serves_sticky_builds_but_no_new_ones(tmp_path: Path) -> None:
    with (
        agent() as responder,
        edge(
            tmp_path, haproxy_agent_port=responder.server_address[1], haproxy_agent_inter_ms=100
        ) as found,
    ):
        assert found.client.post(BUILD, json={}).cookies["LANGFLOW_NODE"] == "n1"
        responder.response = b"up 0%\n"
        end = time.monotonic() + 10
        while any(row["weight"] != "0" for row in found.command.servers("n1").values()):
            assert time.monotonic() < end, "a backend did not apply the agent check's weight"
            time.sleep(0.05)
        assert found.client.post(BUILD, json={}).status_code == 200
        found.client.cookies.clear()
        assert found.client.post(BUILD, json={}).status_code == 503


def test_every_backend_follows_the_agent_and_a_canary_keeps_its_limit(tmp_path: Path) -> None:
    with (
        agent() as responder,
        edge(
            tmp_path, haproxy_agent_port=responder.server_address[1], haproxy_agent_inter_ms=100
        ) as found,
    ):

        def states() -> set[tuple[str, str]]:
            rows = found.command.servers("n1").values()
            return {(row["status"].split()[0], row["uweight"]) for row in rows}

        responder.response = b"down #crash loop\n"
        until(lambda: states() == {("DOWN", "100")}, "the node is down everywhere")
        responder.response = b"up 10%\n"
        until(lambda: states() == {("UP", "10")}, "the node is a canary everywhere")
        for path, backend in (("/api/v1/flows/", "weighted"), ("/api/v1/build/1/events", "sticky")):
            trace = found.client.get(path).headers["x-trace-id"]
            assert found.line_of(trace)["backend"] == f"langflow_{backend}"
        assert found.stats("langflow_weighted")["slim"]
