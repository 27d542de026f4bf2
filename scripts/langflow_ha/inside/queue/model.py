"""The runs that a process holds."""

import asyncio
import time
from contextvars import ContextVar
from dataclasses import dataclass, field

ATTACHED, SIDE = "attached", "ingestion"
"""The kinds of run that do not come from the queue."""
USER_CANCELLED = "LANGFLOW_USER_CANCELLED"
"""By this message LangFlow tells a user's stop from any other cancellation."""


@dataclass(eq=False)
class Run:
    """A job that this process executes. One with a client attached has no claim."""

    job: str
    flow: str
    kind: str = ATTACHED
    claim: str | None = None
    request_bytes: int = 0
    user: str = ""
    harmless: bool = False
    """The database says that the run may be repeated if it is lost."""
    event_field: str = ""
    """The field that gets the webhook's body or the trigger's event."""
    since: float = field(default_factory=time.time)
    task: asyncio.Task[None] | None = None
    ending: bool = False
    """The run is writing its last status or was told to stop, and must not be cancelled again."""
    error: Exception | None = None
    """What LangFlow has caught and only logged."""
    interrupted: str = ""
    """Why it was ended for the sake of other runs. It then counts as lost."""
    abandoned: bool = False
    """The process has given the run up, and leaves its row to langflow-ha-runs."""


CURRENT: ContextVar[Run | None] = ContextVar("langflow_ha_run", default=None)
"""The outermost run for which the current task works."""


def claimed(job: object) -> Run | None:
    """Return the current run if it is this job and has a claim. A run can start other jobs."""
    run = CURRENT.get()
    return run if run and run.claim and run.job == str(job) else None
