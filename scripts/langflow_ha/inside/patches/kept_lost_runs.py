"""Keep what the retry of a lost run needs from LangFlow's retention."""

from functools import partial
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def _hide(session: Any, key: Any, kept: str) -> None:
    """Hide the rows whose key the query `kept` returns from the rest of a session."""
    from sqlalchemy import column, event, text
    from sqlalchemy.orm import with_loader_criteria

    others = with_loader_criteria(key.class_, key.not_in(text(kept).columns(column(key.key))))

    def restrict(execution: Any) -> None:
        if execution.is_select or execution.is_delete:
            execution.statement = execution.statement.options(others)

    event.listen(session.sync_session, "do_orm_execute", restrict)


async def keep_jobs(call: Call, session: Any) -> Any:
    """The purge of jobs calls this first, with its session."""
    from langflow.services.database.models.jobs.model import Job

    from langflow_ha.inside.state.lost import KEPT_JOBS

    _hide(session, Job.job_id, KEPT_JOBS)
    return await call()


async def keep_events(call: Call, session: Any) -> Any:
    """A trigger's run cannot be retried without its event."""
    from langflow.services.database.models.trigger.model import TriggerEvent

    from langflow_ha.inside.state.lost import KEPT_EVENTS

    _hide(session, TriggerEvent.id, KEPT_EVENTS)
    return await call()


REASON = "A lost run that waits for its retry would be deleted with its request."
# LangFlow 1.12 purges nothing.
_patch = partial(Patch, kind="correctness", reason=REASON, since="1.13")
PATCHES = [
    _patch(
        target="langflow.services.database.models.jobs.metrics",
        wraps={"prepare_retention_metrics": keep_jobs},
        needs=(
            "langflow.services.jobs.service:prepare_retention_metrics",
            "langflow.services.jobs.service:JobService.purge_terminal_jobs",
            "langflow.services.database.models.jobs.model:Job",
        ),
    ),
    _patch(
        target="langflow.services.triggers.ledger",
        wraps={"purge_events": keep_events},
        needs=("langflow.services.database.models.trigger.model:TriggerEvent",),
    ),
]
