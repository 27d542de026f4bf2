"""Flows for the tests, and an in-memory fake of LangFlow."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any
from uuid import UUID

from langflow_ha.node.flows.api import Langflow, RefusedError
from langflow_ha.node.flows.model import Flow, FlowsError

SECRET = "sk-of-nobody"


def identity(number: int) -> str:
    return str(UUID(int=(4 << 76) + (8 << 60) + number))


def field(value: object = "", **more: object) -> dict[str, Any]:
    return {"value": value, **more}


def document(number: int, name: str, **template: dict[str, Any]) -> dict[str, Any]:
    node = {
        "id": "Model-1",
        "position": {"x": 1},
        "data": {"node": {"template": {"_type": "C", **template}}},
    }
    return {"id": identity(number), "name": name, "data": {"nodes": [node], "edges": []}}


def flow(number: int, name: str, project: str = "support", **template: dict[str, Any]) -> Flow:
    return Flow(f"{project}/{name}.json", project, document(number, name, **template))


def write(directory: Path, *flows: Flow, smoke: str = "") -> Path:
    for one in flows:
        path = directory / one.path
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(json.dumps(one.document))
    if smoke:
        (directory / "smoke.toml").write_text(smoke)
    return directory


class FakeLangflow(Langflow):
    """Stores flows by the rules of LangFlow 1.13's API. Flows whose name is in `broken` fail to run.

    A project's id is its name.
    """

    def __init__(self, *flows: Flow, broken: tuple[str, ...] = (), stuck: bool = False) -> None:
        super().__init__("http://192.0.2.1", "admin")
        self.kept = {one.id: {**one.document, "folder_id": one.project} for one in flows}
        self.broken = broken
        self.stuck = stuck
        self.names = {one.project for one in flows}
        self.runs: list[str] = []
        self.keys = 0

    def _call(self, method: str, path: str, body: bytes | None = None, *_: Any, **__: Any) -> Any:
        kind, _slash, identity = path.split("?")[0].partition("/")
        answer = getattr(self, f"_{method}_{kind}".lower())
        return answer(identity, *([json.loads(body)] if body else []))

    def _post_api_key(self, _: str, __: object) -> dict[str, str]:
        self.keys += 1
        return {"id": "k", "api_key": "key"}

    def _delete_api_key(self, _: str) -> None:
        self.keys -= 1

    def _get_projects(self, _: str) -> list[dict[str, str]]:
        return [{"id": name, "name": name} for name in self.names]

    def _post_projects(self, _: str, project: dict[str, str]) -> dict[str, str]:
        self.names.add(project["name"])
        return {"id": project["name"]}

    def _delete_projects(self, project: str) -> None:
        if self.stuck:
            raise FlowsError("stuck")
        self.names.remove(project)
        self.kept = {key: one for key, one in self.kept.items() if one["folder_id"] != project}

    def _get_flows(self, _: str) -> list[dict[str, Any]]:
        return list(self.kept.values())

    def _put_flows(self, identity: str, sent: dict[str, Any]) -> None:
        """Update the fields that are neither missing nor null. Null clears only the endpoint."""
        assert sent["folder_id"] in self.names
        if sent.get("endpoint_name") == "":
            raise RefusedError("PUT", 422, "Endpoint name must contain only letters")
        there = self.kept.get(identity, {"id": identity})
        changed = {
            key: value
            for key, value in sent.items()
            if (value is not None or key == "endpoint_name") and there.get(key) != value
        }
        for key in ("name", "endpoint_name"):
            if changed.get(key) and changed[key] in [one.get(key) for one in self.kept.values()]:
                if identity in self.kept or key != "name":
                    raise RefusedError("PUT", 409, f"{key} must be unique")
                changed["name"] += " (1)"
        if there.get("locked") and changed and changed != {"locked": False}:
            raise RefusedError("PUT", 423, "Flow is locked")
        self.kept[identity] = there | changed

    def _patch_flows(self, identity: str, sent: dict[str, Any]) -> None:
        self._put_flows(identity, {"folder_id": self.kept[identity]["folder_id"], **sent})

    def _delete_flows(self, identity: str) -> None:
        if not self.kept.pop(identity, None):
            raise RefusedError("DELETE", 404, "Flow not found")

    def _post_run(self, identity: str, sent: dict[str, str]) -> dict[str, Any]:
        name = self.kept[identity]["name"]
        self.runs.append(name)
        if name in self.broken:
            raise RefusedError("POST", 500, "broken")
        said = {"message": f"{name} ran", "type": "text"}
        part = {"results": {"steps": sent["input_value"]}, "outputs": {"message": said}}
        inputs = {"input_value": sent["input_value"]}
        return {"session_id": "s", "outputs": [{"inputs": inputs, "outputs": [part]}]}
