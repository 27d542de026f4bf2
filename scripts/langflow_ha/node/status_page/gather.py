"""Query the nodes and the Alertmanagers concurrently, with timeouts."""

from __future__ import annotations

import asyncio
import base64
import json
import ssl
import time
from collections.abc import Awaitable, Callable, Sequence
from pathlib import Path
from typing import Any, Generic, TypeVar
from urllib.parse import urlsplit

from langflow_ha.node.lib.members import url_host
from langflow_ha.node.status_page.config import Config, Member
from langflow_ha.node.status_page.decide import firing, page
from langflow_ha.node.status_page.model import Alerting, Answer, Page

_LONGEST_ANSWER = 4 * 1024 * 1024
REPORT, LATE_REPORT = "/report", "/report/lately"
_LATELY_S = 50.0
"""Maximum report age for metrics. Each Prometheus scrapes each page every two minutes; caching saves a node 0.1 s of CPU on most scrapes."""

T = TypeVar("T")


class Fresh(Generic[T]):
    """A cached result, with at most one query in flight."""

    def __init__(self, ask: Callable[[], Awaitable[T]]) -> None:
        self._ask = ask
        self._asked: asyncio.Task[T] | None = None
        self._at = 0.0

    async def get(self, seconds: float) -> T:
        """Return a result that is at most `seconds` old, sharing one query between concurrent callers."""
        if self._asked is None or (self._asked.done() and time.monotonic() >= self._at + seconds):
            self._asked = asyncio.create_task(self._answer())
        # A cancelled caller must not cancel the query for the others.
        return await asyncio.shield(self._asked)

    async def _answer(self) -> T:
        result = await self._ask()
        self._at = time.monotonic()
        return result


def age_of(config: Config, path: str) -> float:
    """Return how old a report under `path` may be, in seconds."""
    return _LATELY_S if path == LATE_REPORT else config.limits.fresh


async def _read_all(reader: asyncio.StreamReader) -> bytes:
    answer = b""
    while piece := await reader.read(65536):
        answer += piece
        if len(answer) > _LONGEST_ANSWER:
            raise ValueError("the response is too long")
    return answer


def _object(body: bytes) -> Answer:
    try:
        report = json.loads(body)
    except ValueError:
        return "the report is not valid JSON"
    return report if isinstance(report, dict) else "the report is not a JSON object"


async def own_report(config: Config) -> Answer:
    """Return this node's report from the root unit, or an error text."""
    try:
        async with asyncio.timeout(config.limits.report):
            reader, writer = await asyncio.open_unix_connection(config.report_socket)
            try:
                body = await _read_all(reader)
            finally:
                writer.transport.abort()
    except TimeoutError:
        return f"its status daemon got no report in {config.limits.report:g} s"
    except (OSError, ValueError) as error:
        return f"its status daemon cannot get the report: {error}"
    return _object(body) if body else "its report is empty"


async def http_get(config: Config, url: str, login: str = "", seconds: float = 0) -> bytes:
    """GET a URL and return the body of a 200 response, or raise `OSError`, `ValueError` or `TimeoutError`.

    `login` is USER:PASSWORD, and `seconds` replaces the timeout `limits.answer`. Uses HTTP/1.0, so that responses are neither chunked nor kept alive.
    """
    parts, limits = urlsplit(url), config.limits
    context = ssl.create_default_context(cafile=config.ca_file) if parts.scheme == "https" else None
    port = parts.port or (443 if context else 80)
    target = f"{parts.path}?{parts.query}" if parts.query else parts.path
    lines = [f"GET {target} HTTP/1.0", f"Host: {parts.netloc}"]
    if login:
        lines.append(f"Authorization: Basic {base64.b64encode(login.encode()).decode()}")
    seconds = seconds or limits.answer
    deadline = asyncio.get_running_loop().time() + seconds
    try:
        async with asyncio.timeout(min(limits.connect, seconds)):
            reader, writer = await asyncio.open_connection(parts.hostname, port, ssl=context)
    except TimeoutError:
        raise TimeoutError(f"no connection in {limits.connect:g} s") from None
    try:
        async with asyncio.timeout_at(deadline):
            writer.write("\r\n".join([*lines, "", ""]).encode())
            head, _, body = (await _read_all(reader)).partition(b"\r\n\r\n")
    except TimeoutError:
        raise TimeoutError(f"no answer in {seconds:g} s") from None
    finally:
        writer.transport.abort()
    words = head.split(b" ", 2)
    if len(words) < 2 or not words[1].isdigit():
        raise ValueError("the response is not HTTP")
    if words[1] != b"200":
        raise ValueError(f"HTTP {words[1].decode()}: {body[:200].decode(errors='replace').strip()}")
    return body


def reason(error: Exception) -> str:
    """Describe why a request failed."""
    if isinstance(error, ConnectionRefusedError):
        return "connection refused"
    return str(error) or type(error).__name__


def credentials(config: Config) -> str:
    """Return USER:PASSWORD for the monitoring nodes. It is read for every query, so that a password change needs no restart."""
    file = config.alertmanager_credentials
    return Path(file).read_text("utf-8").strip() if file else ""


async def ask_node(config: Config, member: Member, path: str) -> Answer:
    """Return another node's report, or an error text."""
    address = url_host(member.address)
    try:
        body = await http_get(config, f"http://{address}:{config.port}{path}")
    except ConnectionRefusedError:
        return "connection refused (the node is up, but its status daemon is not)"
    except (OSError, ValueError) as error:
        return reason(error)
    report = _object(body)
    # A node without a report returns {"error": …}, like a failed section of a report.
    if isinstance(report, dict) and set(report) == {"error"}:
        return str(report["error"])
    return report


async def ask_alertmanagers(config: Config) -> Alerting:
    """Return the merged alerts of all Alertmanagers, of which one must answer."""
    if not config.alertmanagers:
        return Alerting(configured=False)
    urls = [url.rstrip("/") + "/api/v2/alerts" for url in config.alertmanagers]
    try:
        login = credentials(config)
    except (OSError, ValueError) as error:
        return Alerting(configured=True, error=f"cannot read the Alertmanager password: {error}")
    responses = await asyncio.gather(
        *(http_get(config, url, login) for url in urls), return_exceptions=True
    )
    lists: list[Sequence[Any]] = []
    errors = []
    for url, answer in zip(config.alertmanagers, responses, strict=True):
        try:
            if isinstance(answer, BaseException):
                raise answer
            lists.append(json.loads(answer))
        except (OSError, ValueError) as error:
            errors.append(f"{urlsplit(url).netloc}: {reason(error)}")
    return firing(lists) if lists else Alerting(configured=True, error="; ".join(errors))


async def gather(config: Config, own: Fresh[Answer], path: str = REPORT) -> Page:
    """Return the current page within `limits.answer` seconds.

    `path` is requested from each node: `REPORT`, or `LATE_REPORT` if a slightly older report is acceptable.
    """
    seconds = age_of(config, path)

    async def of(member: Member) -> Answer:
        return await (
            own.get(seconds) if member.name == config.node else ask_node(config, member, path)
        )

    alerting = asyncio.create_task(ask_alertmanagers(config))
    reports = await asyncio.gather(*(of(member) for member in config.nodes))
    names = [member.name for member in config.nodes]
    return page(config, dict(zip(names, reports, strict=True)), await alerting, time.time())
