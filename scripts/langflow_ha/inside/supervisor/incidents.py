"""What the master has found, and its way into the database. A worker stores it, because the master has no connection."""

import json
from contextlib import suppress
from dataclasses import dataclass, replace

from langflow_ha.inside.database.connection import Connection, NotAppliedError, statement
from langflow_ha.inside.state import flows


@dataclass(frozen=True)
class Incident:
    """A run that harmed its worker. A healthy worker records it in the database."""

    number: int
    at: float
    id: str
    flow: str
    job: str
    """The job that fails; "" if the run goes on, or if several runs are suspects."""
    component: str
    cause: str
    ended: bool
    message: str


@dataclass(frozen=True)
class Loss:
    """What a dead worker held. It has a number in the series of the incidents."""

    number: int
    at: float
    jobs: dict[str, str]
    """The reason for each job."""
    builds: dict[str, str]
    """The reason for each v1 build, whose client may read its events on any node."""
    flows: list[str]
    incident: Incident | None
    """The run that was to blame."""


class IncidentStore:
    """Its methods raise OSError if the database fails."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    async def restricted(self) -> dict[str, str]:
        """Return the flows that are isolated or paused."""
        return dict(await self._connection.execute(statement(flows.RESTRICTED)))

    async def record(self, incident: Incident) -> None:
        """Isolate an incident's flow, and fail its run if that was ended."""
        error = {
            "type": "limit_exceeded",
            "detail": incident.message,
            "component": incident.component,
        }
        text = f"{flows.INCIDENT}; {flows.END_RUN}" if incident.job else flows.INCIDENT
        await self._connection.execute(
            statement(text, vars(incident) | {"error": json.dumps(error)})
        )

    async def record_loss(self, loss: Loss) -> None:
        """Give a dead worker's jobs their reason, and isolate the copies of the flow that was to blame."""
        execute = self._connection.execute
        await execute(statement(flows.EXPLAIN_LOSS, {"jobs": json.dumps(loss.jobs)}))
        if incident := loss.incident:
            # The statement fails for a flow that has a null character.
            with suppress(NotAppliedError):
                values = {"flow": incident.flow, "flows": loss.flows}
                for (flow,) in await execute(statement(flows.COPIES, values)):
                    await self.record(replace(incident, flow=flow, job="", ended=False))

    async def count_clean_run(self, flow: str) -> None:
        await self._connection.execute(statement(flows.CLEAN_RUN, {"flow": flow}))
