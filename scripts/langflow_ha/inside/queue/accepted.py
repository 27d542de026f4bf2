"""Give a claimed run its flow as it was accepted."""

import json
from typing import Any

from langflow.services import deps

from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.outages import repeated
from langflow_ha.inside.state import accepted
from langflow_ha.inside.storage.services import query


@repeated
async def graph_of(run: Run) -> dict[str, Any] | None:
    """Return None for a run that an earlier release accepted, or whose request has a flow of its own."""
    async with deps.session_scope() as session:
        text = (await query(session, accepted.READ, job=run.job)).scalar()
    return {"nodes": [], "edges": []} | json.loads(text) if text else None


async def as_accepted(run: Run, flow: Any) -> Any:
    """Only the graph is the earlier one. The flow's owner and project, which decide on rights, are today's."""
    graph = await graph_of(run)
    return flow.model_copy(update={"data": graph}) if graph else flow
