"""Stop runs through LangFlow's `POST /api/v2/workflows/stop`, as the user who submitted the run.

LangFlow looks a run up only among the caller's runs, so neither the superuser nor an API key of the kit could stop it. The daemon therefore
signs a one-minute access token for that user with LangFlow's signing key. Root on the node has that key anyway.
"""

from __future__ import annotations

import json
import queue
import threading
import time
from collections.abc import Callable, Iterable, Sequence

from langflow_ha.node.background_runs.config import Limits
from langflow_ha.node.background_runs.decide import CLOSE
from langflow_ha.node.background_runs.model import Closing
from langflow_ha.node.probing.model import Observation, Outcome
from langflow_ha.node.runtime.clock import Clock
from langflow_ha.node.runtime.http_client import request
from langflow_ha.node.runtime.members import url_host

TOKEN_S = 60
Sign = Callable[[str], str]
"""Maps a user ID to an access token."""


def signer(secret_key: str) -> Sign:
    """Sign as LangFlow does (langflow/services/auth/service.py, `create_user_tokens`)."""
    import jwt  # type: ignore[import-not-found,unused-ignore]

    # LangFlow's secret key is base64, so it never looks like PEM.
    algorithm = "RS256" if "-----BEGIN " in secret_key else "HS256"

    def sign(user: str) -> str:
        claims = {"sub": user, "type": "access", "exp": int(time.time()) + TOKEN_S}
        return str(jwt.encode(claims, secret_key, algorithm=algorithm))

    return sign


def stop(address: str, port: int, token: str, job: str, timeout: float) -> str:
    """Ask one LangFlow to stop a run, and return its message. Raises OSError on failure."""
    status, body = request(
        "POST",
        f"http://{url_host(address)}:{port}/api/v2/workflows/stop",
        timeout,
        body=json.dumps({"job_id": job}),
        headers={"Authorization": f"Bearer {token}", "Content-Type": "application/json"},
    )
    if status != 200:
        raise OSError(f"HTTP {status}: {body[:200].decode(errors='replace')}")
    try:
        return str(json.loads(body).get("message", ""))
    except ValueError as error:
        raise OSError(str(error)) from error


class Closer:
    """Closes runs in a separate thread, so that a hung LangFlow cannot block the loop.

    It keeps only the latest list of runs, because the reason to close one may disappear while it waits for a response about another.
    """

    def __init__(
        self, addresses: Sequence[str], port: int, sign: Sign, limits: Limits, clock: Clock
    ) -> None:
        self._addresses = list(addresses)
        self._port = port
        self._sign = sign
        self._limits = limits
        self._clock = clock
        self._orders: tuple[Closing, ...] = ()
        self._tried: dict[str, float] = {}
        self._ordered = threading.Condition()
        self._done: queue.SimpleQueue[Observation] = queue.SimpleQueue()
        threading.Thread(target=self._work, name="closer", daemon=True).start()

    def order(self, closings: Iterable[Closing]) -> None:
        """Replace the list of runs to close. `results` returns the outcomes later."""
        with self._ordered:
            self._orders = tuple(closings)
            jobs = {closing.job for closing in self._orders}
            self._tried = {job: at for job, at in self._tried.items() if job in jobs}
            self._ordered.notify()

    def results(self) -> list[Observation]:
        """Return the outcomes since the last call."""
        return [self._done.get() for _ in range(self._done.qsize())]

    def _work(self) -> None:
        while True:
            self._done.put(self.close(self._next()))

    def _next(self) -> Closing:
        """Wait for a run that is due. Untried runs come first, then the one tried longest ago."""
        with self._ordered:
            while True:
                closing = max(self._orders, key=self._waited, default=None)
                if closing and self._waited(closing) >= self._limits.retry:
                    self._tried[closing.job] = self._clock()
                    return closing
                self._ordered.wait()

    def _waited(self, closing: Closing) -> float:
        return self._clock() - self._tried.get(closing.job, float("-inf"))

    def close(self, closing: Closing) -> Observation:
        """Try each LangFlow in turn. The one that succeeds is tried first next time."""
        started, errors = self._clock(), []
        for address in tuple(self._addresses):
            try:
                token = self._sign(closing.user)
                words = stop(address, self._port, token, closing.job, self._limits.call)
            except OSError as error:
                errors.append(f"{address}: {error}")
                continue
            self._addresses.remove(address)
            self._addresses.insert(0, address)
            return Observation(CLOSE, started, Outcome.OK, f"{address}: {words}", found=closing)
        return Observation(CLOSE, started, Outcome.FAILED, "; ".join(errors), found=closing)
