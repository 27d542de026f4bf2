"""Signed S3 requests to a bucket of the kit's MinIO.

rclone cannot listen for new objects, and its start costs far more than the copy of a typical file.
"""

from __future__ import annotations

import hashlib
import hmac
import socket
import time
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPResponse
from urllib.parse import quote, urlencode, urlsplit

from langflow_ha.node.site_files.config import Keys, Store
from langflow_ha.node.site_files.endpoints import Endpoints

ERRORS = (OSError, HTTPException)
SILENT_SECONDS = 10.0
UNSIGNED = "UNSIGNED-PAYLOAD"


def signature(keys: Keys, region: str, method: str, host: str, target: str) -> dict[str, str]:
    """Return the headers of AWS Signature Version 4. `target` is the encoded path with its sorted query."""
    now = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    headers = {"host": host, "x-amz-content-sha256": UNSIGNED, "x-amz-date": now}
    names, lines = ";".join(headers), "".join(f"{k}:{v}\n" for k, v in headers.items())
    path, _, query = target.partition("?")
    digest = hashlib.sha256(f"{method}\n{path}\n{query}\n{lines}\n{names}\n{UNSIGNED}".encode())
    scope = f"{now[:8]}/{region}/s3/aws4_request"
    mac = f"AWS4{keys.secret_key}".encode()
    for part in (*scope.split("/"), f"AWS4-HMAC-SHA256\n{now}\n{scope}\n{digest.hexdigest()}"):
        mac = hmac.digest(mac, part.encode(), "sha256")
    fields = f"Credential={keys.access_key}/{scope}, SignedHeaders={names}, Signature={mac.hex()}"
    return headers | {"Authorization": f"AWS4-HMAC-SHA256 {fields}"}


@dataclass(frozen=True, slots=True)
class Sent:
    """A request whose response has not been read."""

    connection: HTTPConnection
    member: int


class Bucket:
    """One site's bucket. After a failed request, all threads use the next member."""

    def __init__(self, store: Store, keys: Keys, endpoints: Endpoints) -> None:
        self._store, self._keys, self._endpoints = store, keys, endpoints
        self._member = 0

    def send(
        self,
        method: str,
        name: str = "",
        query: Sequence[tuple[str, str]] = (),
        body: Iterable[bytes] | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Sent:
        """Send a request. Raises one of `ERRORS`."""
        store, member = self._store, self._member
        endpoint = store.endpoints[member]
        target = quote(f"/{store.bucket}/{name}")
        if query:
            target += "?" + urlencode(sorted(query), quote_via=quote)
        signed = signature(self._keys, store.region, method, urlsplit(endpoint).netloc, target)
        connection = self._endpoints.connection(endpoint)
        with self._failing_over(member), ExitStack() as on_error:
            on_error.callback(connection.close)
            connection.connect()
            connection.sock.settimeout(SILENT_SECONDS)
            connection.request(method, target, body, {**(headers or {}), **signed})
            on_error.pop_all()
        return Sent(connection, member)

    @contextmanager
    def response(self, sent: Sent, *, end_stream: bool = False) -> Iterator[HTTPResponse]:
        """Yield a successful response. Raises one of `ERRORS`, and `FileNotFoundError` for status 404."""
        with closing(sent.connection) as connection:
            with self._failing_over(sent.member):
                if end_stream:
                    # A half-close. The TLS socket's own method would stop decrypting.
                    socket.socket.shutdown(connection.sock, socket.SHUT_WR)
                response = connection.getresponse()
                if response.status >= HTTPStatus.MULTIPLE_CHOICES:
                    kind = FileNotFoundError if response.status == HTTPStatus.NOT_FOUND else OSError
                    raise kind(f"{connection.host} answered with status {response.status}")
            with response:
                yield response

    @contextmanager
    def _failing_over(self, member: int) -> Iterator[None]:
        try:
            yield
        except ERRORS as error:
            if not isinstance(error, FileNotFoundError):
                self._member = (member + 1) % len(self._store.endpoints)
            raise
