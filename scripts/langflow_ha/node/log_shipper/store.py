"""The log store client: POST JSON lines to VictoriaLogs over a persistent connection."""

from __future__ import annotations

import http.client
import ssl
from urllib.parse import urlsplit

from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.http_client import mutual_tls
from langflow_ha.node.log_shipper.config import Tls

_METRICS = "/metrics"
_BEGAN = b"\nprocess_start_time_seconds "
PATH = "/insert/jsonline?_stream_fields=node,unit,identifier&_time_field=_time&_msg_field=_msg"

_LONGEST_IDLE = 30.0
"""Idle seconds after which the client reconnects, before the server closes the connection."""
_MOST_OF_AN_ERROR = 300


class RejectedError(ConnectionError):
    """The log store returned 400: it rejects the request itself."""


class Store:
    """A client for one store; it reads the certificate on every connection, so renewal needs no restart."""

    def __init__(self, url: str, tls: Tls, timeout: float, clock: Clock) -> None:
        parts = urlsplit(url)
        self._host, self._port = parts.hostname or "", parts.port or 443
        self._tls, self._timeout, self._clock = tls, timeout, clock
        self._connection: http.client.HTTPSConnection | None = None
        self._used_at = 0.0

    def deliver(self, body: bytes) -> None:
        """Return once the log store has acknowledged, or raise `OSError`, in which case delivery is uncertain."""
        self._ask("POST", PATH, body)

    def life(self) -> str:
        """Return the start time that identifies the store's process, or raise `OSError`."""
        _, found, rest = self._ask("GET", _METRICS).partition(_BEGAN)
        if not found:
            raise ConnectionError("the log store does not report its start time")
        return rest.split(b"\n", 1)[0].decode("ascii", "replace")

    def _ask(self, method: str, path: str, body: bytes | None = None) -> bytes:
        if self._connection and self._clock() - self._used_at > _LONGEST_IDLE:
            self.close()
        if self._connection is None:
            self._connection = self._connect()
        try:
            self._connection.request(method, path, body)
            answer = self._connection.getresponse()
            response_body = answer.read()
        except http.client.HTTPException as error:
            raise ConnectionError(f"no HTTP answer: {error!r}") from error
        if not 200 <= answer.status < 300:
            text = " ".join(response_body[:_MOST_OF_AN_ERROR].decode("utf-8", "replace").split())
            kind = RejectedError if answer.status == 400 else ConnectionError
            raise kind(f"refused with {answer.status}: {text}")
        self._used_at = self._clock()
        return response_body

    def close(self) -> None:
        """Close the connection."""
        if self._connection:
            self._connection.close()
        self._connection = None

    def _connect(self) -> http.client.HTTPSConnection:
        context = mutual_tls(self._tls.authority, self._tls.certificate, self._tls.key)
        context.minimum_version = ssl.TLSVersion.TLSv1_2
        return http.client.HTTPSConnection(
            self._host, self._port, timeout=self._timeout, context=context
        )
