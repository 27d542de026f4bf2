"""The time in which HAProxy does not read a body is not its sender's."""

from __future__ import annotations

import asyncio
import select
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from threading import Timer

import httpx
import pytest

from tests.roles.haproxy.test_haproxy_bodies import UPLOAD, begin, status
from tests.support.fake_langflow import LOCKED_FLOW, TOKEN
from tests.support.real_haproxy import edge, until

RUN = "/api/v1/run/x"
PAUSE = 4.5
"""Longer than a sender may be silent here."""
CHAT = b"a" * 500_000


@pytest.fixture
def site(tmp_path):
    """Each backend has one slot, and a sender may be silent for 3 s."""
    with edge(
        tmp_path,
        haproxy_body_timeout_seconds=1,
        haproxy_min_body_bytes_per_second=100_000,
        haproxy_admission_control=False,
        replacements={
            "default-server weight 100": "default-server maxconn 1 weight 100",
            "timeout queue 5s": "timeout queue 60s",
        },
    ) as found:
        yield found


def client(site, **options):
    return {"base_url": site.client.base_url, "verify": False, "trust_env": False, "timeout": 60, **options}  # fmt: skip


def occupy(site, pool, path, gate):
    """Take the only slot of a path's backend for PAUSE seconds."""
    gate.clear()
    pool.submit(site.client.post, path)
    until(lambda: site.langflow.seen[path], "the slot is taken")
    Timer(PAUSE, gate.set).start()


def test_queued_requests_and_those_that_langflow_reads_late_get_their_answers(site):
    def post(path, body, http2):
        with httpx.Client(**client(site, http2=http2), headers={"authorization": TOKEN}) as sender:
            answer = sender.post(path, content=body)
        return answer.status_code, answer.headers.get("x-received")

    # More than the kernel's socket buffers take.
    upload = b"a" * 30_000_000
    site.langflow.reads_after_s[UPLOAD] = PAUSE
    with ThreadPoolExecutor(5) as pool:
        occupy(site, pool, RUN, site.langflow.model_answers)
        queued = [
            pool.submit(post, RUN, body, http2)
            for body, http2 in [(CHAT, False), (CHAT, True), (iter([CHAT]), False)]
        ]
        late = pool.submit(post, UPLOAD, upload, False)
        assert [answer.result() for answer in queued] == [(200, str(len(CHAT)))] * 3
        assert late.result() == (200, str(len(upload)))


def test_a_slow_sender_is_still_ended_after_its_wait_in_the_queue(site):
    with ThreadPoolExecutor(1) as pool:
        occupy(site, pool, LOCKED_FLOW, site.langflow.row_is_free)
        link, end = begin(site, 2_000_000, 100_000), time.monotonic() + 30
        # Each burst fills HAProxy's buffer, but their average is below the minimum rate.
        while not select.select([link], [], [], 2)[0]:
            assert time.monotonic() < end, "the sender was not ended"
            if site.langflow.seen[UPLOAD]:
                with suppress(OSError):  # The refusal may come before the burst's end.
                    link.sendall(b"a" * 66_000)
        assert status(link) == 408
        assert site.langflow.seen[UPLOAD] == 1


def test_a_request_behind_a_queued_one_on_its_http2_connection_may_be_sent_again(site):
    async def body(*pauses):
        for pause in pauses:
            await asyncio.sleep(pause)
            yield b"a" * 16_000

    async def send():
        async with httpx.AsyncClient(**client(site, http2=True)) as sender:
            await sender.get("/health")
            return await asyncio.gather(
                sender.post(UPLOAD, content=body(0.7)),
                sender.post(UPLOAD, content=body(0, 0.7)),
                sender.post(RUN, content=CHAT),
            )

    with ThreadPoolExecutor(1) as pool:
        occupy(site, pool, RUN, site.langflow.model_answers)
        answers = asyncio.run(send())
    for answer in answers:
        assert answer.status_code == 200 or (answer.status_code, answer.headers.get("retry-after")) == (503, "5")  # fmt: skip
