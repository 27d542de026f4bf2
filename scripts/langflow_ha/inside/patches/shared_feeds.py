"""Show a webhook's run in the editor's live feed, whichever worker of the node executes it."""

from functools import cache, partial
from inspect import unwrap
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


@cache
def feeds(manager: Any) -> Any:
    """LangFlow's manager keeps serving this worker's own feeds."""
    from langflow_ha.inside.supervisor.feeds import Feeds

    return Feeds(partial(unwrap(type(manager).emit), manager))


async def open_feed(call: Call, self: Any, flow_id: str) -> Any:
    """Let the other workers find the feed."""
    await feeds(self).open(flow_id)
    return await call()


async def close_feed(call: Call, self: Any, flow_id: str) -> None:
    """Withdraw it when this worker's last reader has left."""
    await call()
    if not unwrap(type(self).has_listeners)(self, flow_id):
        feeds(self).close(flow_id)


async def emit_everywhere(call: Call, self: Any, flow_id: str, event_type: str, data: Any) -> None:
    """Send the event to the other workers' feeds too."""
    await call()
    await feeds(self).send(flow_id, event_type, data)


def has_listeners(call: Call, self: Any, flow_id: str) -> bool:
    """Count the other workers' feeds too."""
    return call() or bool(feeds(self).elsewhere(flow_id))


PATCHES = [
    Patch(
        target="langflow.services.event_manager",
        wraps={
            "WebhookEventManager.subscribe": open_feed,
            "WebhookEventManager.unsubscribe": close_feed,
            "WebhookEventManager.emit": emit_everywhere,
            "WebhookEventManager.has_listeners": has_listeners,
        },
        kind="convenience",
        reason="A live feed would show only the runs of its own worker.",
    )
]
