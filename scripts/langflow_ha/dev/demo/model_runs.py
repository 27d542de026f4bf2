"""Background runs of a model flow that execute while their node loses power, and must finish all the same."""

from __future__ import annotations

import asyncio
import contextlib
import time
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import NODE_HEADER, Client
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import FLOW_PREFIX, Api
from langflow_ha.drills.clients.backlog import BacklogError
from langflow_ha.drills.clients.heavy import follow
from langflow_ha.drills.engine import SLOW_MACHINE
from langflow_ha.drills.model import BackgroundRun, Check, Outcome, Record
from langflow_ha.drills.runs import user
from langflow_ha.drills.runs.client import FAILURES
from langflow_ha.drills.runs.flow import Json, edge, node

CHECK = "model runs"
SECONDS = 90
"""The model's delay: longer than the backlog takes to fill, and about as long as the node takes to return."""
START_S, END_S = SLOW_MACHINE * 60.0, SLOW_MACHINE * 240.0
POLL_S = 2.0


def graph(components: Mapping[str, Json], server: ModelServer) -> Json:
    """Return Chat Input → Language Model → Chat Output."""
    question = node(components, "ChatInput-question")
    model = node(components, "LanguageModelComponent-model", model=starters.selection(server))
    answer = node(components, "ChatOutput-answer")
    edges = [edge(question, model, "input_value"), edge(model, answer, "input_value")]
    return {"nodes": [question, model, answer], "edges": edges}


@dataclass
class ModelRuns:
    """An ordinary user's runs. The drill's session deletes their flow."""

    api: Api
    nodes: Sequence[str]
    flow: str = ""
    runs: list[BackgroundRun] = field(default_factory=list)
    senders: dict[str, list[str]] = field(default_factory=dict)
    """The senders of each job's stored messages."""
    _following: list[asyncio.Task[None]] = field(default_factory=list)

    async def prepare(self, server: ModelServer) -> None:
        """Save the flow. Raises ModelError or one of `FAILURES`."""
        client = Client(self.api.http, self.api.token, self.api.key)
        await starters.connect(client, server)
        name = f"{FLOW_PREFIX}repeated-{uuid.uuid4().hex}"
        self.api.made.add(name)
        data = graph(await user.components(self.api), server)
        self.flow = (await client.add({"name": name, "data": data})).id

    async def start(self, targets: tuple[str, ...]) -> None:
        """Start two runs on each target and one on each other node, and wait until all execute."""
        try:
            async with asyncio.timeout(START_S):
                for name in (*targets, *self.nodes):
                    self.runs.append(await self._submit(name))
                self._following = [
                    asyncio.create_task(follow(self.api, run, POLL_S)) for run in self.runs
                ]
                for run in self.runs:
                    while run.state in ("", "queued"):
                        await asyncio.sleep(POLL_S / 4)
        except FAILURES as error:
            raise BacklogError(
                f"the model runs did not start: {str(error) or type(error).__name__}"
            ) from error

    async def _submit(self, name: str) -> BackgroundRun:
        token = uuid.uuid4().hex
        body = {
            "flow_id": self.flow,
            "mode": "background",
            "input_value": f"wait {SECONDS} s",
            "session_id": token,
        }
        headers = {"x-api-key": self.api.key, NODE_HEADER: name}
        answer = await user.call(self.api, "POST", "/api/v2/workflows", json=body, headers=headers)
        return BackgroundRun(answer["job_id"], token, time.time(), node=name)

    async def finish(self) -> None:
        """Wait for the runs, and read their messages."""
        if self._following:
            await asyncio.wait(self._following, timeout=END_S)
        await tasks.end(self._following)
        for run in self.runs:
            query = {"params": {"session_id": run.token}, "headers": self.api.bearer}
            with contextlib.suppress(*FAILURES):
                stored = await user.call(self.api, "GET", "/api/v1/monitor/messages", **query)
                self.senders[run.job] = sorted(message["sender"] for message in stored)


def judged(
    record: Record, runs: Sequence[BackgroundRun], senders: Mapping[str, list[str]]
) -> Record:
    """Add the verdict on the model runs to the drill's record. Pure."""
    finished = [run for run in runs if run.state == "completed"]
    once = [run for run in finished if senders.get(run.job) == ["Machine", "User"]]
    # Only a run that started again can end this late.
    again = [
        run
        for run in finished
        if run.node in record.targets and (run.settled or 0) >= record.fault_at + SECONDS
    ]
    detail = (
        f"{len(finished)} of {len(runs)} finished, {len(once)} with each chat message once; "
        f"{len(again)} started again after their node lost power"
    )
    # On a slow host the runs can end before the fault, and then none starts again.
    check = Check(CHECK, bool(runs) and len(once) == len(runs), detail)
    record = replace(record, checks=(*record.checks, check))
    if check.ok:
        return record
    reason = "; ".join(filter(None, (record.reason, f"{CHECK}: {detail}")))
    return replace(record, outcome=Outcome.FAILED, safe=False, reason=reason)
