"""Make FastAPI skip an included router if none of its routes starts like the path."""

import sys
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

generation = 0


def note_change(call: Call) -> None:
    """A new route makes every router collect its prefixes again."""
    global generation
    generation += 1
    call()


def match_prefix_first(call: Call, self: Any, scope: dict[str, Any]) -> Any:
    """Try the router's routes only if one of them starts like the path."""
    routing = sys.modules["fastapi.routing"]
    known_at, prefixes = vars(self).get("path_prefixes", (None, ()))
    if known_at != generation:
        # A route without a path, such as a Host, has the empty prefix and is never skipped.
        routes = self.effective_route_contexts()
        paths = (getattr(route.starlette_route or route, "path", "") for route in routes)
        prefixes = tuple({path.partition("{")[0] for path in paths})
        self.path_prefixes = (generation, prefixes)
    return (
        call() if routing.get_route_path(scope).startswith(prefixes) else (routing.Match.NONE, {})
    )


PATCHES = [
    Patch(
        target="fastapi.routing",
        wraps={
            "_IncludedRouter.matches": match_prefix_first,
            "APIRouter._mark_routes_changed": note_change,
        },
        needs=("_IncludedRouter.effective_route_contexts", "get_route_path", "Match"),
        kind="speed",
        reason="FastAPI tries LangFlow's hundreds of routes one by one, several times per request.",
    )
]
