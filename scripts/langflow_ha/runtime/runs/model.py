"""The queue's settings, and the runs that a process holds."""

import asyncio
import time
from collections.abc import Mapping
from contextvars import ContextVar
from dataclasses import dataclass, field
from pathlib import Path
from uuid import uuid4

BACKGROUND, WEBHOOK, ATTACHED, SIDE = "background", "webhook", "attached", "ingestion"
USER_CANCELLED = "LANGFLOW_USER_CANCELLED"
"""By this message LangFlow tells a user's stop from any other cancellation."""


@dataclass(frozen=True)
class Settings:
    """What the role puts into LangFlow's environment."""

    slots: Mapping[str, int]
    backlog: Mapping[str, int]
    max_body_bytes: int
    home: str
    """The same for all workers of one start of LangFlow."""
    repeats_harmless: bool
    pool: str
    takes_over: list[str]
    heartbeat_seconds: float
    stop_seconds: float
    drain_markers: tuple[Path, ...]
    orders: Path
    report_directory: Path | None

    @classmethod
    def read(cls, environment: Mapping[str, str]) -> "Settings":
        get = environment.get
        suffix = f"@{tenant}" if (tenant := get("LANGFLOW_HA_TENANT")) else ""
        return cls(
            slots={
                BACKGROUND: int(get("LANGFLOW_BACKGROUND_MAX_CONCURRENCY", 5)),
                WEBHOOK: int(get("LANGFLOW_HA_WEBHOOK_CONCURRENCY", 200)),
            },
            backlog={
                BACKGROUND: int(get("LANGFLOW_HA_BACKGROUND_BACKLOG", 10_000)),
                WEBHOOK: int(get("LANGFLOW_HA_WEBHOOK_BACKLOG", 10_000)),
            },
            max_body_bytes=int(get("LANGFLOW_HA_WEBHOOK_MAX_MEGABYTES", 50)) * 2**20,
            home=get("PGAPPNAME") or uuid4().hex,
            repeats_harmless=get("LANGFLOW_HA_REPEAT_POLICY") == "without_side_effects",
            pool=get("LANGFLOW_HA_POOL", ""),
            takes_over=get("LANGFLOW_HA_TAKES_OVER_POOLS", "").replace(",", " ").split(),
            heartbeat_seconds=float(get("LANGFLOW_BACKGROUND_HEARTBEAT_INTERVAL_S", 2)),
            stop_seconds=float(get("LANGFLOW_HA_STOP_TIMEOUT", 300)),
            drain_markers=(Path("/etc/langflow/drained"), Path(f"/etc/langflow/drained{suffix}")),
            orders=Path(f"/run/langflow-ha-runs{suffix}/orders.json"),
            report_directory=Path(runtime) if (runtime := get("RUNTIME_DIRECTORY")) else None,
        )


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
