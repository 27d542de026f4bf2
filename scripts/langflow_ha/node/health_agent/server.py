"""The agent's two ports: HTTP for peers, operators and Prometheus, and TCP for HAProxy's agent check."""

from __future__ import annotations

import socket
import time

from langflow_ha.node.health_agent.model import VipEligibility
from langflow_ha.node.health_agent.snapshot import Snapshot, metrics_text, peer_json, status_json
from langflow_ha.node.lib import threads
from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.http import answer
from langflow_ha.node.lib.listener import bound
from langflow_ha.node.lib.pages import JSON, TEXT, PageServer

AGENT_CHECK = "agent-check"
"""Name of the thread that answers the balancers."""
_PAGES = {
    b"/peer": (JSON, peer_json),
    b"/status": (JSON, status_json),
    b"/metrics": (TEXT, metrics_text),
}


class Server(PageServer[Snapshot]):
    """Serves the latest snapshot. Until there is one, HTTP returns 503 and the agent check gets no response."""

    def __init__(self, clock: Clock) -> None:
        super().__init__(_PAGES, clock)
        self.agent_check_port = 0

    def start(self, address: str, http_port: int, agent_check_port: int) -> None:
        """Listen. Raises `OSError` when a port is taken."""
        listener = bound(address, agent_check_port)
        self.agent_check_port = listener.getsockname()[1]
        self.serve([address], http_port)
        threads.start(AGENT_CHECK, lambda: self._serve_agent_checks(listener))

    def _page(self, method: bytes, path: bytes) -> bytes:
        """Add `/active`. HAProxy's readiness URL follows a 503 after a delay, and a 404 at once."""
        if (method, path) != (b"GET", b"/active"):
            return super()._page(method, path)
        verdict = self.snapshot.decision.verdict if self.snapshot else None
        if verdict and verdict.active:
            return answer("200 OK", TEXT, b"active\n")
        if not verdict or verdict.standing in (VipEligibility.FIT, VipEligibility.UNKNOWN):
            return answer("503 Service Unavailable", TEXT, b"standby\n")
        return answer("404 Not Found", TEXT, f"{verdict.standing}\n".encode())

    def _serve_agent_checks(self, listener: socket.socket) -> None:
        """Answer agent checks sequentially. Nothing is read, so no client can block the next one."""
        while True:
            try:
                connection, _ = listener.accept()
                with connection:
                    connection.sendall(self._word())
            except OSError:  # the balancer disconnected, or no file descriptors are left
                time.sleep(0.1)

    def _word(self) -> bytes:
        # After a restart, the agent closes the connection without a response until it has probed LangFlow. HAProxy then keeps the server's
        # state ("Failure to connect to the agent is not considered an error", `agent-check` in its manual). "down" would remove a healthy
        # LangFlow, and "up" would restore an unhealthy one that the agent had marked down.
        snapshot = self.snapshot
        word = snapshot.decision.verdict.agent_word if snapshot else ""
        return f"{word}\n".encode() if word else b""
