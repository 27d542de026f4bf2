"""Record that a claimed run may have side effects, before its first component. Otherwise it is repeated if it is lost."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def note_effects(call: Call, self: Any) -> Any:
    """Judge the graph that executes, because the saved flow can change at any time."""
    from langflow_ha.inside.queue import effects
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.model import CURRENT

    if (run := CURRENT.get()) and run.harmless:
        from lfx.interface.components import component_cache

        groups = component_cache.all_types_dict or {}
        stock = {k: g[k] for g in groups.values() for k in effects.REVIEWED if k in g}
        if not effects.has_none(self.vertices, stock):
            await consumer().store.note_effects(run)
    return await call()


PATCHES = [
    Patch(
        target="lfx.graph.graph.base",
        wraps={"Graph.build_vertex": note_effects},
        needs=(
            "lfx.interface.components:component_cache",
            "lfx.interface.components:ComponentCache.all_types_dict",
            "lfx.graph.vertex.base:Vertex.raw_params",
            "lfx.graph.vertex.base:Vertex.params",
        ),
        kind="correctness",
        reason="With langflow_repeat_policy: without_side_effects, every lost run would be repeated.",
    )
]
