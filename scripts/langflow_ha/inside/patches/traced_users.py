"""Note in each span of a trace whose run it is, for `state/usage.py`."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.state import usage


def name_user(call: Call, self: Any) -> Any:
    """LangFlow stores the spans right after this."""
    for span in self.completed_spans if self.user_id else ():
        span["attributes"][usage.USER] = str(self.user_id)
    return call()


PATCHES = [
    Patch(
        target="langflow.services.tracing.native",
        wraps={"NativeTracer.end": name_user},
        needs=("NativeTracer.completed_spans", "NativeTracer.user_id", '"attributes"'),
        kind="convenience",
        reason="The tokens of a shared flow would count as its owner's.",
    )
]
