"""Minimal HTTP/1.1 for the node daemons: one request without a body and one response per connection. Pure."""

from __future__ import annotations

from collections.abc import Sequence

END_OF_HEAD = b"\r\n\r\n"
LONGEST_REQUEST = 8192
"""Bytes."""
MOST_CONNECTIONS = 64


def parse_request(head: bytes) -> tuple[bytes, bytes]:
    """Return a request's method and its path without the query. Raises ValueError for a malformed request."""
    method, path, _ = head.split(b"\r\n", 1)[0].split(b" ", 2)
    return method, path.partition(b"?")[0]


def answer(
    status: str,
    kind: str,
    body: bytes,
    headers: Sequence[tuple[str, str]] = (),
    *,
    with_body: bool = True,
) -> bytes:
    """Return a complete response with the extra `headers`. A response to HEAD needs `with_body=False`."""
    lines = [f"HTTP/1.1 {status}", f"Content-Type: {kind}", f"Content-Length: {len(body)}"]
    lines += [f"{name}: {value}" for name, value in headers]
    lines += ["Connection: close", "", ""]
    return "\r\n".join(lines).encode("ascii") + (body if with_body else b"")
