"""Let a webhook's body and a trigger's event into a flow that limits which fields a caller may set."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def exempt_event(call: Call, exempt_keys: frozenset[str]) -> Any:
    """LangFlow passes both as tweaks, and takes them for a caller's."""
    from langflow_ha.inside.queue.model import CURRENT

    if (run := CURRENT.get()) and run.event_field:
        exempt_keys |= {run.event_field}
    return call(exempt_keys=exempt_keys)


PATCHES = [
    Patch(
        target="lfx.processing.process",
        wraps={"_refused_tweak_reasons": exempt_event},
        kind="correctness",
        reason="One field with its API toggle on would fail every webhook and trigger of its flow.",
    )
]
