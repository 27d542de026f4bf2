"""Serve the share read-only to nodes with a certificate of the sites' CA, in the part of WebDAV that rclone needs.

`rclone serve` is not used. It caches listings, so the last pass of a switchover could miss a file, and it shows a missing share as empty.
"""

from __future__ import annotations

import os
import socket
import socketserver
import ssl
import stat
from contextlib import suppress
from email.utils import formatdate
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote_to_bytes

from langflow_ha.node.site_files.config import KEY_FILES, Config

HANDSHAKE_SECONDS = 5
ENTRY = (
    "<response><href>{href}</href><propstat><prop><resourcetype>{kind}</resourcetype>"
    "<getcontentlength>{size}</getcontentlength><getlastmodified>{time}</getlastmodified>"
    "</prop><status>HTTP/1.1 200 OK</status></propstat></response>"
)


def entry(share: Path, path: Path) -> str:
    """Return the listing entry of a file or directory. It is empty for key files, links, special files and missing files."""
    try:
        found = path.lstat()
    except (FileNotFoundError, NotADirectoryError):
        return ""
    name, directory = str(path.relative_to(share)), stat.S_ISDIR(found.st_mode)
    if name in KEY_FILES or not (directory or stat.S_ISREG(found.st_mode)):
        return ""
    return ENTRY.format(
        href="/" if path == share else quote(os.fsencode(f"/{name}")),
        kind="<collection/>" if directory else "",
        size=found.st_size,
        time=formatdate(found.st_mtime_ns // 10**9, usegmt=True),
    )


class Handler(BaseHTTPRequestHandler):
    """Answers HEAD, GET and PROPFIND. An error of the file system closes the connection, which fails the pass."""

    protocol_version = "HTTP/1.1"
    timeout = 120
    disable_nagle_algorithm = True
    server: Server

    def _respond(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        share = Path(self.server.config.directory).resolve()
        path = share / os.fsdecode(unquote_to_bytes(self.path)).lstrip("/")
        if not share.is_dir():
            self._head(HTTPStatus.SERVICE_UNAVAILABLE)
        elif path.resolve() != path or not (own := entry(share, path)):
            self._head(HTTPStatus.NOT_FOUND)
        elif self.command == "HEAD":
            self._head(HTTPStatus.OK)
        elif self.command == "PROPFIND":
            deep = path.is_dir() and self.headers.get("Depth") != "0"
            below = "".join(entry(share, child) for child in path.iterdir()) if deep else ""
            body = f'<multistatus xmlns="DAV:">{own}{below}</multistatus>'.encode()
            self._head(HTTPStatus.MULTI_STATUS, len(body))
            self.wfile.write(body)
        elif "Range" in self.headers:
            self._head(HTTPStatus.REQUESTED_RANGE_NOT_SATISFIABLE)
        else:
            with path.open("rb") as file:
                size = os.fstat(file.fileno()).st_size
                self._head(HTTPStatus.OK, size)
                if size and self.connection.sendfile(file, count=size) < size:
                    self.close_connection = True

    do_HEAD = do_GET = do_PROPFIND = _respond  # noqa: N815 - the base class calls these names

    def _head(self, status: HTTPStatus, length: int = 0) -> None:
        self.send_response_only(status)
        self.send_header("Content-Length", str(length))
        self.end_headers()


class Server(socketserver.ForkingTCPServer):
    """Forks for each connection. The child reads the current certificate, and then becomes the owner of the share."""

    allow_reuse_address = True
    request_queue_size = 64

    def __init__(self, config: Config) -> None:
        self.config = config
        self.address_family = socket.AF_INET6 if ":" in config.address else socket.AF_INET
        super().__init__((config.address, config.port), Handler)

    def finish_request(self, request: Any, client_address: Any) -> None:
        """Serve one connection, in the child."""
        config = self.config
        self.socket.close()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.verify_mode = ssl.CERT_REQUIRED
        context.load_verify_locations(config.tls("ca.crt"))
        context.load_cert_chain(config.tls("node.crt"), config.tls("node.key"))
        if os.getuid() != config.owner_id:
            os.setgroups([])
            os.setgid(config.owner_id)
            os.setuid(config.owner_id)
        request.settimeout(HANDSHAKE_SECONDS)
        with (
            suppress(ConnectionError, TimeoutError, ssl.SSLError),
            context.wrap_socket(request, server_side=True) as connection,
        ):
            Handler(connection, client_address, self)
