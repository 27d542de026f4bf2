"""What an ordinary user does with each feature of the feature tests, at a size that the benchmark chooses."""

from __future__ import annotations

import io
import os
import uuid
import zipfile
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from statistics import median

from langflow_ha.dev.bench.everyday import ROUNDS, Side
from langflow_ha.dev.bench.on_rig import MIB, timed
from langflow_ha.dev.bench.scaling import FACTOR, Timing
from langflow_ha.dev.bench.sharing import COPY
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.flows import EMBEDDINGS, MODEL, Canvas
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.dev.rig.user import User

Work = Callable[[], bool]
"""The part that is timed. It tells whether it had its effect."""
Prepare = Callable[[Side, int], Work]
FLOWS, FILES, BASES = "/api/v1/flows", "/api/v2/files", "/api/v1/knowledge_bases"
MESSAGES, TRACES = "/api/v1/monitor/messages", "/api/v1/monitor/traces"
EMBEDDING = {
    "embedding_provider": EMBEDDINGS[0]["provider"],
    "embedding_model": EMBEDDINGS[0]["name"],
}
COPY_MESSAGES = """
INSERT INTO message SELECT (jsonb_populate_record(m, jsonb_build_object('id', gen_random_uuid()))).*
FROM generate_series(2, %s) i, message m WHERE m.flow_id = %s
"""


@dataclass(frozen=True, slots=True)
class Feature:
    """`name` has `{}` in the place of the size."""

    name: str
    usual: int
    prepare: Prepare


FEATURES: list[Feature] = []


def feature(name: str, usual: int) -> Callable[[Prepare], Prepare]:
    """Add a function that prepares a feature, and returns the work to time."""

    def add(prepare: Prepare) -> Prepare:
        FEATURES.append(Feature(name, usual, prepare))
        return prepare

    return add


def measure(kit: Side, stock: Side, features: Iterable[Feature] = FEATURES) -> list[Timing]:
    """The sides take turns, so that the machine's load affects both alike. The first turn is not counted."""

    def seconds(each: Feature, size: int) -> tuple[float, float]:
        works = [each.prepare(side, size) for side in (kit, stock)]
        turns = [[timed(work) for work in works] for _ in range(ROUNDS + 1)]
        if not all(effect for turn in turns for _, effect in turn):
            raise RuntimeError(f"this had no effect: {each.name.format(size)}")
        ours, theirs = (median(turn[side][0] for turn in turns[1:]) for side in (0, 1))
        return ours, theirs

    found = []
    for each in features:
        usual, tenfold = (seconds(each, each.usual * factor) for factor in (1, FACTOR))
        name = each.name.format(f"{each.usual:,}")
        found.append(Timing(name, (usual[0], tenfold[0]), (usual[1], tenfold[1])))
    return found


def _name() -> str:
    return f"n{uuid.uuid4().hex[:12]}"


def _words(count: int) -> str:
    return " ".join(f"w{number:03}" for number in range(count))


def _chain(side: Side, components: int) -> Canvas:
    """Passes the chat's input on to its output."""
    canvas = side.rig.canvas()
    last = canvas.add("ChatInput")
    for _ in range(components - 2):
        last = canvas.add("CombineText", text1=last, delimiter="")
    canvas.add("ChatOutput", input_value=last)
    return canvas


def _asking(side: Side, kind: str, **values: object) -> str:
    canvas = side.rig.canvas()
    answer = canvas.add(kind, input_value=canvas.add("ChatInput"), model=MODEL, **values)
    canvas.add("ChatOutput", input_value=answer)
    return side.user.save(canvas)


def _project(side: Side, flows: int) -> tuple[User, str, list[str]]:
    """Return a new user, her project, and its flows, which have the size of a starter."""
    user = side.rig.add_user()
    side.rig.database.sql(COPY, flows, user.starter("Basic Prompting"))
    headers = user.call("GET", f"{FLOWS}/?header_flows=true&remove_example_flows=true")
    return user, headers[0]["folder_id"], [header["id"] for header in headers]


def _entries(archive: bytes) -> int:
    return len(zipfile.ZipFile(io.BytesIO(archive)).namelist())


def _ask(user: User, flow: str, text: str = "hello", session: str = "") -> str:
    request = {"input_value": text, "session_id": session or _name()}
    answer = user.call("POST", f"/api/v1/run/{flow}", json=request)
    return str(answer["outputs"][0]["outputs"][0]["results"]["message"]["text"])


def _chat(side: Side, flow: str, messages: int) -> str:
    """Return the session of a new flow's first chat, with that many messages."""
    _ask(side.user, flow, session=(session := _name()))
    side.rig.database.sql(COPY_MESSAGES, messages // 2, flow)
    return session


def _upload(user: User, content: bytes) -> dict[str, str]:
    return dict(user.call("POST", FILES, files={"file": (f"{_name()}.txt", content)}))


def _ingest(side: Side, chunks: int) -> str:
    """Return a new knowledge base."""
    request = {"name": _name(), "model_selection": EMBEDDINGS[0], **EMBEDDING}
    base = str(side.user.call("POST", BASES, json=request)["dir_name"])
    lines = "\n".join(f"Shelf {number} holds {_words(150)}" for number in range(chunks))
    form = {"chunk_size": 1000, "chunk_overlap": 0, "separator": "\n"}
    files = {"files": ("shelves.txt", lines.encode())}
    job = side.user.call("POST", f"{BASES}/{base}/ingest", files=files, data=form)
    side.rig.outcomes(job["id"])
    return base


@feature("log in, with {} variables", 5)
def _log_in(side: Side, size: int) -> Work:
    user = side.rig.add_user()
    for _ in range(size):
        variable = {"name": _name(), "value": "secret", "type": "Credential", "default_fields": []}
        user.call("POST", "/api/v1/variables/", json=variable)

    def work() -> bool:
        user.call("POST", "/api/v1/login", data={"username": user.name, "password": PASSWORD})
        return len(user.call("GET", "/api/v1/variables/")) >= size

    return work


@feature("list {} API keys", 5)
def _keys(side: Side, size: int) -> Work:
    user, path = side.rig.add_user(), "/api/v1/api_key/"
    for _ in range(size - 1):
        user.call("POST", path, json={"name": _name()}, headers=user.bearer)
    return lambda: len(user.call("GET", path, headers=user.bearer)["api_keys"]) >= size


@feature("an administrator creates and lists {} teams", 2)
def _teams(side: Side, size: int) -> Work:
    admin, path = side.rig.admin, "/api/v1/authz/teams"

    def work() -> bool:
        prefix = _name()
        for name in (f"{prefix}-{number}" for number in range(size)):
            admin.call("POST", path, json={"team_name": name, "adom_name": name})
        return len(admin.call("GET", path, params={"search": prefix})) == size

    return work


@feature("check a prompt with {} variables", 5)
def _prompt(side: Side, size: int) -> Work:
    template = " ".join(f"{{v{number}}}" for number in range(size))
    node, path = side.user.components["Prompt Template"], "/api/v1/validate/prompt"
    request = {"name": "template", "template": template, "frontend_node": node}
    return lambda: len(side.user.call("POST", path, json=request)["input_variables"]) == size


@feature("save and open a flow of {} components", 10)
def _save(side: Side, size: int) -> Work:
    canvas = _chain(side, size)
    path = f"{FLOWS}/{side.user.save(canvas)}"

    def work() -> bool:
        canvas.data["nodes"][0]["position"]["x"] += 1
        side.user.call("PATCH", path, json={"data": canvas.data})
        position = side.user.call("GET", path)["data"]["nodes"][0]["position"]
        return bool(position == canvas.data["nodes"][0]["position"])

    return work


@feature("save a version, and list {}", 4)
def _versions(side: Side, size: int) -> Work:
    user = side.user
    path = f"{FLOWS}/{user.starter('Basic Prompting')}/versions/"
    for _ in range(size):
        user.call("POST", path, json={})

    def work() -> bool:
        saved = user.call("POST", path, json={})["id"]
        return saved in [entry["id"] for entry in user.call("GET", path)["entries"]]

    return work


@feature("list {} whole flows", 10)
def _whole_list(side: Side, size: int) -> Work:
    user, _, _ = _project(side, size)
    return lambda: len(user.call("GET", f"{FLOWS}/?remove_example_flows=true")) == size


@feature("export a project of {} flows", 2)
def _export(side: Side, size: int) -> Work:
    user, project, _ = _project(side, size)
    return lambda: (
        _entries(user.send("GET", f"/api/v1/projects/download/{project}").content) == size
    )


@feature("import {} flows, and delete them", 5)
def _import(side: Side, size: int) -> Work:
    user, _, flows = _project(side, size)
    export = {"file": ("flows.zip", user.send("POST", f"{FLOWS}/download/", json=flows).content)}
    user.call("DELETE", f"{FLOWS}/", json=flows)

    def work() -> bool:
        ids = [flow["id"] for flow in user.call("POST", f"{FLOWS}/upload/", files=export)]
        return bool(user.call("DELETE", f"{FLOWS}/", json=ids)["deleted"] == size)

    return work


@feature("upload, download and delete a file of {} MiB", 2)
def _file(side: Side, size: int) -> Work:
    content = os.urandom(size * MIB)

    def work() -> bool:
        path = f"{FILES}/{_upload(side.user, content)['id']}"
        same = side.user.send("GET", path).content == content
        side.user.call("DELETE", path)
        return same

    return work


@feature("list {} files, and download them together", 10)
def _files(side: Side, size: int) -> Work:
    user = side.rig.add_user()
    for _ in range(size):
        _upload(user, os.urandom(10_000))

    def work() -> bool:
        ids = [file["id"] for file in user.call("GET", FILES)]
        return _entries(user.send("POST", f"{FILES}/batch/", json=ids).content) == size

    return work


@feature("a flow reads a text file of {} words", 10_000)
def _document(side: Side, size: int) -> Work:
    canvas, text = side.rig.canvas(), _words(size)
    file = canvas.add("File")
    stored = _upload(side.user, text.encode())["path"]
    file["data"]["node"]["template"]["path"]["file_path"] = [stored]
    canvas.add("ChatOutput", input_value=file)
    flow = side.user.save(canvas)
    return lambda: _ask(side.user, flow).startswith(text[:1000])


@feature("fill a knowledge base with {} chunks", 20)
def _knowledge(side: Side, size: int) -> Work:
    return lambda: side.user.call("GET", f"{BASES}/{_ingest(side, size)}")["chunks"] == size


@feature("search among {} chunks", 20)
def _search(side: Side, size: int) -> Work:
    flow = side.user.starter("Knowledge Retrieval", knowledge_base=_ingest(side, size))
    return lambda: "Shelf" in _ask(side.user, flow, "Shelf 7")


@feature("a memory base takes in {} messages", 10)
def _memory(side: Side, size: int) -> Work:
    user = side.user

    def work() -> bool:
        flow = user.save(_chain(side, 2))
        request = {"name": _name(), "flow_id": flow, "threshold": 1000, **EMBEDDING}
        path = f"/api/v1/memories/{user.call('POST', '/api/v1/memories', json=request)['id']}"
        session = _chat(side, flow, size)
        user.call("POST", f"{path}/flush", json={"session_id": session})
        return set(side.rig.outcomes(flow)) == {"completed"}

    return work


@feature("an agent answers after {} messages", 10)
def _history(side: Side, size: int) -> Work:
    session = _chat(side, flow := _asking(side, "Agent"), size)
    return lambda: _ask(side.user, flow, session=session).startswith("You said")


@feature("open a chat of {} messages", 10)
def _messages(side: Side, size: int) -> Work:
    _chat(side, flow := side.user.save(_chain(side, 2)), size)
    return lambda: len(side.user.call("GET", MESSAGES, params={"flow_id": flow})) == size


@feature("list {} traces", 3)
def _traces(side: Side, size: int) -> Work:
    query = {"flow_id": (flow := side.user.save(_chain(side, 2)))}
    for _ in range(size):
        _ask(side.user, flow)

    def work() -> bool:
        return len(side.user.call("GET", TRACES, params=query)["traces"]) == size

    wait_for(work, "the traces")
    return work


@feature("run {} components by API", 4)
def _run(side: Side, size: int) -> Work:
    flow = side.user.save(_chain(side, size))
    return lambda: _ask(side.user, flow).startswith("hello")


@feature("run {} components in the playground", 4)
def _playground(side: Side, size: int) -> Work:
    path = f"/api/v1/build/{side.user.save(_chain(side, size))}/flow"

    def work() -> bool:
        job = side.user.call("POST", path, json={"inputs": {"input_value": "hello"}})["job_id"]
        return (
            side.user.send("GET", f"/api/v1/build/{job}/events").text.count('"end_vertex"') == size
        )

    return work


@feature("run {} components in the background", 4)
def _background(side: Side, size: int) -> Work:
    flow = side.user.save(_chain(side, size))
    return lambda: side.user.outcome(side.user.background(flow))["status"] == "completed"


@feature("stream an answer of {} words", 100)
def _stream(side: Side, size: int) -> Work:
    flow, text = _asking(side, "LanguageModelComponent", stream=True), f"add {size} words"
    return lambda: side.user.run(flow, text, params={"stream": True}).text.count('"token"') >= size


@feature("stream {} words in the playground", 100)
def _stream_in_playground(side: Side, size: int) -> Work:
    path = f"/api/v1/build/{_asking(side, 'LanguageModelComponent', stream=True)}/flow"

    def work() -> bool:
        request = {"inputs": {"input_value": f"add {size} words", "session": _name()}}
        job = side.user.call("POST", path, json=request)["job_id"]
        return side.user.send("GET", f"/api/v1/build/{job}/events").text.count('"token"') >= size

    return work


@feature("answer {} words through OpenAI's API", 100)
def _openai(side: Side, size: int) -> Work:
    request = {"model": _asking(side, "LanguageModelComponent"), "input": f"add {size} words"}
    end = f" {size - 2} {size - 1}"
    return lambda: end in side.user.send("POST", "/api/v1/responses", json=request).text


@feature("finish {} webhooks", 2)
def _webhooks(side: Side, size: int) -> Work:
    canvas = side.rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("Webhook"))

    def work() -> bool:
        flow = side.user.save(canvas)
        for number in range(size):
            side.user.webhook(flow, json={"number": number}).raise_for_status()
        wait_for(lambda: len(side.rig.statuses(flow)) == size, "the webhooks' jobs")
        return side.rig.outcomes(flow) == ["completed"] * size

    return work


@feature("store and list {} events of a trigger", 2)
def _trigger(side: Side, size: int) -> Work:
    user, canvas = side.user, side.rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("InboundWebhookTrigger"))

    def work() -> bool:
        (trigger,) = user.call("GET", "/api/v1/triggers", params={"flow_id": user.save(canvas)})
        path = f"/api/v1/triggers/{trigger['id']}"
        for number in range(size):
            user.call("POST", f"{path}/test", json={"payload": {"number": number}})
        stored = len(user.call("GET", f"{path}/events"))
        # Their runs would start at the dispatcher's next poll, during another feature's time.
        user.call("DELETE", path)
        return stored == size

    return work


@feature("list {} flows as MCP tools", 10)
def _tools(side: Side, size: int) -> Work:
    user, _, _ = _project(side, size)
    request = {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}
    accept = {"accept": "application/json, text/event-stream"}

    def work() -> bool:
        answer = user.send("POST", "/api/v1/mcp/streamable", json=request, headers=accept)
        return answer.text.count('"inputSchema"') == size

    return work
