"""Give a frozen component its own last output, whichever process built it. LangFlow's cache has no key for the flow."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def share(call: Call, self: Any, vertex_id: str, get_cache: Any, set_cache: Any) -> Any:  # noqa: ARG001
    """Replace the two functions of the cache. LangFlow's `key` names the user and the component."""
    from lfx.memory.flow_context import coerce_flow_id
    from lfx.services.cache.utils import CacheMiss

    from langflow_ha.inside.queue.outputs import Place, outputs

    vertex = self.get_vertex(vertex_id)
    # Each visitor of a public flow has a flow ID of their own.
    flow = coerce_flow_id(self.source_flow_id or self.flow_id)
    # Only a user can freeze a component, so what was built for their visitors and end users is not needed before.
    wanted = vertex.frozen or not (str(flow) != str(self.flow_id) or self.end_user_id)

    async def find(key: str) -> Any:
        output = await outputs().find(Place.of(flow, self.flow_id, key))
        return {"result": output | {"full_data": vertex.full_data}} if output else CacheMiss()

    async def keep(key: str, data: dict[str, Any]) -> bool:
        # A component in a branch that was not taken has no output.
        if wanted and vertex.is_active():
            output = data | {"full_data": None}
            outputs().keep(Place.of(flow, self.flow_id, key), output, frozen=vertex.frozen)
        return True

    return await call(get_cache=find if flow else None, set_cache=keep if flow else None)


PATCHES = [
    Patch(
        target="lfx.graph.graph.base",
        wraps={"Graph.build_vertex": share},
        needs=(
            "Graph.get_vertex",
            "Graph.flow_id",
            "Graph.source_flow_id",
            "Graph.end_user_id",
            '"result"',
            '"full_data"',
            "lfx.graph.vertex.base:Vertex.frozen",
            "lfx.graph.vertex.base:Vertex.full_data",
            "lfx.graph.vertex.base:Vertex.is_active",
            "lfx.memory.flow_context:coerce_flow_id",
            "lfx.services.cache.utils:CacheMiss",
            "lfx.services.deps:get_settings_service",
            "lfx.services.settings.auth:AuthSettings.CACHE_SIGNING_KEY",
            "lfx.services.settings.auth:AuthSettings.SECRET_KEY",
        ),
        kind="correctness",
        reason="A frozen component would have another value in each process, or that of its flow's duplicate.",
    )
]
