"""Which routes the running LangFlow has, and which of them it has served."""

from __future__ import annotations

import json
import re
import shutil
from http import HTTPStatus
from pathlib import Path

from langflow_ha.dev.rig import route_plugin
from langflow_ha.dev.rig.route_plugin import MOUNT, REQUESTS, ROUTES


class RouteLog:
    """Nodes that have `directory` in PYTHONPATH write it. A route is named like "GET /api/v1/flows/{flow_id}"."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        (package := directory / "route_plugin-1.dist-info").mkdir(parents=True)
        (package / "METADATA").write_text("Metadata-Version: 2.1\nName: route_plugin\nVersion: 1\n")
        (package / "entry_points.txt").write_text(
            "[langflow.plugins]\nrig = route_plugin:register\n"
        )
        shutil.copy(route_plugin.__file__, directory)

    def forget_requests(self) -> None:
        (self.directory / REQUESTS).write_text("")

    def all(self) -> set[str]:
        return {_name(route) for route in self._routes()}

    def served(self) -> set[str]:
        """Return the routes that have answered a request without an error."""
        routes, found = self._routes(), set()
        lines = set((self.directory / REQUESTS).read_text().splitlines())
        for method, path, status in map(json.loads, lines):
            # Like the router, take the first that matches.
            matching = (
                _name(route)
                for route in routes
                if route["method"] in (method, MOUNT) and re.match(route["pattern"], path)
            )
            if status < HTTPStatus.BAD_REQUEST and (name := next(matching, None)):
                found.add(name)
        return found

    def _routes(self) -> list[dict[str, str]]:
        return list(json.loads((self.directory / ROUTES).read_text()))


def _name(route: dict[str, str]) -> str:
    """LangFlow lists many routes with and without a last slash. They count as one."""
    return f"{route['method']} /{route['path'].strip('/')}"
