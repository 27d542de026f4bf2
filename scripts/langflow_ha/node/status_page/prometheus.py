"""Fetch the plots' data from Prometheus in the background, so that the page never waits for it."""

from __future__ import annotations

import asyncio
import json
import time
from urllib.parse import urlencode, urlsplit

from langflow_ha.node.status_page.config import Config
from langflow_ha.node.status_page.decide import without_paths
from langflow_ha.node.status_page.gather import credentials, http_get, reason
from langflow_ha.node.status_page.history import Request, Result, coverage, history, requests
from langflow_ha.node.status_page.model import History, Plots, Window

_QUERY_S = 30.0
"""Prometheus's own query timeout."""
_RETRY_S = 15.0
_OLDEST_S = 900.0
"""Older data is not shown: it is from an earlier visit, or from before a long outage of Prometheus."""
_FAILURES = (OSError, ValueError, LookupError, TypeError)


class Cache:
    """One window's plots. Only a page view starts a refresh, and all viewers share it."""

    def __init__(self, config: Config, window: Window) -> None:
        self._config, self._window = config, window
        self._history: History | None = None
        self._error = ""
        self._due = 0.0
        self._task: asyncio.Task[None] | None = None

    def refresh(self) -> None:
        """Start a refresh if one is due, and return at once."""
        if (self._task is None or self._task.done()) and time.monotonic() >= self._due:
            if time.monotonic() > self._due + _RETRY_S:
                self._error = ""  # it is from an earlier visit
            self._task = asyncio.create_task(self._refresh())

    def plots(self) -> Plots:
        """Return what is known now."""
        known = self._history
        recent = known is not None and time.time() - known.end < _OLDEST_S
        return Plots(self._window, known if recent else None, self._error)

    async def _refresh(self) -> None:
        found = await fetch(self._config, self._window, int(time.time()))
        if isinstance(found, str):
            self._error = without_paths(found)
            self._due = time.monotonic() + _RETRY_S
        else:
            self._history, self._error = found, ""
            self._due = time.monotonic() + self._window.fresh


async def fetch(config: Config, window: Window, end: int) -> History | str:
    """Return the window's history, or why no Prometheus gave it.

    The Prometheus with the most samples is asked first, because one whose node was down has missed the failover.
    """
    errors: dict[str, str] = {}

    async def samples(url: str) -> float:
        try:
            result = await _ask(config, url, coverage(window, end), config.limits.answer)
            return float(result[0]["value"][1]) if result else 0.0
        except _FAILURES as error:
            errors[url] = reason(error)
            return 0.0

    urls = config.prometheus_urls
    counts = dict(zip(urls, await asyncio.gather(*map(samples, urls)), strict=True))
    for url in sorted((url for url in urls if url not in errors), key=lambda url: -counts[url]):
        try:
            # One query at a time leaves Prometheus free to evaluate its alert rules.
            queries = requests(window, end, config.run_window).items()
            results = {name: await _ask(config, url, one, _QUERY_S) for name, one in queries}
            return history(window, end, results)
        except _FAILURES as error:
            errors[url] = reason(error)
    return "; ".join(f"{urlsplit(url).netloc}: {errors[url]}" for url in urls)


async def _ask(config: Config, url: str, request: Request, seconds: float) -> Result:
    endpoint, parameters = request
    address = f"{url.rstrip('/')}/api/v1/{endpoint}?{urlencode(parameters)}"
    body = await http_get(config, address, credentials(config), seconds)
    result: Result = json.loads(body)["data"]["result"]
    return result
