"""The status of a run that has a client attached."""

import asyncio

import pytest
from langflow_ha.runtime.core.wrapping import wrap
from langflow_ha.runtime.patches import job_claims

pytestmark = pytest.mark.anyio


@pytest.mark.parametrize(
    ("status", "expected"), [("completed", ["completed"]), ("in_progress", [])]
)
async def test_only_the_last_status_is_written_after_the_client_has_left(status, expected):
    writing, committed, written = asyncio.Event(), asyncio.Event(), []

    class JobService:
        async def update_job_status(self, job_id, status):
            writing.set()
            await committed.wait()
            written.append(status)

    wrap(JobService, "update_job_status", job_claims.update_status)
    request = asyncio.create_task(JobService().update_job_status("job", status))
    await writing.wait()
    request.cancel()
    await asyncio.wait([request])
    committed.set()
    await asyncio.sleep(0)

    assert request.cancelled()
    assert written == expected
