"""The status of a run that has a client attached."""

import asyncio
from unittest.mock import Mock

import pytest
from langflow_ha.inside.core.wrapping import wrap
from langflow_ha.inside.patches import job_claims
from langflow_ha.inside.queue import consumer

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    ("status", "expected"), [("completed", ["completed"]), ("in_progress", [])]
)
async def test_only_the_last_status_is_written_after_the_client_has_left(
    status, expected, monkeypatch
):
    monkeypatch.setattr(consumer, "consumer", Mock())
    writing, committed, written = asyncio.Event(), asyncio.Event(), []

    class JobService:
        async def update_job_status(self, job_id, status):
            writing.set()
            await committed.wait()
            written.append(status)

    wrap(JobService, "update_job_status", job_claims.update_status)
    request = asyncio.create_task(JobService().update_job_status("job", status))
    await asyncio.wait_for(writing.wait(), 30)
    request.cancel()
    await asyncio.wait([request])
    committed.set()
    await asyncio.sleep(0)

    assert request.cancelled()
    assert written == expected
