"""Send an error event for a component that fails before its own code runs, as for a missing variable.

Only a component's own code sends one. Without it, a background or trigger run counts as completed.
"""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

_SENT = "_langflow_ha_sent_error"


async def note(call: Call, self: Any) -> Any:
    """Remember that the component has sent its error."""
    if self._vertex:
        vars(self._vertex)[_SENT] = True
    return await call()


async def report(call: Call, self: Any, event_manager: Any) -> Any:
    """Like LangFlow, this gives the details only to the flow's owner."""
    from langflow.api.utils.execution_errors import error_for_client
    from lfx.graph.exceptions import GraphPausedException
    from lfx.schema.message import ErrorMessage, Source

    vars(self).pop(_SENT, None)
    try:
        return await call()
    except Exception as error:
        if (
            event_manager
            and not vars(self).get(_SENT)
            and not isinstance(error, GraphPausedException)
        ):
            graph = self.graph
            is_owner = getattr(graph, "expose_error_details", False)
            message = ErrorMessage(
                exception=error_for_client(error, expose_details=is_owner),
                flow_id=graph.flow_id,
                session_id=graph.session_id,
                source=Source(id=self.id, display_name=self.display_name),
                include_traceback=False,
            )
            event_manager.on_error(data=message.data)
        raise


REASON = "A background run whose variable is missing would count as completed."
PATCHES = [
    Patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.send_error": note},
        needs=("lfx.custom.custom_component.custom_component:CustomComponent._vertex",),
        kind="correctness",
        reason=REASON,
        since="1.13",
    ),
    Patch(
        target="lfx.graph.vertex.base",
        wraps={"Vertex._build": report},
        needs=(
            "langflow.api.utils.execution_errors:error_for_client(expose_details)",
            "lfx.graph.exceptions:GraphPausedException",
            "lfx.schema.message:ErrorMessage.__init__(exception, flow_id, session_id, source, include_traceback)",
            "lfx.schema.message:Source",
        ),
        kind="correctness",
        reason=REASON,
        since="1.13",
    ),
]
