"""A LangFlow plugin for the rig only: write down the application's routes, and each request's status.

It runs in LangFlow's Python, without the kit's code, so that it also works on stock LangFlow.
"""

import json
from pathlib import Path
from typing import Any

from fastapi.routing import iter_route_contexts

ROUTES, REQUESTS = "routes.json", "requests.jsonl"
WEBSOCKET, MOUNT = "WEBSOCKET", "MOUNT"
_HERE = Path(__file__).parent


def register(plugins: Any) -> None:
    """LangFlow lets a plugin add only routes, so this reaches for the application behind."""
    plugins._app.add_middleware(_Recorder, routes=plugins._app.routes)


class _Recorder:
    def __init__(self, app: Any, routes: Any) -> None:
        """Starlette calls this at the start, when all routes exist."""
        self._app = app
        listed = [
            {"method": method, "path": route.path or "/", "pattern": route.path_regex.pattern}
            for route in iter_route_contexts(routes)
            for method in sorted(route.methods or [WEBSOCKET if route.endpoint else MOUNT])
        ]
        (_HERE / ROUTES).write_text(json.dumps(listed))

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        request = [scope.get("method", WEBSOCKET), scope.get("path")]

        async def record(message: Any) -> None:
            if message["type"] in ("http.response.start", "websocket.accept"):
                with (_HERE / REQUESTS).open("a") as file:
                    file.write(json.dumps([*request, message.get("status", 101)]) + "\n")
            await send(message)

        await self._app(scope, receive, record)
