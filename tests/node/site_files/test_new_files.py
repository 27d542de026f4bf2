"""The copy of announced objects, between two buckets of a small S3 server on loopback."""

import json
import queue
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import unquote

import pytest
from langflow_ha.node.site_files import new_files
from langflow_ha.node.site_files.config import Store, Tenant

from tests.support.site_files import configured


class Handler(BaseHTTPRequestHandler):
    def handle(self):
        with suppress(ConnectionError):
            super().handle()

    def do_GET(self):
        server, path = self.server, unquote(self.path)
        self.send_response_only(200)
        if "?events=" in path:
            # Like MinIO, it sends nothing until the client ends the request. Overlapping requests repeat events.
            self.rfile.read()
            self.end_headers()
            for name in server.events[path.split("/")[1]]:
                event = {"Records": [{"s3": {"object": {"key": name, "sequencer": "1"}}}]}
                self.wfile.write(b'{"Records":null}\n' + json.dumps(event).encode() + b"\n")
            return
        server.read.append(path)
        content = server.content(path)
        self.send_header("Content-Length", "3")
        self.end_headers()
        self.wfile.write(content)

    def do_PUT(self):
        if len(content := self.rfile.read(3)) == 3:
            key = self.headers["Authorization"].split("=")[1].split("/")[0]
            self.server.stored.put((unquote(self.path), content, key))
            self.send_response_only(200)
            self.end_headers()


@pytest.fixture
def store(tmp_path, monkeypatch):
    monkeypatch.setattr(new_files, "LISTEN_SECONDS", 0.05)
    monkeypatch.setattr(new_files, "WORKERS", 1)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.events = {"there": [], "a-there": []}
        server.read, server.stored, server.refusal = [], queue.Queue(), ""
        server.content = lambda _: b"new"
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        # The first member is down.
        urls = tuple(f"http://127.0.0.{host}:{server.server_port}" for host in (2, 1))
        stores = {"own": Store(urls, "here", "r"), "peer": Store(urls, "there", "r")}
        config = configured(tmp_path, tenants=(Tenant("acme", "a-here", "a-there"),), **stores)
        with new_files.copying(config, lambda: server.refusal):
            yield server
        server.shutdown()


@pytest.mark.parametrize(("bucket", "key"), [("", "id"), ("a-", "acme-id")])
def test_only_the_announced_object_is_read(store, bucket, key):
    name = "files/flow-1/a +%41?#ü.txt"
    store.events[f"{bucket}there"] = ["secret_key", ".langflow-ha-deleted/2030-01-01/x", name]
    assert store.stored.get(timeout=30) == (f"/{bucket}here/{name}", b"new", key)
    assert set(store.read) == {f"/{bucket}there/{name}"}


def test_a_broken_download_is_repeated_and_a_repeated_event_is_not(store):
    store.content = lambda _: b"new" if len(store.read) > 2 else b"n"
    for name in "xy":
        store.events["there"].append(name)
        assert store.stored.get(timeout=30)[:2] == (f"/here/{name}", b"new")


def test_nothing_is_written_while_the_guard_refuses(store):
    def content(path):
        store.refusal = "promoted" if path.endswith("refused") else ""
        return b"new"

    store.content = content
    store.events["there"] = ["refused", "allowed"]
    assert store.stored.get(timeout=30)[0] == "/here/allowed"
