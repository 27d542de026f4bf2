"""The drills' clients of LangFlow's pages and API."""

from __future__ import annotations

import asyncio
import contextlib
import hashlib
import ssl
from collections import Counter
from collections.abc import Sequence
from contextlib import AbstractAsyncContextManager
from pathlib import Path
from typing import Any

import httpx

from langflow_ha.controller.models.client import Client, Flow, Streamed
from langflow_ha.drills.api import flows, fresh
from langflow_ha.drills.model import Acknowledged

CONNECT_S = 2.5
"""Connect timeout. A lost SYN is retransmitted after 1 s (RFC 6298, 2.1), and browsers and SDKs wait for that.

Gaps are measured between successful requests, so this timeout does not shorten them.
"""
REQUEST_S = 10.0
PAGE_S = 3.0
FLOW_PREFIX = "drill-"
KEY_NAME = f"{FLOW_PREFIX}key"
RENEWED_EVERY_S = 1200.0
"""LangFlow's tokens last an hour. This interval allows one renewal to fail during a fault."""
SESSIONS_AT_ONCE = 500
"""Maximum number of sessions that LangFlow accepts per request (langflow/api/v1/monitor.py)."""
MESSAGES_AT_ONCE = 200
"""Maximum number of messages that LangFlow returns per response (langflow/api/v1/monitor.py)."""
DELETED_AT_ONCE = 20
"""Batch size for deletions. LangFlow also deletes each flow's runs, so a batch of 200 can go unanswered."""


class ApiError(Exception):
    """LangFlow rejected a call that the drill needs; the message has the request and the response."""

    def __init__(self, text: str, status: int = 0) -> None:
        super().__init__(text)
        self.status = status


def tls_context(ca_file: Path | None) -> ssl.SSLContext:
    """Return a TLS context that trusts the system's CAs and the site's own CA."""
    context = ssl.create_default_context()
    if ca_file:
        context.load_verify_locations(ca_file)
    context.set_alpn_protocols(["http/1.1"])
    # Every TLS 1.3 server has this group. If the system prefers one that the balancer does not, each handshake is repeated, at twice the CPU time.
    context.set_ecdh_curve("prime256v1")
    return context


async def fetch_fresh(url: str, context: ssl.SSLContext | None) -> int:
    """GET `url` like a new user and return the status. Raises OSError (including TimeoutError) and ValueError."""
    async with asyncio.timeout(PAGE_S):
        answer = await fresh.request(url, context, {"accept": "*/*"}, connect_s=CONNECT_S)
    return answer.status_code


def client(url: str, ca_file: Path | None, host: str = "") -> httpx.AsyncClient:
    """Return a keep-alive HTTP/1.1 client with the load's timeouts that ignores proxy variables.

    It connects to `url`, and names `host` in TLS and HTTP if that is given.
    """

    async def name_host(request: httpx.Request) -> None:
        request.headers["host"] = request.extensions["sni_hostname"] = host

    return httpx.AsyncClient(
        base_url=url,
        event_hooks={"request": [name_host] if host else []},
        verify=tls_context(ca_file),
        timeout=httpx.Timeout(REQUEST_S, connect=CONNECT_S),
        # No limit, because queueing for a connection in the client would distort the cluster's latency.
        limits=httpx.Limits(max_connections=None, max_keepalive_connections=10),
        trust_env=False,
    )


def background_state(status: int, body: Any) -> str:
    """Return a background run's state from LangFlow's response, or "" if the response has none.

    LangFlow reports a failed or timed-out run as an HTTP error (`get_workflow_status` in langflow/api/v2/workflow.py). Errors with other
    codes say nothing about the run.
    """
    if not isinstance(body, dict):
        return ""
    if status == 200:
        return str(body.get("status") or "")
    detail = body.get("detail")
    code = detail.get("code") if isinstance(detail, dict) else ""
    return {
        "JOB_FAILED": "failed",
        "EXECUTION_TIMEOUT": "timed_out",
        "JOB_NOT_FOUND": "not found",
    }.get(str(code), "")


class Api:
    """The few calls of LangFlow's API that the drills make."""

    def __init__(self, http: httpx.AsyncClient, admin: Api | None = None) -> None:
        self.http = http
        self.admin: Api = admin or self
        """The superuser, for flows with their own code."""
        self.token = ""
        self.key = ""
        self.key_id = ""
        self.echo_id = ""
        self.webhook_id = ""
        self.model_flow: Flow | None = None
        """The Basic Prompting flow, if the site has a model server."""
        self._echo_data = flows.echo()["data"]
        self.made: set[str] = set()
        """Names of all flows and files (without extension) that this client tried to create."""
        self.credentials: dict[str, str] = {}
        self._others: dict[str, str] = {}

    @property
    def bearer(self) -> dict[str, str]:
        """Headers of a logged-in user."""
        return {"Authorization": f"Bearer {self.token}"}

    @property
    def client(self) -> Client:
        """A runner of flows with the current token and the load's timeout."""
        return Client(self.http, self.token, self.key, REQUEST_S)

    async def _call(self, method: str, path: str, **more: Any) -> httpx.Response:
        answer = await self.http.request(method, path, **more)
        if answer.status_code >= 300:
            text = f"{method} {path} answered {answer.status_code}: {answer.text[:200]}"
            raise ApiError(text, answer.status_code)
        return answer

    async def login(self, user: str, password: str, former: str = "") -> None:
        """Log in and keep the token, because logins are rate-limited.

        `former` is the password before a rotation. It stays valid until the rotation playbook has run, which may happen under this load.
        """
        self.credentials = {"username": user, "password": password}
        self._others = self.credentials | {"password": former} if former else {}
        await self._get_token()

    async def stay_logged_in(self) -> None:
        """Renew the token periodically; never returns."""
        while True:
            await asyncio.sleep(RENEWED_EVERY_S)
            with contextlib.suppress(httpx.HTTPError, ApiError, ValueError):
                await self._get_token()

    async def _get_token(self) -> None:
        try:
            answer = await self._call("POST", "/api/v1/login", data=self.credentials)
        except ApiError as error:
            if error.status != 401 or not self._others:
                raise
            self.credentials, self._others = self._others, self.credentials
            answer = await self._call("POST", "/api/v1/login", data=self.credentials)
        self.token = str(answer.json()["access_token"])

    async def log_in_again(self) -> httpx.Response:
        """Log in like a second browser and return the response, without replacing this client's token."""
        return await self.http.post("/api/v1/login", data=self.credentials)

    async def prepare(self) -> None:
        """Create an API key and the flows for the load. Requires a login."""
        answer = await self._call(
            "POST", "/api/v1/api_key/", headers=self.bearer, json={"name": KEY_NAME}
        )
        self.key = str(answer.json()["api_key"])
        self.key_id = str(answer.json()["id"])
        await self.add_flows()

    async def add_flows(self) -> None:
        """Create the flows for the load."""
        self.echo_id = await self.import_flow(f"{FLOW_PREFIX}echo", replace=True)
        self.webhook_id = await self.import_flow(
            f"{FLOW_PREFIX}webhook", replace=True, document=flows.webhook()
        )

    async def import_flow(
        self, name: str, *, replace: bool = False, document: dict[str, Any] | None = None
    ) -> str:
        """Import a flow (default: the echo flow) as `name` and return its id; with `replace`, overwrite the graph of an existing flow of that name."""
        document = document or flows.echo()
        if replace and (found := (await self.flow_names()).get(name)):
            # The id stays, because another drill's load may be running this flow.
            graph = {"data": document["data"]}
            await self._call("PATCH", f"/api/v1/flows/{found}", headers=self.bearer, json=graph)
            return found
        answer = await self._call(
            "POST",
            "/api/v1/flows/",
            headers=self.bearer,
            json={**document, "name": name},
        )
        return str(answer.json()["id"])

    async def run_echo(self, text: str, flow: str = "") -> httpx.Response:
        """Run a flow (default: the echo flow) with the API key and return the response, whatever its status."""
        return await self.http.post(
            f"/api/v1/run/{flow or self.echo_id}",
            params={"stream": "false"},
            headers={"x-api-key": self.key},
            json={"input_value": text, "input_type": "chat", "output_type": "chat"},
        )

    def stream_echo(self, text: str) -> AbstractAsyncContextManager[httpx.Response]:
        """Run the echo flow as an event stream; the context manager yields the unread response."""
        return self.http.stream(
            "POST",
            f"/api/v1/run/{self.echo_id}",
            params={"stream": "true"},
            headers={"x-api-key": self.key},
            json={"input_value": text, "input_type": "chat", "output_type": "chat"},
        )

    async def run_echo_in_editor(self, text: str) -> Streamed:
        """Run the echo flow as the editor does; raises ModelError."""
        return await self.client.run_in_editor(Flow(self.echo_id, self._echo_data), text)

    async def post_webhook(self, token: str) -> httpx.Response:
        """Trigger the webhook flow. LangFlow responds before it runs the flow and returns no run id."""
        return await self.http.post(
            f"/api/v1/webhook/{self.webhook_id}",
            headers={"x-api-key": self.key},
            json={"token": token},
        )

    async def webhook_messages(self) -> list[str]:
        """Return the webhook flow's stored messages, one per execution."""
        answer = await self._call(
            "GET",
            "/api/v1/monitor/messages",
            headers=self.bearer,
            params={"flow_id": self.webhook_id},
        )
        return [str(message.get("text")) for message in answer.json()]

    async def submit_background(self, token: str, flow: str = "") -> httpx.Response:
        """Queue a run, by default of the echo flow; `token` is its input, its session and its idempotency key."""
        return await self.http.post(
            "/api/v2/workflows",
            headers={"x-api-key": self.key},
            json={
                "flow_id": flow or self.echo_id,
                "input_value": token,
                "session_id": token,
                "idempotency_key": token,
                "mode": "background",
            },
        )

    async def background_state(self, job: str) -> str:
        """Return the state of a background run, or "" if LangFlow cannot report it now."""
        answer = await self.http.get(
            "/api/v2/workflows", params={"job_id": job}, headers={"x-api-key": self.key}
        )
        return background_state(answer.status_code, answer.json())

    async def stop_background(self, job: str) -> None:
        """Cancel a queued or running background run."""
        await self._call(
            "POST",
            "/api/v2/workflows/stop",
            headers={"x-api-key": self.key},
            json={"job_id": job},
        )

    async def executions(self, token: str) -> int:
        """Count the executions of the run with this input; each execution stores one message per sender."""
        answer = await self._call(
            "GET",
            "/api/v1/monitor/messages",
            headers=self.bearer,
            params={"session_id": token},
        )
        per_sender = Counter(str(message.get("sender")) for message in answer.json())
        return max(per_sender.values(), default=0)

    async def forget_sessions(self, tokens: Sequence[str]) -> None:
        """Delete the messages of the given sessions."""
        for start in range(0, len(tokens), SESSIONS_AT_ONCE):
            await self.http.request(
                "DELETE",
                "/api/v1/monitor/messages/sessions",
                headers=self.bearer,
                json=list(tokens[start : start + SESSIONS_AT_ONCE]),
            )

    async def forget_messages(self, **place: str) -> None:
        """Delete all messages of a flow (`flow_id`), or of one session (`session_id`)."""
        while True:
            answer = await self._call(
                "GET",
                "/api/v1/monitor/messages",
                headers=self.bearer,
                params={**place, "limit": MESSAGES_AT_ONCE},
            )
            if not (ids := [message["id"] for message in answer.json()]):
                return
            await self._call("DELETE", "/api/v1/monitor/messages", headers=self.bearer, json=ids)

    async def post_flow(self, name: str) -> httpx.Response:
        """Create an empty flow and return the response."""
        self.made.add(name)
        return await self.http.post(
            "/api/v1/flows/",
            headers=self.bearer,
            json={"name": name, "data": {"nodes": [], "edges": []}},
        )

    async def upload(self, name: str, content: bytes) -> httpx.Response:
        """Upload a file and return the response; the stored object gets the same name."""
        self.made.add(Path(name).stem)
        return await self.http.post(
            "/api/v2/files/",
            headers=self.bearer,
            files={"file": (name, content, "text/plain")},
        )

    async def describe(self, flow: str, text: str) -> httpx.Response:
        """Set a flow's description and return the response."""
        return await self.http.patch(
            f"/api/v1/flows/{flow}", headers=self.bearer, json={"description": text}
        )

    async def description(self, flow: str) -> str:
        """Return a flow's description; "" when the flow is gone."""
        try:
            answer = await self._call("GET", f"/api/v1/flows/{flow}", headers=self.bearer)
        except ApiError as error:
            if error.status == 404:
                return ""
            raise
        return str(answer.json().get("description") or "")

    async def flow_names(self) -> dict[str, str]:
        """Return name → id of every flow of the user."""
        answer = await self._call(
            "GET",
            "/api/v1/flows/",
            headers=self.bearer,
            params={"get_all": "true", "header_flows": "true", "remove_example_flows": "true"},
        )
        return {str(flow["name"]): str(flow["id"]) for flow in answer.json()}

    async def file_names(self) -> dict[str, str]:
        """Return id → name of every file of the user."""
        answer = await self._call("GET", "/api/v2/files/", headers=self.bearer)
        return {str(file["id"]): str(file["name"]) for file in answer.json()}

    async def key_names(self) -> dict[str, str]:
        """Return id → name of every API key of the user."""
        answer = await self._call("GET", "/api/v1/api_key/", headers=self.bearer)
        return {str(key["id"]): str(key["name"]) for key in answer.json()["api_keys"]}

    async def forget_key(self, key: str) -> None:
        """Delete an API key by its id."""
        await self._call("DELETE", f"/api/v1/api_key/{key}", headers=self.bearer)

    async def missing(self, writes: list[Acknowledged]) -> list[Acknowledged]:
        """Return the acknowledged writes that the cluster no longer has, or has with other content."""
        flows = {id_: name for name, id_ in (await self.flow_names()).items()}
        lost = [w for w in writes if w.kind == "flow" and flows.get(w.id) != w.proof]
        for write in (w for w in writes if w.kind == "file"):
            answer = await self.http.get(f"/api/v2/files/{write.id}", headers=self.bearer)
            if answer.status_code == 404:
                lost.append(write)
            elif answer.status_code != 200:
                raise ApiError(f"GET /api/v2/files/{write.id} answered {answer.status_code}")
            elif hashlib.sha256(answer.content).hexdigest() != write.proof:
                lost.append(write)
        return lost

    async def clean(self, writes: list[Acknowledged]) -> None:
        """Delete the flows and files that a drill wrote."""
        for kind, path in (("flow", "/api/v1/flows/"), ("file", "/api/v2/files/batch/")):
            ids = [write.id for write in writes if write.kind == kind]
            for start in range(0, len(ids), DELETED_AT_ONCE):
                batch = ids[start : start + DELETED_AT_ONCE]
                await self._call("DELETE", path, headers=self.bearer, json=batch)

    async def close(self) -> None:
        """Delete the API key and close the connections, ignoring an unreachable cluster."""
        with contextlib.suppress(httpx.HTTPError, ApiError):
            if self.key_id:
                await self.forget_key(self.key_id)
        await self.http.aclose()
