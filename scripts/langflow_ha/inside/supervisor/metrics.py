"""Serve the metrics of all workers as those of one. Each saves its own in a file, and the one that is asked adds them up."""

import fcntl
import json
import os
import socket
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from functools import partial
from pathlib import Path
from socketserver import ThreadingMixIn
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer

from langflow_ha.inside.config.settings import directory
from langflow_ha.inside.queue.tasks import start_thread
from langflow_ha.inside.supervisor.status_file import StatusFile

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


class _Handler(WSGIRequestHandler):
    timeout = 10

    def log_message(self, *_: Any) -> None:
        """Log nothing."""


class _Server(ThreadingMixIn, WSGIServer):
    """Accepts from the master's socket, so a frozen worker gets no scrape. `each_second` also runs after each request."""

    daemon_threads = True

    def __init__(self, listener: socket.socket, each_second: Callable[[], None]) -> None:
        super().__init__(listener.getsockname(), _Handler, bind_and_activate=False)
        self.socket.close()
        self.socket, self._each_second = listener, each_second
        self.server_name, self.server_port = self.server_address  # type: ignore[assignment,misc]
        self.setup_environ()

    def service_actions(self) -> None:
        self._each_second()

    def handle_error(self, *_: Any) -> None:
        """The client was silent or has left. The handler has logged any error of the page."""


class Metrics:
    """`listener` is the metrics port, which all shared workers accept from."""

    def __init__(self, listener: socket.socket | None, *, several: bool) -> None:
        self._listener, self._several = listener, several
        self._server: _Server | None = None
        self._saved_at = 0.0

    def save(self) -> None:
        if not self._listener:
            return
        from prometheus_client import REGISTRY

        own = {
            family.name: (
                family.documentation,
                family.type,
                {json.dumps([s.name, s.labels], sort_keys=True): s.value for s in family.samples},
            )
            for family in REGISTRY.collect()
        }
        with suppress(OSError):
            _write(directory() / f"{os.getpid()}.metrics", own)

    def start(self) -> None:
        if not self._listener:
            return
        from prometheus_client import CollectorRegistry, make_wsgi_app

        registry = CollectorRegistry()
        registry.register(self)
        self._server = _Server(self._listener, self._save_for_others)
        self._server.set_app(make_wsgi_app(registry))
        start_thread("metrics", partial(self._server.serve_forever, poll_interval=1))

    def stop(self) -> None:
        if self._server:
            # It waits for the server's thread, which the event loop must not.
            start_thread("metrics", self._server.shutdown)

    def collect(self) -> Iterable[Any]:
        """Return the families of all workers, as a collector of prometheus_client's."""
        with (directory() / "metrics.lock").open("w") as lock:
            _take(lock)
            self.save()
            return _families(_total(first=next(iter(StatusFile.read().shared), os.getpid())))

    def _save_for_others(self) -> None:
        if self._several and time.monotonic() >= self._saved_at + SAVE_SECONDS:
            self.save()
            self._saved_at = time.monotonic()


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
