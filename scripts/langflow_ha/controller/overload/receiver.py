"""The webhook server: one path, one token, and one run at a time in its own thread."""

from __future__ import annotations

import hmac
import json
import ssl
import subprocess
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import IO, Any

from langflow_ha.controller.overload.config import Config
from langflow_ha.controller.overload.decide import Outcome, Run, Verdict, judge
from langflow_ha.controller.overload.state import (
    read_groups,
    read_run,
    read_spares,
    write_groups,
    write_run,
)
from langflow_ha.node.cluster_status.model import POOLS
from langflow_ha.node.lib.journal import INFO, PAGE, WARNING, Event, Journal

PATH = "/overload"
_LONGEST_MESSAGE = 1024 * 1024
_REQUEST_TIMEOUT = 10.0
_JOURNAL_BYTES = 1024 * 1024


class Hook:
    """A handler that evaluates notifications one at a time and allows only one run at a time."""

    def __init__(self, config: Config, clock: Callable[[], float] = time.time) -> None:
        self._config = config
        self._clock = clock
        self._lock = threading.Lock()
        directory = Path(config.state_directory)
        self._run_file, self._log = directory / "run.json", directory / "run.log"
        self._trial_file = directory / "trial.yml"
        self._spares_file = Path(config.inventory_file)
        self.journal = Journal(directory / "events.jsonl", _JOURNAL_BYTES, "controller")
        self._last = read_run(self._run_file)
        self.running: threading.Thread | None = None

    def take(self, message: object) -> Verdict:
        """Evaluate a notification, and start a run if one is due."""
        with self._lock:
            try:
                used = read_spares(self._spares_file)
                verdict = judge(self._config, self._last, used, message, self._clock())
                if verdict.spare:
                    self._start_run(verdict.spare, verdict.pool)
            except (OSError, ValueError) as error:
                verdict = Verdict(500, f"{type(error).__name__}: {error}")
        level = PAGE if verdict.status >= 500 else INFO
        self.journal.record(Event(level, "overload_message", f"{verdict.status}: {verdict.why}"))
        return verdict

    def refuse(self, who: str) -> None:
        """Log a request with a missing or wrong token."""
        self.journal.record(
            Event(WARNING, "overload_refused", f"{who} sent a missing or wrong token")
        )

    def _start_run(self, spare: str, pool: str) -> None:
        self._note(Run(self._clock(), spare, Outcome.RUNNING))
        self.running = threading.Thread(target=self._work, args=(spare, pool), name="run")
        self.running.start()

    def _work(self, spare: str, pool: str) -> None:
        try:
            with self._log.open("wb") as log:
                how, succeeded = self._add(spare, pool, log)
        except (OSError, ValueError) as error:
            how, succeeded = str(error), False
        with self._lock:
            started = self._last.began if self._last else self._clock()
            self._note(Run(started, spare, Outcome.DONE if succeeded else Outcome.FAILED))
        detail = f"{spare}: {how}; the output is in {self._log}"
        event = "overload_run_done" if succeeded else "overload_run_failed"
        self.journal.record(Event(INFO if succeeded else PAGE, event, detail))

    def _add(self, spare: str, pool: str, log: IO[bytes]) -> tuple[str, bool]:
        """Add the spare if preflight passes, and return a description of the result and whether it succeeded.

        Preflight gets the spare from a trial inventory. In the site's inventory, a rejected spare would count as an unreachable member, and as the
        second one if the overload comes from a lost node.
        """
        groups = list(self._config.groups)
        # A partly added spare stays in its pool, even if another one is full now.
        present = read_groups(self._spares_file)
        if pool and not any(spare in present.get(group, ()) for group in POOLS.values()):
            groups.append(POOLS[pool])
        write_groups(self._trial_file, dict.fromkeys(groups, (spare,)))
        code = _run((*self._config.preflight, "-i", str(self._trial_file)), log)
        if code:
            return f"preflight failed with exit code {code}", False
        present = read_groups(self._spares_file)
        joined = {group: (*present.get(group, ()), spare) for group in groups}
        write_groups(self._spares_file, present | joined)
        code = _run(self._config.command, log)
        return f"exit code {code}", code == 0

    def _note(self, run: Run) -> None:
        self._last = run
        write_run(self._run_file, run)


def _run(command: Sequence[str], log: IO[bytes]) -> int:
    done = subprocess.run(
        command, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT, check=False
    )
    return done.returncode


def serve(config: Config, hook: Hook) -> ThreadingHTTPServer:
    """Return a TLS server for the caller to run, or raise `OSError` if the port is taken or a file is missing."""

    class Handler(BaseHTTPRequestHandler):
        timeout = _REQUEST_TIMEOUT

        def do_POST(self) -> None:
            if self.path != PATH:
                return self._answer(404, "not found")
            given = self.headers.get("Authorization", "").removeprefix("Bearer ")
            if not hmac.compare_digest(given.encode(), config.token.encode()):
                hook.refuse(self.client_address[0])
                return self._answer(403, "wrong token")
            verdict = hook.take(self._message())
            return self._answer(verdict.status, verdict.why)

        def _message(self) -> object:
            length = self.headers.get("Content-Length", "")
            if not length.isdigit() or int(length) > _LONGEST_MESSAGE:
                return None
            with suppress(ValueError):
                return json.loads(self.rfile.read(int(length)))
            return None

        def _answer(self, status: int, text: str) -> None:
            body = f"{text}\n".encode()
            self.send_response(status)
            self.send_header("Content-Type", "text/plain; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *_: Any) -> None:
            """Suppress the access log, because the journal records the relevant events."""

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(config.certificate, config.key)
    server = ThreadingHTTPServer((config.listen_address, config.port), Handler)
    # Do the handshake in the request's thread, so that a silent client cannot block the others.
    server.socket = context.wrap_socket(
        server.socket, server_side=True, do_handshake_on_connect=False
    )
    return server
