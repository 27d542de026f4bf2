"""The clients for logins, updates, large files, streams, webhooks and background runs.

`load.py` schedules their requests. `verify.py` checks `updates`, `runs` and `hooks` after the drill.
"""

from __future__ import annotations

import asyncio
import contextlib
import hashlib
import json
import secrets
import time
import uuid
from math import inf

import httpx

from langflow_ha.drills.api.http import FLOW_PREFIX, Api
from langflow_ha.drills.model import (
    DEFINITE,
    Acknowledged,
    Answer,
    BackgroundRun,
    Hook,
    Update,
)

STREAM_S = 15.0
TIMEOUT_S = 8.0
"""How long a client waits for its background run before it counts a failure."""
POLL_S = 0.5
LARGE_PREFIX = f"{FLOW_PREFIX}large-"
LARGE_BYTES = 1024 * 1024
"""Larger than what MinIO stores inline in an object's metadata (128 KiB, or 16 KiB with versioning)."""


def judged(answer: httpx.Response, retries: int = 0) -> Answer:
    """Convert a response to an `Answer`; 2xx is a success."""
    ok = 200 <= answer.status_code < 300
    return Answer(ok, answer.status_code, "" if ok else f"HTTP {answer.status_code}", retries)


class HeavyClients:
    """The requests and their results (`updates`, `runs`, `hooks`). Acknowledged writes go to the load's list."""

    def __init__(self, api: Api, acknowledged: list[Acknowledged]) -> None:
        self.api = api
        self.acknowledged = acknowledged
        self.updates: list[Update] = []
        self.runs: list[BackgroundRun] = []
        self.hooks: list[Hook] = []
        self.patience = 1.0
        self._flow = ""
        self._large: Acknowledged | None = None
        self._creating = asyncio.Lock()
        self._followers: set[asyncio.Task[None]] = set()

    def stop(self) -> None:
        """Stop polling the runs; `verify.settle` takes over."""
        for follower in self._followers:
            follower.cancel()

    async def login(self) -> Answer:
        """Log in again. A 429 shows that the rate limiter works, so it is not a failure."""
        answer = await self.api.log_in_again()
        if answer.status_code == 429:
            return Answer(True, 429, "limited")
        return judged(answer)

    async def update(self) -> Answer:
        """Set the description of this load's test flow to a unique value."""
        async with self._creating:
            if not self._flow:
                name = f"{FLOW_PREFIX}{uuid.uuid4()}"
                created = await self.api.post_flow(name)
                if created.status_code != 201:
                    return judged(created)
                self._flow = str(created.json()["id"])
                self.acknowledged.append(Acknowledged("flow", self._flow, time.time(), name))
        revision, start, end = uuid.uuid4().hex, time.time(), inf
        ok = False
        try:
            answer = await self.api.describe(self._flow, revision)
            ok = answer.status_code == 200
            if ok or answer.status_code < 500:
                end = time.time()
        finally:
            self.updates.append(Update(self._flow, revision, start, end, ok))
        if ok:
            self.acknowledged.append(Acknowledged("update", self._flow, end, revision))
        return judged(answer)

    async def large(self) -> Answer:
        """Upload one large file on the first call, and read it back on every later call."""
        async with self._creating:
            if not self._large:
                content = secrets.token_hex(LARGE_BYTES // 2).encode()
                created = await self.api.upload(f"{LARGE_PREFIX}{uuid.uuid4().hex}.txt", content)
                if created.status_code == 201:
                    checksum = hashlib.sha256(content).hexdigest()
                    id_ = str(created.json()["id"])
                    self._large = Acknowledged("file", id_, time.time(), checksum)
                    self.acknowledged.append(self._large)
                return judged(created)
        answer = await self.api.http.get(f"/api/v2/files/{self._large.id}", headers=self.api.bearer)
        if answer.status_code == 200 and (
            hashlib.sha256(answer.content).hexdigest() != self._large.proof
        ):
            return Answer(False, 200, "wrong bytes")
        return judged(answer)

    async def stream(self) -> Answer:
        """Run the echo flow as a stream and read it to its last event."""
        token = f"stream-{uuid.uuid4().hex}"
        token_seen = False
        async with asyncio.timeout(STREAM_S), self.api.stream_echo(token) as answer:
            if answer.status_code != 200:
                return judged(answer)
            async for line in answer.aiter_lines():
                token_seen = token_seen or token in line
                event = json.loads(line)["event"] if line.strip() else ""
                if event == "error":
                    return Answer(False, 200, "error in the stream")
                if event == "end":
                    return judged(answer) if token_seen else Answer(False, 200, "wrong answer")
        return Answer(False, 200, "the stream was interrupted")

    async def webhook(self) -> Answer:
        """Trigger a flow by webhook; the response only confirms acceptance."""
        token = f"hook-{uuid.uuid4().hex}"
        answer = await self.api.post_webhook(token)
        if 200 <= answer.status_code < 300:
            self.hooks.append(Hook(token))
        return judged(answer)

    async def background(self) -> Answer:
        """Submit a background run and wait for it to finish.

        After a transport error, retry once with the same idempotency key. The run must not execute twice.
        """
        token = f"{FLOW_PREFIX}run-{uuid.uuid4().hex}"
        retries = 0
        try:
            answer = await self.api.submit_background(token)
        except httpx.TransportError:
            retries = 1
            answer = await self.api.submit_background(token)
        if not 200 <= answer.status_code < 300:
            return judged(answer, retries)
        run = BackgroundRun(str(answer.json()["job_id"]), token, time.time())
        self.runs.append(run)
        follower = asyncio.create_task(follow(self.api, run))
        self._followers.add(follower)
        follower.add_done_callback(self._followers.discard)
        await asyncio.wait([follower], timeout=self.patience * TIMEOUT_S)
        if run.state not in DEFINITE:
            return Answer(False, 200, "background run did not end", retries)
        if run.state != "completed":
            return Answer(False, 200, f"background run {run.state}", retries)
        return judged(answer, retries)


async def follow(api: Api, run: BackgroundRun, every_s: float = POLL_S) -> None:
    """Poll a run until it has a final state, and record when that state was seen."""
    while run.state not in DEFINITE:
        with contextlib.suppress(httpx.HTTPError, OSError, ValueError):
            run.state = await api.background_state(run.job)
        if run.state in DEFINITE:
            run.settled = time.time()
        else:
            await asyncio.sleep(every_s)
