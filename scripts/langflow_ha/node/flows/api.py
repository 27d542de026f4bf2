"""A client for the parts of LangFlow's API that manage flows (LangFlow 1.13: langflow/api/v1)."""

from __future__ import annotations

import gzip
import http.client
import json
import ssl
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from langflow_ha.node.flows.documents import KEPT
from langflow_ha.node.flows.model import Flow, FlowsError

TIMEOUT = 120.0
"""Request timeout in seconds; a LangFlow under load can take more than 60."""
LONGEST_REASON = 400
KEY_NAME = "flows as code"

EMPTY: dict[str, Any] = {
    **dict.fromkeys(("description", "icon", "icon_bg_color"), ""),
    **dict.fromkeys(("action_name", "action_description"), ""),
    **dict.fromkeys(("locked", "mcp_enabled"), False),
    "endpoint_name": None,
    "tags": [],
}
"""Values that clear a setting. LangFlow keeps omitted settings, and null clears only the endpoint name."""


class RefusedError(FlowsError):
    """LangFlow answered with an error."""

    def __init__(self, what: str, status: int, reason: str) -> None:
        super().__init__(f"{what}: HTTP {status}: {reason[:LONGEST_REASON]}")
        self.status = status


@contextmanager
def afterwards(action: Callable[[], None]) -> Iterator[None]:
    """Run `action` after the block even if the block fails, and report both errors if both fail."""
    try:
        yield
    except BaseException as first:
        try:
            action()
        except FlowsError as second:
            raise FlowsError(f"{first}\nand after that: {second}") from first
        raise
    action()


class Langflow:
    """A client for one LangFlow and one user, who sees no other user's flows unless they are shared."""

    def __init__(self, url: str, user: str, ca_file: str = "") -> None:
        self.user = user
        self._url = url.rstrip("/")
        self._token = ""
        tls = ssl.create_default_context(cafile=ca_file or None)
        # Ignore proxy settings in the environment: requests go directly to the node.
        self._opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls)
        )

    def _call(
        self,
        method: str,
        path: str,
        body: bytes | None = None,
        headers: Mapping[str, str] | None = None,
        timeout: float = TIMEOUT,
    ) -> Any:
        what = f"{method} {path.split('?')[0]}"
        request = urllib.request.Request(  # noqa: S310 - the address is the operator's
            f"{self._url}/api/v1/{path}", data=body, method=method, headers=dict(headers or {})
        )
        if self._token and "x-api-key" not in (headers or {}):
            request.add_header("Authorization", f"Bearer {self._token}")
        try:
            with self._opener.open(request, timeout=timeout) as answer:
                raw = answer.read()
                # LangFlow 1.12 compresses its list of flows, whatever the client accepts.
                if answer.headers["Content-Encoding"] == "gzip":
                    raw = gzip.decompress(raw)
            return json.loads(raw) if raw else None
        except urllib.error.HTTPError as error:
            raise RefusedError(
                what, error.code, error.read(65536).decode(errors="replace")
            ) from error
        except (OSError, http.client.HTTPException, ValueError) as error:
            reason = str(error) or type(error).__name__
            raise FlowsError(f"{what}: {self._url} does not answer: {reason}") from error

    def _send(self, method: str, path: str, value: object, **more: Any) -> Any:
        headers = {"Content-Type": "application/json", **more.pop("headers", {})}
        return self._call(method, path, json.dumps(value).encode(), headers, **more)

    def log_in(self, password: str, token: str = "") -> None:
        """Log in, or use `token` if name or password are wrong; without one, raise FlowsError.

        The login comes first, because it gives the user the variables from LangFlow's environment.
        """
        form = urllib.parse.urlencode({"username": self.user, "password": password}).encode()
        try:
            answer = self._call(
                "POST", "login", form, {"Content-Type": "application/x-www-form-urlencoded"}
            )
        except RefusedError as error:
            if error.status in (400, 401) and token:
                self._token = token
                return
            if error.status in (400, 401, 403):
                raise FlowsError(
                    f"LangFlow refused the login of {self.user!r}: check flows_owner and flows_owner_password, and `langflow-ha users list`"
                ) from error
            raise
        self._token = str(answer["access_token"])

    @contextmanager
    def api_key(self) -> Iterator[str]:
        """Provide a temporary API key, which LangFlow requires to run flows."""
        created = self._send("POST", "api_key/", {"name": KEY_NAME})
        with afterwards(lambda: self._remove_key(str(created["id"]))):
            yield str(created["api_key"])

    def _remove_key(self, identity: str) -> None:
        try:
            self._call("DELETE", f"api_key/{identity}")
        except FlowsError as error:
            raise FlowsError(
                f"{error}\nremove the API key {KEY_NAME!r} in LangFlow's settings"
            ) from error

    def projects(self) -> dict[str, str]:
        """Return the user's own projects, id → name."""
        own = (found for found in self._call("GET", "projects/") if found.get("is_owner", True))
        return {str(found["id"]): str(found["name"]) for found in own}

    def make_project(self, name: str) -> str:
        """Create a project and return its id."""
        return str(self._send("POST", "projects/", {"name": name})["id"])

    def remove_project(self, project: str) -> None:
        """Delete a project and its contents by id."""
        self._call("DELETE", f"projects/{project}")

    def flows(self) -> dict[str, Flow]:
        """Return the user's flows by id, without saved components and what others have shared."""
        listed = self._call("GET", "projects/")
        projects = {str(project["id"]): str(project["name"]) for project in listed}
        shared = {project["id"] for project in listed if not project.get("is_owner", True)}
        found = self._call("GET", "flows/?get_all=true&remove_example_flows=true")
        return {
            str(flow["id"]): Flow("", projects.get(str(flow["folder_id"]), ""), flow)
            for flow in found
            if not flow.get("is_component") and flow["folder_id"] not in shared
        }

    def variables(self) -> set[str]:
        """Return the names of the user's global variables."""
        return {str(found["name"]) for found in self._call("GET", "variables/")}

    def put(self, flow: Flow, project: str, before: Flow | None = None) -> None:
        """Create a flow under its id in the project with id `project`, or replace the existing flow `before`."""
        previous = before.document if before else {}
        # Clear only settings that were set: the editor shows no icon for an empty value, but the default icon for an unset one.
        document = {key: empty for key, empty in EMPTY.items() if previous.get(key)}
        document |= {
            key: flow.document[key] for key in KEPT if key != "id" and flow.document.get(key)
        }
        document["folder_id"] = project
        try:
            self._send("PUT", f"flows/{flow.id}", document)
        except RefusedError as error:
            if error.status != 423:
                raise
            # For a locked flow, LangFlow accepts only an update that unlocks it and changes nothing else.
            self._send("PATCH", f"flows/{flow.id}", {"locked": False})
            self._send("PUT", f"flows/{flow.id}", document)

    def remove(self, flow: str) -> None:
        """Delete a flow by id, ignoring one that is already gone."""
        try:
            self._call("DELETE", f"flows/{flow}")
        except RefusedError as error:
            if error.status != 404:
                raise

    def run(self, flow: str, key: str, text: str, timeout: float) -> str:
        """Run a flow once and return its outputs as text, or raise FlowsError."""
        body = {"input_value": text, "input_type": "chat", "output_type": "any"}
        answer = self._send(
            "POST",
            f"run/{flow}?stream=false",
            body,
            headers={"x-api-key": key},
            timeout=timeout,
        )
        # Use only the outputs: the rest of the response repeats the input, for example in an agent's steps.
        messages = [
            output["message"]
            for run in answer["outputs"]
            for part in run["outputs"]
            for output in ((part or {}).get("outputs") or {}).values()
        ]
        return json.dumps(messages, ensure_ascii=False)
