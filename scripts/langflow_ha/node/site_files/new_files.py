"""Copy each object as soon as the writing site's MinIO announces it. Nothing is listed.

MinIO does not repeat an announcement, so the next full pass copies whatever is missed here.
"""

from __future__ import annotations

import base64
import json
import re
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from fnmatch import fnmatchcase
from http.client import HTTPResponse

from langflow_ha.node.site_files.bucket import ERRORS, Bucket, Sent
from langflow_ha.node.site_files.config import Config, keys
from langflow_ha.node.site_files.endpoints import Endpoints
from langflow_ha.node.site_files.passes import LOCAL
from langflow_ha.node.site_files.rclone import IncompleteError

WRITES = ("CompleteMultipartUpload", "Copy", "Post", "Put")
"""A wildcard would include the weekly renewal of every file's retention."""
EVENTS = (*(("events", f"s3:ObjectCreated:{write}") for write in WRITES), ("ping", "60"))
WORKERS = 8
MAX_WAITING = 10_000
TRIES = 4
LISTEN_SECONDS = 1.0
CHUNK = 1 << 20


class Copier:
    """Copies the new objects of one bucket while `refusal` returns an empty string."""

    def __init__(self, peer: Bucket, own: Bucket, refusal: Callable[[], str]) -> None:
        self._peer, self._own, self._refusal = peer, own, refusal
        self._waiting: dict[str, None] = {}
        self._busy: set[str] = set()
        self._changed = threading.Condition()
        self._stopped = threading.Event()

    def start(self) -> None:
        """Start the listener and the workers."""
        for work in (self._listen, *[self._work] * WORKERS):
            threading.Thread(target=work, daemon=True).start()

    def stop(self) -> None:
        """Let the threads end. MinIO discards an incomplete upload."""
        self._stopped.set()
        with self._changed:
            self._changed.notify_all()

    def _listen(self) -> None:
        """Listen with short, overlapping requests, because MinIO buffers its last events until a request ends."""
        requests: list[Sent] = []
        seen: list[tuple[str, str]] = []
        failed = False
        while not self._stopped.is_set():
            try:
                requests.append(self._peer.send("GET", query=EVENTS))
                self._stopped.wait(LISTEN_SECONDS)
                if len(requests) > 1:
                    known, seen = set(seen), self._events(requests.pop(0))
                    for name, version in seen:
                        if (name, version) not in known:
                            self._add(name)
                    failed = False
            except (*ERRORS, ValueError, KeyError) as error:
                if not failed:
                    print(f"New files may wait for the full pass: {error}", file=sys.stderr)
                failed = True
                self._stopped.wait(LISTEN_SECONDS)
        for request in requests:
            request.connection.close()

    def _events(self, request: Sent) -> list[tuple[str, str]]:
        """End a request, and return the name and version of each object that it announced."""
        with self._peer.response(request, end_stream=True) as lines:
            objects = (
                r["s3"]["object"] for line in lines for r in json.loads(line)["Records"] or ()
            )
            return [(each["key"], each["sequencer"]) for each in objects]

    def _add(self, name: str) -> None:
        local = name.endswith("/") or any(fnmatchcase(name, pattern) for pattern in LOCAL)
        with self._changed:
            if not local and (len(self._waiting) < MAX_WAITING or name in self._busy):
                self._waiting[name] = None
                self._changed.notify()

    def _take(self) -> str:
        """Wait for a name that no worker has, so that an older version cannot arrive last."""
        with self._changed:
            while not self._stopped.is_set():
                if name := next((each for each in self._waiting if each not in self._busy), ""):
                    del self._waiting[name]
                    self._busy.add(name)
                    return name
                self._changed.wait()
        return ""

    def _work(self) -> None:
        while name := self._take():
            for tries_left in reversed(range(TRIES)):
                try:
                    self._copy(name)
                    break
                except (FileNotFoundError, IncompleteError):
                    break
                except ERRORS as error:
                    if not tries_left:
                        print(f"{name!r} waits for the full pass: {error}", file=sys.stderr)
            with self._changed:
                self._busy.remove(name)

    def _copy(self, name: str) -> None:
        with self._peer.response(self._peer.send("GET", name)) as source:
            self._check(name)
            headers = {key: source.getheader(key, "") for key in ("Content-Length", "Content-Type")}
            # The ETag of an object that was uploaded in parts is no MD5.
            if md5 := re.fullmatch(r'"([0-9a-f]{32})"', source.getheader("ETag", "")):
                headers["Content-MD5"] = base64.b64encode(bytes.fromhex(md5[1])).decode()
            upload = self._own.send("PUT", name, body=self._chunks(name, source), headers=headers)
            with self._own.response(upload):
                pass

    def _chunks(self, name: str, source: HTTPResponse) -> Iterator[bytes]:
        while chunk := source.read(CHUNK):
            self._check(name)
            yield chunk
        if source.length:
            raise ConnectionError("the download ended early")

    def _check(self, name: str) -> None:
        """Give up after a promotion, or if there is a newer version, which a full pass may have copied."""
        if self._refusal() or self._stopped.is_set() or name in self._waiting:
            raise IncompleteError


@contextmanager
def copying(config: Config, refusal: Callable[[], str]) -> Iterator[None]:
    """Copy the new objects of all buckets during the block."""
    endpoints = Endpoints(config)
    with ExitStack() as stack:
        for tenant, one in config.instances().items():
            peer, own = (Bucket(s, keys(config, tenant), endpoints) for s in (one.peer, one.own))
            copier = Copier(peer, own, refusal)
            stack.callback(copier.stop)
            copier.start()
        yield
