"""Tell the supervisor which run is at work, and send the runs of isolated flows to isolated workers."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

REASON = (
    "A careless flow would stop one worker after another, and nobody would know which flow it is."
)
# The relay knows a run by its path.
ROUTES = (
    'langflow.api.v1.endpoints:"/run/{flow_id_or_name}"',
    'langflow.api.v1.endpoints:"/run/session/{flow_id_or_name}"',
    'langflow.api.v1.endpoints:"/run/advanced/{flow_id_or_name}"',
    'langflow.api.v1.chat:"/build/{flow_id}/flow"',
    'langflow.api.v1.chat:"/build_public_tmp/{flow_id}/flow"',
    'langflow.api.v1.chat:"/build/{job_id}/events"',
    'langflow.api.v1.chat:"/build_public_tmp/{job_id}/events"',
    'langflow.api.v2.workflow:"/{job_id}/events"',
    'langflow.api.v1.openai_responses:"/responses"',
    'langflow.api.v1.mcp:"/mcp"',
    'langflow.api.v1.mcp_projects:"/mcp/project"',
    'langflow.api.v1.a2a:"/a2a"',
    'langflow.api.v2.workflow:"/workflows"',
    'langflow.api.v2.workflow_public:"/workflows/public"',
)


@contextmanager
def tracked(job: str = "", graph: Any = None, component: str = "") -> Iterator[None]:
    """Work for a job or a component. A flow inside a flow is charged to the outer one, which its clients start."""
    from langflow_ha.inside.queue.model import CURRENT
    from langflow_ha.inside.supervisor import worker
    from langflow_ha.inside.supervisor.relay import REQUEST
    from langflow_ha.inside.supervisor.scoreboard import Activity
    from langflow_ha.inside.supervisor.tracking import SCOPE

    scope, request, run = SCOPE.get(), REQUEST.get(), CURRENT.get()
    outer = scope.activity if scope and scope.packed else Activity("", "", "")
    flow = outer.flow or (request and request.flow) or (run and run.claim and run.flow)
    flow = flow or str(getattr(graph, "flow_id", None) or "")
    # An upload to a knowledge base is a job without a flow.
    if not flow or not (me := worker.current()):
        yield
        return
    me.flow = flow
    key = outer.graph or str(getattr(graph, "_run_id", None) or id(graph))
    job = outer.run if outer.flow else job or (run.job if run else "")
    with me.tracker.scope(Activity(job, flow, key, component or outer.component)):
        yield


async def track_job(call: Call, job_id: object, run_coro_func: Any) -> Any:
    """This covers the work between the components."""
    from langflow_ha.inside.queue.model import CURRENT
    from langflow_ha.inside.supervisor import worker

    async def work(*arguments: Any, **options: Any) -> Any:
        with tracked(job=str(job_id)):
            return await run_coro_func(*arguments, **options)

    if not (me := worker.current()):
        return await call()
    flow = run.flow if (run := CURRENT.get()) else ""
    with me.in_flight.hold(is_run=True, job=str(job_id), flow=flow):
        return await call(run_coro_func=work)


def track_build(call: Call, job_id: str, task_coro: Any) -> Any:
    """A v1 build goes on after its request has been answered."""
    from langflow_ha.inside.supervisor import worker
    from langflow_ha.inside.supervisor.relay import REQUEST

    request, me = REQUEST.get(), worker.current()
    if not (me and request and request.is_build) or request.registration.entry.build:
        return call()

    async def build() -> None:
        with me.in_flight.hold(is_run=True, build=job_id, flow=request.flow):
            await task_coro

    return call(task_coro=build())


async def track_component(call: Call, self: Any, vertex_id: str) -> Any:
    """Every kind of run builds its components through this method."""
    with tracked(graph=self, component=str(self.get_vertex(vertex_id).display_name)):
        return await call()


def add_relay(call: Call) -> Any:
    """Wrap the application that gunicorn serves."""
    from langflow_ha.inside.supervisor.relay import Relay

    return Relay(call())


async def route_for_user(call: Call, act: object, flow_id: object) -> Any:
    """Every route that runs a flow asks this function or the next one first."""
    from langflow_ha.inside.supervisor.relay import authorized

    result = await call()
    if flow_id and getattr(act, "value", act) == "execute":
        authorized(str(flow_id))
    return result


async def route_for_visitor(call: Call, action: object, flow: Any) -> Any:
    """A public flow has its own check."""
    return await route_for_user(call, action, flow.id)


async def relay_builds(call: Call, *, event_manager: Any) -> Any:
    """A v1 build is answered first, and then runs in a task."""
    from langflow_ha.inside.supervisor.relay import REQUEST, relay_build

    if (request := REQUEST.get()) and request.target:
        return await relay_build(request, event_manager)
    return await call()


def count_once(call: Call) -> Any:
    """The worker that has sent a request on has counted it against the rate limit."""
    from langflow_ha.inside.supervisor.relay import sent_on

    return sent_on() or call()


_patch = partial(Patch, kind="correctness", reason=REASON)
PATCHES = [
    _patch(
        target="langflow.services.jobs.service", wraps={"JobService.execute_with_status": track_job}
    ),
    _patch(
        target="lfx.graph.graph.base",
        wraps={"Graph.build_vertex": track_component},
        needs=("Graph._run_id", "Graph.flow_id", "Graph.get_vertex"),
    ),
    _patch(
        target="langflow.services.job_queue.service",
        wraps={"JobQueueService.start_job": track_build},
        needs=("JobQueueService.create_queue(job_id)", "langflow.services.deps:get_queue_service"),
    ),
    _patch(target="langflow.server", wraps={"LangflowApplication.load": add_relay}, needs=ROUTES),
    _patch(
        target="langflow.api.build",
        wraps={"generate_flow_events": relay_builds},
        needs=(
            "_generate_flow_events(event_manager)",
            "start_flow_build",
            "lfx.schema.message:ErrorMessage",
        ),
    ),
    _patch(target="limits.strategies", wraps={"FixedWindowRateLimiter.hit": count_once}),
    _patch(
        target="langflow.services.authorization.guards",
        wraps={"ensure_flow_permission": route_for_user},
    ),
    _patch(
        target="langflow.services.authorization.public_access",
        wraps={"authorize_public_flow_access": route_for_visitor},
    ),
]
