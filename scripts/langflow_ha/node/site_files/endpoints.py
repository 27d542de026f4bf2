"""Find the endpoints that answer, and notice when one stops answering.

rclone cannot do this: with a dead server it waits for a timeout on every remaining file and directory.
"""

from __future__ import annotations

import http.client
import ssl
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from urllib.parse import urlsplit

from langflow_ha.node.site_files.config import Config

TIMEOUT = 3.0
INTERVAL = 2.0
SILENT_SECONDS = 10.0


class Endpoints:
    """Probes the endpoints of both sites."""

    def __init__(self, config: Config) -> None:
        ca_file = config.tls("ca.crt") if config.private_ca else None
        self._context = ssl.create_default_context(cafile=ca_file)
        # Python 3.13 is stricter about certificate extensions than rclone, which carries the data.
        self._context.verify_flags &= ~ssl.VERIFY_X509_STRICT
        if config.directory:
            self._context.load_cert_chain(config.tls("node.crt"), config.tls("node.key"))
        self.errors: dict[str, str] = {}

    def connection(self, endpoint: str) -> http.client.HTTPConnection:
        """Return a connection that is not open yet."""
        url = urlsplit(endpoint)
        if url.scheme == "https":
            return http.client.HTTPSConnection(url.netloc, timeout=TIMEOUT, context=self._context)
        return http.client.HTTPConnection(url.netloc, timeout=TIMEOUT)

    def status(self, endpoint: str, path: str = "/") -> int:
        """Return the HTTP status of a HEAD request, or 0 without a response."""
        try:
            with closing(self.connection(endpoint)) as connection:
                connection.request("HEAD", path)
                return connection.getresponse().status
        except (OSError, http.client.HTTPException) as error:
            self.errors[endpoint] = str(error)
            return 0

    def alive(self, endpoints: Sequence[str]) -> list[str]:
        """Return the endpoints that respond, in the given order."""
        with ThreadPoolExecutor() as pool:
            statuses = pool.map(self.status, endpoints)
            return [endpoint for endpoint, ok in zip(endpoints, statuses, strict=True) if ok]

    @contextmanager
    def watch(self, endpoints: Sequence[str]) -> Iterator[Callable[[], list[str]]]:
        """Probe in the background, and yield a function that returns the silent endpoints."""
        last_response = dict.fromkeys(endpoints, time.monotonic())
        done = threading.Event()

        def probe(endpoint: str) -> None:
            while not done.wait(INTERVAL):
                if self.status(endpoint):
                    last_response[endpoint] = time.monotonic()

        for endpoint in endpoints:
            threading.Thread(target=probe, args=[endpoint], daemon=True).start()
        try:
            yield lambda: [
                e for e in endpoints if time.monotonic() - last_response[e] > SILENT_SECONDS
            ]
        finally:
            done.set()
