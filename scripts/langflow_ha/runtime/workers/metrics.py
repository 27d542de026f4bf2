"""Serve the metrics of all workers as those of one. Each saves its own in a file, and the one that is asked adds them up."""

import fcntl
import json
import os
import select
import socket
import threading
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import partial
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from langflow_ha.runtime.runs.tasks import reported, start_thread
from langflow_ha.runtime.workers.bulletin import Bulletin
from langflow_ha.runtime.workers.settings import directory

SAVE_SECONDS = 5.0
# These describe one process, or the whole site from its database.
NOT_ADDED = ("process_", "python_", "cpython_", "target", "langflow_bg_")
# For each family: its help, its type, and each sample's value by the JSON of its name and labels.
Families = dict[str, tuple[str, str, dict[str, float]]]


def add(total: Families, own: Mapping[str, Any], *, alive: bool, first: bool = False) -> None:
    """Add one worker's families. Counters outlive their worker, so that no total falls. Pure but for `total`."""
    for name, (help_, kind, samples) in own.items():
        if first if name.startswith(NOT_ADDED) else alive or kind != "gauge":
            values = total.setdefault(name, (help_, kind, {}))[2]
            for key, value in samples.items():
                values[key] = values.get(key, 0.0) + value


class Metrics:
    """`listener` is the metrics port, which all shared workers accept from."""

    def __init__(self, listener: socket.socket | None) -> None:
        self._listener = listener
        self._stopped = threading.Event()

    def save(self) -> None:
        from prometheus_client import REGISTRY

        if self._listener:
            own = {
                family.name: (
                    family.documentation,
                    family.type,
                    {
                        json.dumps([s.name, s.labels], sort_keys=True): s.value
                        for s in family.samples
                    },
                )
                for family in REGISTRY.collect()
            }
            with suppress(OSError):
                _write(directory() / f"{os.getpid()}.metrics", own)

    def start(self, *, server_of_several: bool) -> None:
        if self._listener:
            start_thread("metrics", partial(self._serve, self._listener, server_of_several))

    def stop(self) -> None:
        self._stopped.set()

    def _serve(self, listener: socket.socket, several: bool) -> None:
        saved_at = 0.0
        while not self._stopped.is_set():
            # A frozen worker must not be the one that accepts.
            if select.select([listener], [], [], 1)[0]:
                with suppress(OSError):
                    client, address = listener.accept()
                    threading.Thread(
                        target=self._answer, args=(client, address), daemon=True
                    ).start()
            if several and time.monotonic() >= saved_at + SAVE_SECONDS:
                self.save()
                saved_at = time.monotonic()

    def _answer(self, client: socket.socket, address: object) -> None:
        with client, reported("metrics"), suppress(OSError):
            _Handler(client, address, self)  # type: ignore[arg-type]

    def page(self) -> bytes:
        from prometheus_client import generate_latest

        with (directory() / "metrics.lock").open("w") as lock:
            _take(lock)
            self.save()
            total = _total(first=next(iter(Bulletin.read().shared), os.getpid()))
        return bytes(generate_latest(SimpleNamespace(collect=lambda: _families(total))))


def _take(lock: Any) -> None:
    """Wait briefly: the holder may have frozen."""
    for _ in range(40):
        with suppress(BlockingIOError):
            return fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        time.sleep(0.05)
    return None


def _total(first: int) -> Families:
    archive = directory() / "ended.metrics"
    ended: Families = json.loads(archive.read_bytes()) if archive.exists() else {}
    total: Families = {}
    for file in directory().glob("[0-9]*.metrics"):
        own = json.loads(file.read_bytes())
        if Path("/proc", file.stem).exists():
            add(total, own, alive=True, first=int(file.stem) == first)
        else:
            add(ended, own, alive=False)
            _write(archive, ended)
            file.unlink()
    add(total, ended, alive=False)
    return total


def _write(path: Path, families: Mapping[str, object]) -> None:
    temporary = path.with_suffix(f".{threading.get_native_id()}")
    temporary.write_text(json.dumps(families))
    temporary.replace(path)


def _families(total: Families) -> Iterable[Any]:
    from prometheus_client import Metric

    for name, (help_, kind, values) in total.items():
        family = Metric(name, help_, kind)
        for key, value in values.items():
            family.add_sample(*json.loads(key), value)
        yield family


class _Handler(BaseHTTPRequestHandler):
    server: Any
    timeout = 10

    def do_GET(self) -> None:
        page = self.server.page()
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.send_header("Content-Length", str(len(page)))
        self.end_headers()
        self.wfile.write(page)

    def log_message(self, *_: Any) -> None:
        """Log nothing."""
