"""Minimal client for an etcd member's JSON gateway, authenticated with a client certificate.

etcd's `rpc.proto` defines the requests and responses. The gateway encodes 64-bit numbers as strings and keys and values as base64, and
omits zero or empty fields.
"""

from __future__ import annotations

import base64
import http.client
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from langflow_ha.node.lib.http_client import mutual_tls

_LONGEST_ANSWER = 1024 * 1024


@dataclass(frozen=True, slots=True)
class Etcd:
    """An etcd member and the client certificate for it."""

    address: str
    port: int
    ca_file: str
    certificate: str
    key: str


class EtcdError(OSError):
    """etcd returned an error or an invalid response. `code` is the gRPC status code, or 0 if there is none."""

    def __init__(self, text: str, code: int = 0) -> None:
        super().__init__(text)
        self.code = code


class Gateway:
    """A persistent connection to one etcd member. Not thread-safe.

    The certificate is reloaded for each new connection, so a renewal needs no restart.
    """

    def __init__(self, etcd: Etcd, timeout: float) -> None:
        self._etcd = etcd
        self._timeout = timeout
        self._connection: http.client.HTTPConnection | None = None

    def post(self, path: str, body: object) -> dict[str, Any]:
        """Send a request and return the decoded response. Raises `OSError`, or `TimeoutError` on a timeout."""
        try:
            if self._connection is None:
                self._connection = self._connect()
            self._connection.request(
                "POST", path, json.dumps(body), {"Content-Type": "application/json"}
            )
            response = self._connection.getresponse()
            status, answer = response.status, response.read(_LONGEST_ANSWER)
            decoded = json.loads(answer)
        except (OSError, http.client.HTTPException, ValueError) as error:
            self.close()
            raise error if isinstance(error, OSError) else EtcdError(f"{path}: {error!r}") from None
        if not isinstance(decoded, dict):
            raise EtcdError(f"{path}: not an object")
        if status != 200:
            code = decoded.get("code")
            text = f"{path}: HTTP {status}: {decoded.get('message') or decoded.get('error')}"
            raise EtcdError(text, code if isinstance(code, int) else 0)
        return decoded

    def close(self) -> None:
        """Close the connection. The next request opens a new one."""
        if self._connection is not None:
            self._connection.close()
            self._connection = None

    def _connect(self) -> http.client.HTTPConnection:
        context = mutual_tls(self._etcd.ca_file, self._etcd.certificate, self._etcd.key)
        return http.client.HTTPSConnection(
            self._etcd.address, self._etcd.port, timeout=self._timeout, context=context
        )


Post = Callable[[str, object], Mapping[str, Any]]


def encode(text: str) -> str:
    """Encode a key or value for the gateway."""
    return base64.b64encode(text.encode()).decode()
