"""Mocks of an outbound proxy and an object store. Neither opens a connection."""

from __future__ import annotations

import hashlib
import threading
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from langflow_ha.dev.rig.gates import ADDRESS

Answer = tuple[int, bytes, dict[str, str]]
"""Status, body and headers."""


class Mock(ThreadingHTTPServer):
    """Serves until its `with` block ends, and records each request's method and target."""

    request_queue_size = 1024

    def __init__(self) -> None:
        super().__init__((ADDRESS, 0), _Handler)
        self.url = f"http://{ADDRESS}:{self.server_port}"
        self.requests: list[str] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_: object) -> None:
        self.shutdown()
        self.server_close()

    def answer(self, request: BaseHTTPRequestHandler, body: bytes) -> Answer:
        raise NotImplementedError


class Proxy(Mock):
    """Refuses tunnels, and answers other requests itself."""

    def answer(self, request: BaseHTTPRequestHandler, body: bytes) -> Answer:
        return (403, b"", {}) if request.command == "CONNECT" else (200, b"{}", {})


class Bucket(Mock):
    """The part of S3 that LangFlow and the patches use. It refuses the rest with 501."""

    KEY = "key-of-the-rig"

    def __init__(self) -> None:
        self.objects: dict[str, bytes] = {}
        self._uploads: dict[str, dict[int, bytes]] = {}
        self._one_request = threading.Lock()
        super().__init__()

    def answer(self, request: BaseHTTPRequestHandler, body: bytes) -> Answer:
        if f"Credential={self.KEY}/" not in request.headers.get("authorization", ""):
            return _error(403, "AccessDenied")
        url = urlsplit(request.path)
        query = dict(parse_qsl(url.query, keep_blank_values=True))
        key = unquote(url.path[1:].partition("/")[2])
        if "range" in request.headers:
            return _error(501, "NotImplemented")
        with self._one_request:
            if not key:
                return self._whole(query, body)
            if query.keys() & {"uploads", "uploadId"}:
                return self._multipart(request.command, key, query, body)
            return self._object(request, key, body)

    def _whole(self, query: dict[str, str], body: bytes) -> Answer:
        if "delete" in query:
            for key in ElementTree.fromstring(body).iterfind(".//{*}Key"):  # noqa: S314 - from the rig's own nodes
                self.objects.pop(key.text or "", None)
            return 200, b"<DeleteResult/>", {}
        listing = "".join(
            f"<Contents><Key>{escape(name)}</Key><Size>{len(content)}</Size><ETag>{_tag(content)}</ETag></Contents>"
            for name, content in sorted(self.objects.items())
            if name.startswith(query.get("prefix", ""))
        )
        return 200, f"<ListBucketResult>{listing}</ListBucketResult>".encode(), {}

    def _multipart(self, method: str, key: str, query: dict[str, str], body: bytes) -> Answer:
        if "uploads" in query:
            self._uploads[upload := uuid.uuid4().hex] = {}
            return 200, f"<Result><UploadId>{upload}</UploadId></Result>".encode(), {}
        if method == "PUT":
            self._uploads[query["uploadId"]][int(query["partNumber"])] = body
            return 200, b"", {"etag": _tag(body)}
        parts = self._uploads.pop(query["uploadId"])
        if method == "POST":
            self.objects[key] = b"".join(part for _, part in sorted(parts.items()))
        return 200, b"<Result/>", {}

    def _object(self, request: BaseHTTPRequestHandler, key: str, body: bytes) -> Answer:
        stored = self.objects.get(key)
        tag = None if stored is None else _tag(stored)
        if request.headers.get("if-match", tag) != tag or (
            tag and "if-none-match" in request.headers
        ):
            return _error(412, "PreconditionFailed")
        if source := request.headers.get("x-amz-copy-source"):
            if (content := self.objects.get(unquote(source).partition("/")[2])) is None:
                return _error(404, "NoSuchKey")
            self.objects[key] = content
            return 200, b"<CopyObjectResult/>", {}
        if request.command == "PUT":
            self.objects[key] = body
            return 200, b"", {"etag": _tag(body)}
        if request.command == "DELETE":
            self.objects.pop(key, None)
            return 204, b"", {}
        return _error(404, "NoSuchKey") if stored is None else (200, stored, {"etag": _tag(stored)})


def _tag(content: bytes) -> str:
    return f'"{hashlib.md5(content, usedforsecurity=False).hexdigest()}"'


def _error(status: int, code: str) -> Answer:
    return status, f"<Error><Code>{code}</Code></Error>".encode(), {}


class _Handler(BaseHTTPRequestHandler):
    server: Mock
    # For `Expect: 100-continue`.
    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.server.requests.append(f"{self.command} {self.path}")
        sent = self.rfile.read(int(self.headers.get("content-length", 0)))
        status, body, headers = self.server.answer(self, sent)
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.send_header("content-length", str(len(body)))
        self.send_header("connection", "close")
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    do_CONNECT = do_DELETE = do_HEAD = do_POST = do_PUT = do_GET  # noqa: N815 - the base class's names

    def log_message(self, *_: object) -> None:
        """Log nothing."""
