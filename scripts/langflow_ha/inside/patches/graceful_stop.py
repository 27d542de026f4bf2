"""Consume the run queue while the server runs, and finish the executing runs before it stops."""

import sys
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def consume_queue(call: Call, self: Any) -> None:
    """The main loop begins after LangFlow's start, and ends at SIGTERM."""
    from langflow_ha.inside.config.settings import BACKGROUND, WEBHOOK
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.tasks import start_task

    # A flow or a child process can run a server of its own.
    if "langflow.server" not in sys.modules or consumer().started:
        await call()
        return
    from langflow_ha.inside.queue import background, webhooks

    consumer().start({BACKGROUND: background.execute, WEBHOOK: webhooks.execute})
    await call()
    stopping, tear_down = start_task("stop", consumer().stop), self.lifespan.shutdown

    async def shutdown() -> None:
        # The connections are closed now, and their last requests may have started further jobs.
        stopping.cancel()
        await consumer().stop()
        await tear_down()

    self.lifespan.shutdown = shutdown


def wait_for_gunicorn(call: Call, self: Any) -> None:
    """Leave the time limit to gunicorn and systemd."""
    if (gunicorn := self.webapp_process) and gunicorn.is_alive():
        gunicorn.terminate()
        gunicorn.join()
    call()


PATCHES = [
    Patch(
        target="langflow.__main__",
        wraps={"ProcessManager.shutdown": wait_for_gunicorn},
        needs=("ProcessManager.webapp_process",),
        kind="correctness",
        reason="The launcher would kill the server 30 s after SIGTERM.",
    ),
    Patch(
        target="uvicorn.server",
        wraps={"Server.main_loop": consume_queue},
        needs=(
            "Server.lifespan",
            "uvicorn.lifespan.on:LifespanOn.shutdown",
            "langflow.server:LangflowUvicornWorker",
        ),
        kind="correctness",
        reason="A stop would cancel the runs that have no client attached.",
    ),
]
