"""Cut the CPU time that LangFlow spends on a request before and after its endpoint. Responses do not change.

Routing and middleware cost more than most endpoints do. Both changes rely on internals of FastAPI and Starlette, and do
nothing where those are missing.
"""

import inspect
from collections.abc import Awaitable, Callable
from typing import Any

from fastapi import routing
from starlette.middleware import Middleware, base
from starlette.routing import Match

Dispatch = Callable[[Any, Callable[[Any], Awaitable[None]]], Awaitable[Any]]


def skip_unrelated_routers() -> None:
    """Make FastAPI skip an included router if none of its routes starts like the path.

    FastAPI otherwise tries LangFlow's hundreds of routes one by one, several times per request.
    """
    try:
        included, route_path = routing._IncludedRouter, routing.get_route_path
        matches, routes = included.matches, included.effective_route_contexts
        mark_changed = routing.APIRouter._mark_routes_changed
    except AttributeError:
        return
    generation = 0

    def changed(router: Any) -> None:
        nonlocal generation
        generation += 1
        mark_changed(router)

    def quick_matches(router: Any, scope: dict[str, Any]) -> Any:
        known_at, prefixes = vars(router).get("path_prefixes", (None, ()))
        if known_at != generation:
            # A route without a path, such as a Host, has the empty prefix and is never skipped.
            paths = (
                getattr(route.starlette_route or route, "path", "") for route in routes(router)
            )
            prefixes = tuple({path.partition("{")[0] for path in paths})
            router.path_prefixes = (generation, prefixes)
        return (
            matches(router, scope) if route_path(scope).startswith(prefixes) else (Match.NONE, {})
        )

    routing.APIRouter._mark_routes_changed = changed
    included.matches = quick_matches


class InlineMiddleware:
    """Runs an `@app.middleware("http")` function that never touches the endpoint's response.

    Starlette gives each such function its own task, and copies every chunk of the response through a queue.
    """

    def __init__(self, app: Any, dispatch: Dispatch) -> None:
        self._app, self._dispatch = app, dispatch

    async def __call__(self, scope: dict[str, Any], receive: Any, send: Any) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        # This class replays a body that the function has read.
        request = base._CachedRequest(scope, receive, send)

        async def call_next(_request: Any) -> None:
            await self._app(scope, request.wrapped_receive, send)

        if refusal := await self._dispatch(request, call_next):
            await refusal(scope, request.wrapped_receive, send)


def passes_response_through(dispatch: Dispatch) -> bool:
    """Tell whether a middleware function returns the result of `call_next` as it is, and handles no error."""
    try:
        source = inspect.getsource(dispatch)
    except (OSError, TypeError):
        return False
    # The one other mention is the parameter.
    direct = source.count("return await call_next(request)\n")
    return direct > 0 and source.count("call_next") == direct + 1 and "try:" not in source


def inline_middleware(application: Any) -> None:
    """Replace the middleware that qualifies. The application must not have served a request yet."""
    try:
        inspect.signature(base._CachedRequest).bind("scope", "receive", "send")
    except (AttributeError, TypeError):
        return
    for index, middleware in enumerate(getattr(application, "user_middleware", ())):
        dispatch = middleware.kwargs.get("dispatch")
        if middleware.cls is base.BaseHTTPMiddleware and passes_response_through(dispatch):
            application.user_middleware[index] = Middleware(InlineMiddleware, dispatch=dispatch)
