"""Use LangFlow as a user does, check the effect of each step, and delete what was created. The settings are JSON on standard input."""

from __future__ import annotations

import copy
import csv
import gzip
import http.client
import json
import re
import secrets
import signal
import socket
import ssl
import sys
import time
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, TypeVar
from urllib.parse import urlencode, urlsplit

T = TypeVar("T")
Json = dict[str, Any]

NAME = re.compile(r"verify-(\d{10})-[0-9a-f]{12}")
"""The start of each object's name, with the time at which its check began."""
ABANDONED_S = 3600
"""Younger objects may belong to a check that runs beside this one."""
REQUEST_S, QUEUED_S, POLL_S = 60, 60, 0.3
TRIES = 3
"""The first run after a start is slow, and can time out."""
SHED = (429, 503)
"""A busy site did not execute the request. That is no fault, so it is repeated for longer."""
INTERRUPTS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


class StepError(Exception):
    """A request failed or had the wrong effect. `status` is 0 if nothing answered."""

    def __init__(self, text: str, status: int = 200) -> None:
        super().__init__(text)
        self.status = status


class RefusedLoginError(Exception):
    """LangFlow does not accept the account."""


@dataclass
class Site:
    """The way to LangFlow. Without `ca_file`, the certificate is not checked."""

    url: str
    ca_file: str
    retries: int
    delay_s: float
    balancer_socket: str
    nodes: Sequence[str]
    hidden: list[str] = field(default_factory=list)
    """Passwords, tokens and keys, which an answer may repeat."""
    reached: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if not self.ca_file:
            self._tls.check_hostname, self._tls.verify_mode = False, ssl.CERT_NONE
        elif self.url.startswith("https:"):
            self._tls = ssl.create_default_context(cafile=self.ca_file)

    def send(self, method: str, path: str, body: bytes | None, headers: Mapping[str, str]) -> bytes:
        """Return the body of a successful answer."""
        host, request = urlsplit(self.url).netloc, f"{method} {path.partition('?')[0]}"
        link = (
            http.client.HTTPSConnection(host, timeout=REQUEST_S, context=self._tls)
            if self.url.startswith("https:")
            else http.client.HTTPConnection(host, timeout=REQUEST_S)
        )
        try:
            with closing(link):
                link.request(method, path, body, dict(headers))
                answer = link.getresponse()
                content = answer.read()
        except (OSError, http.client.HTTPException) as error:
            raise StepError(f"{request} got no answer from {self.url}: {error!r}", 0) from error
        # LangFlow 1.12 compresses its lists, whatever the client accepts.
        if answer.headers["content-encoding"] == "gzip":
            content = gzip.decompress(content)
        if answer.status >= 300:
            text = content.decode(errors="replace")
            raise StepError(f"{request} answered {answer.status}: {text}", answer.status)
        return content

    def up_in(self, backend: str) -> list[str]:
        """Return those of `nodes` that the balancer has up in a backend, and not drained."""
        try:
            with socket.socket(socket.AF_UNIX) as link:
                link.settimeout(REQUEST_S)
                link.connect(self.balancer_socket)
                link.sendall(b"show stat\n")
                rows = list(csv.DictReader(link.makefile()))
        except OSError as error:
            raise StepError(
                f"HAProxy does not answer at {self.balancer_socket}: {error}"
            ) from error
        up = {r["svname"] for r in rows if r["# pxname"] == backend and r["status"][:2] == "UP"}
        return [node for node in self.nodes if node in up]

    def node(self, turn: int) -> str:
        """Return the node whose turn it is. The balancer would send a request for any other node elsewhere."""
        if not (serving := self.up_in("langflow_sticky")):
            raise StepError(f"none of {', '.join(self.nodes)} passes its health check", 503)
        return serving[turn % len(serving)]

    def repeated(self, name: str, action: Callable[[str], T], turn: int | None, tries: int) -> T:
        """Do a step on the node of this `turn`, or without one on any node."""
        attempts = 0
        while True:
            node, attempts = "", attempts + 1
            try:
                node = "" if turn is None else self.node(turn)
                result = action(node)
            except StepError as error:
                failure = error
            except (LookupError, TypeError, ValueError) as error:
                failure = StepError(f"the answer has an unexpected form: {error!r}")
            else:
                self.reached.add(node)
                return result
            tries -= failure.status not in SHED
            if not tries or attempts > self.retries:
                place = f"on {node}" if node else f"at {self.url}"
                raise StepError(f"'{name}' failed {place}: {self.shown(failure)}", failure.status)
            time.sleep(self.delay_s)

    def shown(self, error: Exception) -> str:
        """Return an error without secrets, and without the middle of a long answer."""
        text = " ".join(str(error).split())
        for secret in self.hidden:
            text = text.replace(secret, "***")
        return text if len(text) < 1200 else f"{text[:600]} … {text[-600:]}"


@dataclass(frozen=True)
class User:
    """A session, whose requests go to `node` if one is set."""

    site: Site
    token: str = ""
    key: str = ""
    node: str = ""

    def step(
        self, name: str, action: Callable[[User], T], turn: int | None = None, tries: int = TRIES
    ) -> T:
        return self.site.repeated(name, lambda node: action(replace(self, node=node)), turn, tries)

    def send(
        self, request: str, body: Any = None, *, kind: str = "", by_key: bool = False
    ) -> bytes:
        """Send "METHOD PATH". The body is JSON, unless it has another `kind`."""
        headers = {
            "content-type": kind or "application/json",
            "x-api-key": self.key if by_key else "",
            "authorization": f"Bearer {self.token}" if self.token and not by_key else "",
            "x-langflow-node": self.node,
        }
        method, path = request.split()
        content = body if kind or body is None else json.dumps(body).encode()
        return self.site.send(method, path, content, {k: v for k, v in headers.items() if v})

    def call(self, request: str, body: Any = None, **options: Any) -> Any:
        return json.loads(self.send(request, body, **options) or "null")

    def events(self, request: str, body: Any = None, **options: Any) -> list[Json]:
        """Return JSON lines (v1), or the data of server-sent events (v2)."""
        lines = self.send(request, body, **options).split(b"\n")
        found = (line.removeprefix(b"data:").strip() for line in lines)
        return [json.loads(data) for data in found if data.startswith(b"{")]

    def get(self, name: str, path: str) -> Any:
        return self.step(name, lambda user: user.call(f"GET {path}"))

    def delete(self, name: str, path: str) -> None:
        def send(user: User) -> None:
            try:
                user.send(f"DELETE {path}")
            except StepError as error:
                if error.status != 404:
                    raise

        self.step(name, send)


def _expect(wanted: object, found: object, answer: object) -> None:
    if found != wanted:
        raise StepError(f"expected {wanted!r}, got {found!r}. LangFlow said: {json.dumps(answer)}")


def _log_in(site: Site, name: str, password: str) -> User:
    def send(nobody: User) -> str:
        form = urlencode({"username": name, "password": password}).encode()
        try:
            tokens = nobody.call(
                "POST /api/v1/login", form, kind="application/x-www-form-urlencoded"
            )
        except StepError as error:
            if error.status in (400, 401):
                text = f"LangFlow refused the login of {name} (HTTP {error.status})"
                raise RefusedLoginError(text) from error
            raise
        return str(tokens["access_token"])

    site.hidden.append(password)
    # Freshly deployed nodes can be briefly overloaded.
    token = User(site).step(f"log in as {name}", send, tries=site.retries + 1)
    site.hidden.append(token)
    return User(site, token)


def _with_key(user: User, name: str) -> User:
    key = user.step("create an API key", lambda u: u.call("POST /api/v1/api_key/", {"name": name}))
    user.site.hidden.append(key["api_key"])
    return replace(user, key=key["api_key"])


def _save(user: User, flow: Json) -> None:
    """Save under a known ID, so that a second try leaves no duplicate."""
    user.send(f"PUT /api/v1/flows/{flow['id']}", flow)


def _fed_by(echo: Json, kind: str, component: Json) -> Json:
    """Return a new flow: the echo flow with another component as its input."""
    flow = copy.deepcopy(echo) | {"id": str(uuid.uuid4()), "name": f"{echo['name']} {kind}"}
    (edge,), output, id_ = flow["data"]["edges"], component["outputs"][0], f"{kind}-verify"
    (source,) = (node for node in flow["data"]["nodes"] if node["id"] == edge["source"])
    source |= {"id": id_, "data": {"id": id_, "type": kind, "node": component}}
    handle = {"dataType": kind, "id": id_, "name": output["name"], "output_types": output["types"]}
    edge |= {"source": id_, "sourceHandle": json.dumps(handle).replace('"', "œ")}
    edge["data"]["sourceHandle"] = handle
    return flow


def _chat_output(result: Json) -> list[str]:
    return [
        out["results"]["message"]["text"] for run in result["outputs"] for out in run["outputs"]
    ]


def _run_v1(user: User, flow: Json, text: str) -> None:
    result = user.call(f"POST /api/v1/run/{flow['id']}", {"input_value": text}, by_key=True)
    _expect([text], _chat_output(result), result)


def _run_v1_stream(user: User, flow: Json, text: str) -> None:
    request = f"POST /api/v1/run/{flow['id']}?stream=true"
    events = user.events(request, {"input_value": text}, by_key=True)
    ends = [_chat_output(event["data"]["result"]) for event in events if event["event"] == "end"]
    _expect([[text]], ends, events[-2:])


def _run_build(user: User, flow: Json, text: str) -> None:
    body = {"inputs": {"input_value": text, "session": text}}
    job = user.call(f"POST /api/v1/build/{flow['id']}/flow?event_delivery=streaming", body)[
        "job_id"
    ]
    events = user.events(f"GET /api/v1/build/{job}/events?event_delivery=streaming")
    messages = [event["data"] for event in events if event["event"] == "add_message"]
    answers = {message["text"] for message in messages if message["sender"] == "Machine"}
    _expect(({text}, "end"), (answers, events[-1]["event"]), events[-2:])


def _run_v2(user: User, flow: Json, text: str) -> None:
    body = {"flow_id": flow["id"], "input_value": text}
    _expect_completed(user.call("POST /api/v2/workflows", body, by_key=True), text)


def _run_v2_stream(user: User, flow: Json, text: str) -> None:
    """Send the canvas, as the editor's playground does."""
    body = {"flow_id": flow["id"], "input_value": text, "mode": "stream", "data": flow["data"]}
    events = user.events(
        "POST /api/v2/workflows", body | {"stream_protocol": "agui", "expose_graph_state": True}
    )
    deltas = [event["delta"] for event in events if event["type"] == "TEXT_MESSAGE_CONTENT"]
    finished = any(event["type"] == "RUN_FINISHED" for event in events)
    _expect(([text], True), (deltas[-1:], finished), events[-2:])


def _expect_completed(result: Json, text: str) -> None:
    _expect(("completed", text), (result["status"], result["output"]["text"]), result)


def _waited(look: Callable[[], T], what: str) -> T:
    end = time.monotonic() + QUEUED_S
    while not (found := look()):
        if time.monotonic() > end:
            raise StepError(f"{what} within {QUEUED_S} s; see `langflow-ha runs`")
        time.sleep(POLL_S)
    return found


@dataclass(frozen=True)
class Day:
    """An ordinary user's steps. Each result is read on the node after the one that got the request."""

    user: User
    name: str
    echo: Json

    def live(self) -> list[str]:
        """Do all steps, and return the components that the site does not offer."""
        user, echo = self.user, self.echo
        user.step("save a flow", partial(_save, flow=echo), 0)
        edit = {"description": f"Edited by {self.name}"}
        user.step("edit the flow", lambda u: u.send(f"PATCH /api/v1/flows/{echo['id']}", edit), 1)
        file = user.step("upload a file", self._upload, 2)
        turns = max(1, len(user.step("list the nodes", lambda u: u.site.up_in("langflow_sticky"))))
        for turn in range(turns):
            user.step("open the edited flow", partial(self._open, edit=edit), turn)
            user.step("download the file", partial(self._download, file=file), turn)
        # Components come from the node that runs the file's flow, because a canary has others.
        groups = user.step("list the components", lambda u: u.call("GET /api/v1/all"), 0)
        groups.pop("component_display_names", None)
        offered = {kind: found for group in groups.values() for kind, found in group.items()}
        if "Webhook" in offered:
            self._webhook(_fed_by(echo, "Webhook", offered["Webhook"]), 1)
        self._background(2)
        if "File" in offered:
            offered["File"]["template"]["path"]["file_path"] = [file["path"]]
            reader = _fed_by(echo, "File", offered["File"])
            user.step("save a flow that reads the file", partial(_save, flow=reader), 0)
            user.step("read the file in a flow", partial(self._read, flow=reader), 0)
        runs = [
            ("v1 run", _run_v1),
            ("v1 streamed run", _run_v1_stream),
            ("playground build", _run_build),
            ("v2 sync run", _run_v2),
            ("v2 streamed run", _run_v2_stream),
        ]
        for turn in range(max(len(runs), turns)):
            name, run = runs[turn % len(runs)]
            user.step(name, partial(run, flow=echo, text=f"{name} {turn}"), turn)
        return [kind for kind in ("Webhook", "File") if kind not in offered]

    @property
    def _content(self) -> str:
        return f"The file of {self.name}."

    def _upload(self, user: User) -> Any:
        edge = secrets.token_hex(16)
        head = f'content-disposition: form-data; name="file"; filename="{self.name}.txt"'
        form = f"--{edge}\r\n{head}\r\n\r\n{self._content}\r\n--{edge}--\r\n".encode()
        return user.call("POST /api/v2/files", form, kind=f"multipart/form-data; boundary={edge}")

    def _open(self, user: User, edit: Json) -> None:
        flow = user.call(f"GET /api/v1/flows/{self.echo['id']}")
        found = {key: flow[key] for key in edit}
        _expect(edit, found, {"updated_at": flow["updated_at"]})

    def _download(self, user: User, file: Json) -> None:
        found = user.send(f"GET /api/v2/files/{file['id']}").decode(errors="replace")
        _expect(self._content, found, file)

    def _read(self, user: User, flow: Json) -> None:
        result = user.call(f"POST /api/v1/run/{flow['id']}", {}, by_key=True)
        _expect([self._content], _chat_output(result), result)

    def _webhook(self, flow: Json, turn: int) -> None:
        def stored(user: User) -> None:
            request = f"GET /api/v1/monitor/messages?flow_id={flow['id']}"
            messages = _waited(lambda: user.call(request), "the flow stored no message")
            _expect(True, self.name in messages[0]["text"], messages[0]["text"])

        step, request = self.user.step, f"POST /api/v1/webhook/{flow['id']}"
        step("save a flow with a webhook", partial(_save, flow=flow), turn)
        step("webhook", lambda u: u.send(request, {"from": self.name}, by_key=True), turn)
        step("read the webhook's result", stored, turn + 1)

    def _background(self, turn: int) -> None:
        def ended(user: User) -> Any:
            state = user.call(f"GET /api/v2/workflows?job_id={job['job_id']}", by_key=True)
            return None if state["status"] in ("queued", "in_progress") else state

        def completed(user: User) -> None:
            _expect_completed(_waited(partial(ended, user), "the run did not end"), self.name)

        body = {"flow_id": self.echo["id"], "input_value": self.name, "mode": "background"}
        step, request = self.user.step, "POST /api/v2/workflows"
        job = step("v2 background run", lambda u: u.call(request, body, by_key=True), turn)
        step("read the background run's result", completed, turn + 1)


def _is_due(found: str, own: str) -> bool:
    """Tell whether a name is this check's, or that of a check that was killed."""
    made = NAME.match(found)
    return bool(made and (made[0] == own or int(made[1]) < time.time() - ABANDONED_S))


def _delete_objects(user: User, name: str) -> None:
    """Objects are found by name, because the answer to their creation may have been lost."""
    flows = "/api/v1/flows/?header_flows=true&remove_example_flows=true"
    for path, objects in (
        ("/api/v1/flows", user.get("list the flows", flows)),
        ("/api/v2/files", user.get("list the files", "/api/v2/files")),
        ("/api/v1/api_key", user.get("list the API keys", "/api/v1/api_key/")["api_keys"]),
    ):
        for found in objects:
            if _is_due(found["name"] or "", name):
                user.delete(f"delete {found['name']}", f"{path}/{found['id']}")


def _add_account(admin: User, name: str, password: str) -> None:
    (account,) = admin.call(f"GET /api/v1/users/?search={name}")["users"] or [
        admin.call("POST /api/v1/users/", {"username": name, "password": password})
    ]
    admin.send(f"PATCH /api/v1/users/{account['id']}", {"is_active": True})


def _delete_accounts(admin: User, name: str) -> None:
    for user in admin.get("list the users", "/api/v1/users/?search=verify-&limit=200")["users"]:
        if NAME.fullmatch(user["username"]) and _is_due(user["username"], name):
            admin.delete(f"delete the user {user['username']}", f"/api/v1/users/{user['id']}")


@contextmanager
def _tidied(delete: Callable[[User, str], None], user: User, name: str) -> Iterator[None]:
    """Delete at the end, whatever happens. A failure to do so does not hide an earlier one."""

    def tidy() -> None:
        for number in INTERRUPTS:
            signal.signal(number, signal.SIG_IGN)
        delete(user, name)

    try:
        yield
    except BaseException:
        with suppress(StepError):
            tidy()
        raise
    tidy()


def _check(site: Site, admin: User, echo: Json) -> str:
    """Return what was checked."""
    name = f"verify-{int(time.time())}-{secrets.token_hex(6)}"
    echo = echo | {"id": str(uuid.uuid4()), "name": name}
    if not (site.nodes and admin.step("list the nodes", lambda u: site.up_in("langflow_alive"))):
        with _tidied(_delete_objects, admin, name):
            admin = _with_key(admin, name)
            admin.step("save a flow", partial(_save, flow=echo))
            admin.step("v1 run", partial(_run_v1, flow=echo, text="are you there?"))
        return f"Only one flow was run, because the balancer serves from none of {', '.join(site.nodes)}."
    # A superuser is exempt from checks that everyone else's runs must pass.
    password = secrets.token_urlsafe(24)
    site.hidden.append(password)
    with _tidied(_delete_accounts, admin, name):
        admin.step("create a user", partial(_add_account, name=name, password=password), 0)
        user = _log_in(site, name, password)
        # LangFlow 1.12 keeps a deleted user's files and messages.
        with _tidied(_delete_objects, user, name):
            blocked = Day(_with_key(user, name), name, echo).live()
    absent = [node for node in site.nodes if node not in site.reached]
    notes = [
        f"A user's flows, file and runs work on {', '.join(sorted(filter(None, site.reached)))}.",
        *([f"Not serving, and so not checked: {', '.join(absent)}."] if absent else []),
        *(f"The site does not offer the component {kind}, so it was not run." for kind in blocked),
    ]
    return " ".join(notes)


def main() -> None:
    """Print the outcome as JSON: `checked` or `failure`, and `refused` if the first login was."""
    for number in INTERRUPTS:
        signal.signal(number, signal.default_int_handler)
    values = json.load(sys.stdin)
    site, admin, outcome = Site(**values["site"]), None, Json()
    try:
        admin = _log_in(site, values["user"], values["password"])
        outcome["checked"] = _check(site, admin, values["flow"])
    except (StepError, RefusedLoginError) as error:
        outcome["failure"] = str(error)
        outcome["refused"] = not admin and isinstance(error, RefusedLoginError)
    print(json.dumps(outcome))


if __name__ == "__main__":
    main()
