"""A LangFlow user, who acts only through HTTP."""

from __future__ import annotations

import ssl
import uuid
from functools import cached_property
from typing import Any, Protocol

import httpx

from langflow_ha.dev.rig.flows import EMBEDDINGS, MODEL, Canvas, Json
from langflow_ha.dev.rig.processes import wait_for

UNFINISHED = ("queued", "in_progress")


class Server(Protocol):
    """A node, or the balancer in front of several."""

    @property
    def url(self) -> str: ...


class User:
    """Requests go to `node`, unless one names another with `via`."""

    def __init__(
        self, node: Server, name: str, password: str, trust: ssl.SSLContext | bool = True
    ) -> None:
        self.node, self.name = node, name
        # One connection for each request, as from the balancer.
        limits = httpx.Limits(max_connections=None, max_keepalive_connections=0)
        self.http = httpx.Client(timeout=180, trust_env=False, limits=limits, verify=trust)
        login = self.call("POST", "/api/v1/login", data={"username": name, "password": password})
        self.http.cookies.clear()
        self.bearer = {"authorization": f"Bearer {login['access_token']}"}
        key = self.call("POST", "/api/v1/api_key/", json={"name": "rig"}, headers=self.bearer)
        self.key: str = key["api_key"]
        self.http.headers["x-api-key"] = self.key
        self.id: str = key["user_id"]

    def send(
        self, method: str, path: str, via: Server | None = None, **more: Any
    ) -> httpx.Response:
        return self.http.request(method, (via or self.node).url + path, **more)

    def call(self, method: str, path: str, **more: Any) -> Any:
        """Return the JSON of a successful request, or raise with the answer's text."""
        answer = self.send(method, path, **more)
        if not answer.is_success:
            raise RuntimeError(f"{method} {path}: {answer.status_code} {answer.text[:1000]}")
        return answer.json() if answer.content else None

    @cached_property
    def components(self) -> dict[str, Json]:
        groups = self.call("GET", "/api/v1/all")
        groups.pop("component_display_names", None)
        return {name: found for group in groups.values() for name, found in group.items()}

    def save(self, canvas: Canvas, **fields: Any) -> str:
        flow = {"name": uuid.uuid4().hex, "data": canvas.data, **fields}
        return str(self.call("POST", "/api/v1/flows/", json=flow)["id"])

    def starter(self, name: str, **values: object) -> str:
        """Save a starter flow with the scripted model selected, and `values` in every field of that name."""
        examples = self.call("GET", "/api/v1/flows/basic_examples/")
        (data,) = (example["data"] for example in examples if example["name"] == name)
        for node in data["nodes"]:
            for key, field in node["data"]["node"].get("template", {}).items():
                if key in values:
                    field["value"] = values[key]
                elif isinstance(field, dict) and field.get("type") == "model":
                    field["value"] = EMBEDDINGS if field.get("model_type") == "embedding" else MODEL
        flow = {"name": f"{name}_{uuid.uuid4().hex[:8]}", "data": data}
        return str(self.call("POST", "/api/v1/flows/", json=flow)["id"])

    def run(self, flow: str, text: str = "hello", **more: Any) -> httpx.Response:
        return self.send("POST", f"/api/v1/run/{flow}", json={"input_value": text}, **more)

    def webhook(self, flow: str, **more: Any) -> httpx.Response:
        return self.send("POST", f"/api/v1/webhook/{flow}", **more)

    def background(self, flow: str, text: str = "hello", **more: Any) -> str:
        request = {"flow_id": flow, "mode": "background", "input_value": text}
        return str(self.call("POST", "/api/v2/workflows", json=request, **more)["job_id"])

    def job(self, job: str, **more: Any) -> Json:
        """Return a background run's state. LangFlow reports a failed one as an HTTP error."""
        answer = self.send("GET", "/api/v2/workflows", params={"job_id": job}, **more)
        return dict(answer.json() if answer.is_success else {"status": "failed"} | answer.json())

    def outcome(self, job: str, **more: Any) -> Json:
        """Wait until a background run has ended or waits for a person."""

        def ended() -> Json | None:
            return None if (state := self.job(job, **more))["status"] in UNFINISHED else state

        return wait_for(ended, f"the end of the run {job}")
