"""Let a flow have several Agents that ask for approvals. LangFlow has one Agent's checkpoint for the whole run."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def separate(call: Call, self: Any) -> Any:
    """Add the Agent's ID to the checkpoint's kind."""
    if not (saver := call()):
        return saver
    save, load = saver._save_blob, saver._load_blob

    async def save_own(job: str, kind: str, blob: str) -> None:
        await save(job, f"{kind}:{self._id}", blob)

    async def load_own(job: str, kind: str) -> Any:
        own = await load(job, f"{kind}:{self._id}")
        # In a run that an earlier release suspended, the shared one belongs to the Agent that has asked.
        return own or (await load(job, kind) if self._has_candidate_decision(job) else None)

    saver._save_blob, saver._load_blob = save_own, load_own
    return saver


def wait_for_answer(call: Call, self: Any) -> Any:
    """A component that asks counts as finished, so what follows it would start as soon as its own tools are rebuilt."""
    manager = self.run_manager
    asking = {request.partition(":")[0] for request in vars(self).get("human_input_decisions", ())}
    for id_ in asking & {vertex.id for vertex in self.vertices if not vertex.built}:
        for successor in set(manager.run_map[id_]) - manager.cycle_vertices:
            if id_ not in manager.run_predecessors[successor]:
                manager.run_predecessors[successor].append(id_)
    return call()


PACKAGE = "lfx.components.models_and_agents.agent_helpers"
PATCHES = [
    Patch(
        target=f"{PACKAGE}.tool_approval",
        wraps={"ToolApprovalMixin._build_agent_checkpointer": separate},
        needs=(
            "ToolApprovalMixin._has_candidate_decision(thread_id)",
            f"{PACKAGE}.job_checkpoint_saver:JobCheckpointSaver._save_blob",
            f"{PACKAGE}.job_checkpoint_saver:JobCheckpointSaver._load_blob",
            "lfx.custom.custom_component.component:Component._id",
        ),
        kind="correctness",
        reason="A flow's second Agent with approvals would continue the first one's conversation.",
    ),
    Patch(
        target="lfx.graph.graph.base",
        wraps={"Graph.resume_first_layer": wait_for_answer},
        needs=(
            '"human_input_decisions"',
            "lfx.graph.graph.runnable_vertices_manager:RunnableVerticesManager.run_map",
            "lfx.graph.graph.runnable_vertices_manager:RunnableVerticesManager.run_predecessors",
            "lfx.graph.graph.runnable_vertices_manager:RunnableVerticesManager.cycle_vertices",
        ),
        kind="correctness",
        reason="After an approval, the next Agent would start without the first one's answer, and fail.",
    ),
]
