"""A webhook receiver that runs next to Alertmanager and prints one JSON line per notification.

Its arguments are a port and a file's path. It listens only on 127.0.0.1, so it needs no
firewall rule. While the file exists, requests to `/refusing` are rejected.
"""

from __future__ import annotations

import json
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

SIGN_S = 5.0
"""Heartbeat interval. The program exits when a heartbeat cannot be written."""


def say(value: object) -> None:
    """Print one line, or exit if the controller is gone so that Alertmanager retries later."""
    try:
        os.write(1, (json.dumps(value) + "\n").encode())
    except OSError:
        os._exit(1)


class Receiver(BaseHTTPRequestHandler):
    """Handles Alertmanager's notifications."""

    reject_flag: Path

    def do_POST(self) -> None:
        """Forward a notification to the controller, or reject it."""
        body = self.rfile.read(int(self.headers["Content-Length"]))
        refusing = self.path == "/refusing"
        if not refusing:
            alerts = json.loads(body)["alerts"]
            say([{"firing": a["status"] == "firing", "labels": a["labels"]} for a in alerts])
        self.send_response(403 if refusing and self.reject_flag.exists() else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - http.server's name
        """Log nothing, because standard error is not read."""


def main(port: int, reject_flag: str) -> None:
    """Listen until the controller is gone. Raises OSError when the port is taken."""
    Receiver.reject_flag = Path(reject_flag)
    server = ThreadingHTTPServer(("127.0.0.1", port), Receiver)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    while True:
        say([])
        time.sleep(SIGN_S)


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2])
