"""End the events of v1 builds whose worker is gone. Their clients would otherwise wait for an hour, on any node."""

import time
from collections.abc import Mapping
from typing import Any


def end_builds(reasons: Mapping[str, str]) -> None:
    """Continue each build's events from this worker. No client reads past the first end, so a second does no harm."""
    from langflow.services.deps import get_queue_service

    for build, reason in reasons.items():
        service = get_queue_service()
        _, events = service.create_queue(build)
        service.start_job(build, end_with_error(events, RuntimeError(reason)))


async def end_with_error(events: Any, error: Exception, flow: str | None = None) -> None:
    """`events` is a build's event manager."""
    from lfx.schema.message import ErrorMessage

    events.on_error(data=ErrorMessage(flow_id=flow, exception=error).data)
    await events.queue.put((None, None, time.time()))
