"""Tell the supervisor which run is at work, and send the runs of isolated flows to isolated workers."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import wraps
from types import ModuleType
from typing import Any

from langflow_ha.runtime.core.patch import Patch

REASON = (
    "A careless flow would stop one worker after another, and nobody would know which flow it is."
)
AUTHORIZERS = {
    "langflow.services.authorization.guards": "ensure_flow_permission",
    "langflow.services.authorization.public_access": "authorize_public_flow_access",
}


@contextmanager
def noted(job: str = "", graph: Any = None, component: str = "") -> Iterator[None]:
    """Work for a job or a component. A flow inside a flow is charged to the outer one, which its clients start."""
    from langflow_ha.runtime.runs.model import CURRENT
    from langflow_ha.runtime.workers import member
    from langflow_ha.runtime.workers.board import Note
    from langflow_ha.runtime.workers.notes import SCOPE
    from langflow_ha.runtime.workers.relay import REQUEST

    scope, request, run = SCOPE.get(), REQUEST.get(), CURRENT.get()
    outer = scope.note if scope and scope.packed else Note("", "", "")
    flow = outer.flow or (request and request.flow) or (run and run.claim and run.flow)
    flow = flow or str(getattr(graph, "flow_id", None) or "")
    # An upload to a knowledge base is a job without a flow.
    if not flow or not (me := member.current()):
        yield
        return
    me.flow = flow
    key = outer.graph or str(getattr(graph, "_run_id", None) or id(graph))
    client = request.client() if request else (-1, 0)
    job = outer.run if outer.flow else job or (run.job if run else "")
    with me.notes.scope(Note(job, flow, key, component or outer.component, *client)):
        yield


def note_jobs(module: ModuleType) -> None:
    """This covers the work between the components."""
    execute = module.JobService.execute_with_status

    async def execute_job(
        self: Any, job_id: object, run_coro_func: Any, *arguments: Any, **options: Any
    ) -> Any:
        async def noted_work(*arguments: Any, **options: Any) -> Any:
            with noted(job=str(job_id)):
                return await run_coro_func(*arguments, **options)

        return await execute(self, job_id, noted_work, *arguments, **options)

    module.JobService.execute_with_status = wraps(execute)(execute_job)


def note_components(module: ModuleType) -> None:
    """Every kind of run builds its components through this method."""
    build = module.Graph.build_vertex

    async def build_vertex(self: Any, vertex_id: str, **options: Any) -> Any:
        with noted(graph=self, component=str(self.get_vertex(vertex_id).display_name)):
            return await build(self, vertex_id, **options)

    module.Graph.build_vertex = wraps(build)(build_vertex)


def add_relay(module: ModuleType) -> None:
    """Wrap the application that gunicorn serves."""
    from langflow_ha.runtime.workers.relay import Relay

    load = module.LangflowApplication.load
    module.LangflowApplication.load = lambda self: Relay(load(self))


def route_when_authorized(module: ModuleType) -> None:
    """Every route that runs a flow asks one of these two functions first."""
    from langflow_ha.runtime.workers.relay import authorized

    authorize = getattr(module, name := AUTHORIZERS[module.__name__])

    async def authorize_and_route(*arguments: Any, **options: Any) -> Any:
        result = await authorize(*arguments, **options)
        action = arguments[1] if len(arguments) > 1 else options.get("act") or options.get("action")
        flow = options["flow"].id if "flow" in options else options.get("flow_id")
        if flow and getattr(action, "value", action) == "execute":
            authorized(str(flow))
        return result

    setattr(module, name, wraps(authorize)(authorize_and_route))


def relay_builds(module: ModuleType) -> None:
    """A v1 build is answered first, and then runs in a task."""
    from langflow_ha.runtime.workers.relay import REQUEST, relay_build

    generate = module.generate_flow_events

    async def generate_or_relay(**options: Any) -> Any:
        if (request := REQUEST.get()) and request.target:
            return await relay_build(request, options["event_manager"])
        return await generate(**options)

    vars(module)["generate_flow_events"] = wraps(generate)(generate_or_relay)


def _patch(target: str, apply: Any, *needs: str) -> Patch:
    return Patch(target=target, needs=needs, kind="correctness", reason=REASON, apply=apply)


PATCHES = [
    _patch(
        "langflow.services.jobs.service",
        note_jobs,
        "JobService.execute_with_status(job_id, run_coro_func)",
    ),
    _patch(
        "lfx.graph.graph.base", note_components, "Graph.build_vertex(vertex_id)", "Graph._run_id"
    ),
    _patch("langflow.server", add_relay, "LangflowApplication.load"),
    _patch(
        "langflow.api.build",
        relay_builds,
        "generate_flow_events",
        "start_flow_build",
        "lfx.schema.message:ErrorMessage",
    ),
    *(_patch(target, route_when_authorized, name) for target, name in AUTHORIZERS.items()),
]
