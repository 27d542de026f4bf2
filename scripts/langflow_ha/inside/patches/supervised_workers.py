"""Fork the workers from a loaded master, which replaces one that a run has harmed."""

import asyncio
import gc
from importlib import import_module
from inspect import isawaitable
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call, Wrapper, wrap

REASON = "One careless flow would stop all requests of its node."
_listeners: dict[Any, Any] = {}
"""The sockets of the worker's server, until its role decides which it accepts from."""


def freeze_launcher(call: Call) -> None:
    """The launcher forks the master next. Its first collection would copy every page that the two share."""
    call()
    gc.freeze()


def use_supervisor(module: ModuleType) -> None:
    """Replace gunicorn's master, whose `run` the application inherits."""
    wrap(module, "LangflowApplication.run", supervise)


def supervise(_call: Call, self: Any) -> None:
    """The supervisor also owns the metrics port."""
    from langflow_ha.inside.supervisor.supervisor import Supervisor

    wrap(import_module("prometheus_client"), "start_http_server", lambda _call: None)
    self.cfg.set("preload_app", False)
    # Its server is a thread, which a process that forks must not have.
    self.cfg.set("control_socket_disable", True)
    # Gunicorn's own timeout would kill a blocked worker without a word to its clients.
    self.cfg.set("timeout", 0)
    Supervisor(self).run()


async def hold_sockets(call: Call, self: Any, sockets: Any) -> None:
    """Start without the listening sockets."""
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.supervisor import worker

    # A flow can run a server of its own.
    if worker.current() and not consumer().started:
        consumer().consume(None)
        _listeners[self], sockets = sockets, []
    await call(sockets=sockets)


async def follow_role(call: Call, self: Any) -> None:
    """Serve as the worker's role says."""
    from langflow_ha.inside.supervisor import worker

    if not (me := worker.current()) or self not in _listeners:
        await call()
        return
    serving = asyncio.create_task(me.serve(self, _listeners.pop(self)))
    try:
        await call()
    finally:
        serving.cancel()


async def unless_preloaded(call: Call) -> Any:
    """The master has done this. It has erased the password, and a later release may have migrated the database since."""
    from langflow.preload import is_preloaded

    return None if is_preloaded() else await call()


def start_queue_in_workers(_call: Call, self: Any) -> None:
    """The service starts when it is first used. Workers would inherit the master's connections and dead tasks."""
    from langflow.services.job_queue.service import Service

    Service.set_ready(self)


def defer_leader_task(call: Call) -> Any:
    """A spare must not hold a lease, because it may become an isolated worker and freeze."""
    from langflow_ha.inside.supervisor import worker

    if not (me := worker.current()):
        return call()
    me.leader_tasks.append(task := worker.LeaderTask(call))
    return task


async def defer_async_leader_task(call: Call) -> None:
    """The same for a service whose start is awaited."""
    if isawaitable(started := defer_leader_task(call)):
        await started


LEADER_TASKS: dict[str, dict[str, Wrapper]] = {
    "langflow.services.triggers.dispatcher": {"start_dispatcher_if_enabled": defer_leader_task},
    "langflow.services.triggers.listeners.subprocess_host": {
        "start_listener_subprocess_if_enabled": defer_leader_task
    },
    "langflow.services.background_execution.metrics_collector": {
        "maybe_start_metrics_collector": defer_async_leader_task
    },
}
PATCHES = [
    Patch(
        target="langflow.server",
        wraps={"LangflowApplication.__init__": freeze_launcher},
        needs=(
            "LangflowUvicornWorker.CONFIG_KWARGS",
            # The workers' event loop. The supervisor cannot see the progress of uvloop.
            '"asyncio"',
            "gunicorn.app.base:BaseApplication.run",
            "gunicorn.arbiter:Arbiter.start",
            "gunicorn.arbiter:Arbiter.run",
            "gunicorn.arbiter:Arbiter.stop(graceful)",
            "gunicorn.arbiter:Arbiter.wait_for_signals(timeout)",
            "gunicorn.arbiter:Arbiter.manage_workers",
            "gunicorn.arbiter:Arbiter.reap_workers",
            "gunicorn.arbiter:Arbiter.spawn_worker",
            "gunicorn.config:ControlSocketDisable",
            "langflow.preload:preload_master",
            "langflow.services.deps:get_settings_service",
        ),
        kind="correctness",
        reason=REASON,
        apply=use_supervisor,
    ),
    Patch(
        target="uvicorn.server",
        wraps={"Server.startup": hold_sockets, "Server.main_loop": follow_role},
        needs=("Server.servers", "Server.server_state"),
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target="langflow.services.utils",
        wraps={"initialize_database": unless_preloaded, "setup_superuser": unless_preloaded},
        needs=("langflow.preload:is_preloaded",),
        kind="correctness",
        reason="A worker of a loaded master could not start.",
    ),
    Patch(
        target="langflow.services.job_queue.service",
        wraps={"JobQueueService.set_ready": start_queue_in_workers},
        needs=("Service", "JobQueueService.is_started"),
        kind="correctness",
        reason="The builds of a loaded master's workers would use a closed event loop.",
    ),
    *(
        Patch(target=target, wraps=wraps, kind="correctness", reason=REASON, since="1.13")
        for target, wraps in LEADER_TASKS.items()
    ),
]
