"""The HTTP client for single requests. It follows no redirect and ignores proxy settings.

Probes use the cheaper `probing.probes.http_get`.
"""

from __future__ import annotations

import http.client
import ssl
from collections.abc import Mapping
from urllib.parse import urlsplit


def mutual_tls(ca_file: str, certificate: str, key: str) -> ssl.SSLContext:
    """Return a client context that trusts only this CA and presents this certificate."""
    context = ssl.create_default_context(cafile=ca_file)
    context.load_cert_chain(certificate, key)
    return context


def request(
    method: str,
    url: str,
    timeout: float,
    *,
    body: str | None = None,
    headers: Mapping[str, str] | None = None,
    tls: ssl.SSLContext | None = None,
) -> tuple[int, bytes]:
    """Send one request on a new connection, and return the response's status and body. Raises OSError."""
    parts = urlsplit(url)
    connection = (
        http.client.HTTPSConnection(parts.netloc, timeout=timeout, context=tls)
        if parts.scheme == "https"
        else http.client.HTTPConnection(parts.netloc, timeout=timeout)
    )
    try:
        path = parts._replace(scheme="", netloc="").geturl()
        connection.request(method, path, body, headers or {})
        response = connection.getresponse()
        return response.status, response.read()
    except http.client.HTTPException as error:
        raise ConnectionError(str(error) or type(error).__name__) from error
    finally:
        connection.close()
