"""Checks of the stock components that use the disk. `nodes` are one user's clients, one for each node."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import Sequence
from copy import deepcopy
from http.cookiejar import CookieJar, DefaultCookiePolicy
from typing import Any

import pytest
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelError, ModelServer
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service
from langflow_ha.dev.rig import documents
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.runs.user import temporary
from langflow_ha.drills.session import logged_in

TOOLSET = {
    "name": "component_as_tool",
    "display_name": "Toolset",
    "method": "to_toolkit",
    "types": ["Tool"],
}


async def catalog_of(user: Client) -> dict[str, Any]:
    groups = await user.call("GET", "/api/v1/all")
    return {name: c for group in groups.values() for name, c in group.items() if "template" in c}


async def add(user: Client, catalog: dict[str, Any], *links: str, **values: dict[str, Any]) -> Flow:
    """Import a flow of unedited components. A link is `Source.output Target.input`."""
    nodes: dict[str, Any] = {}
    edges = []
    for link in links:
        source, output, target, field = re.split(r"[. ]", link)
        for name in (source, target):
            nodes.setdefault(name, deepcopy(catalog[name]))
        if output == TOOLSET["name"]:
            nodes[source] |= {"tool_mode": True, "outputs": [TOOLSET]}
        (types,) = [o["types"] for o in nodes[source]["outputs"] if o["name"] == output]
        accepts = nodes[target]["template"][field]
        start = {"id": f"{source}-1", "dataType": source, "name": output, "output_types": types}
        end = {"id": f"{target}-1", "fieldName": field, "type": accepts["type"]}
        end["inputTypes"] = accepts["input_types"]
        handles = {"sourceHandle": start, "targetHandle": end}
        edges.append({"source": start["id"], "target": end["id"], "data": handles})
    for name, fields in values.items():
        for field, value in fields.items():
            nodes[name]["template"][field] |= {"value": value, "show": True}
    placed = [
        {"id": f"{name}-1", "data": {"id": f"{name}-1", "type": name, "node": node}}
        for name, node in nodes.items()
    ]
    return await user.add({"name": "-".join(nodes), "data": {"nodes": placed, "edges": edges}})


async def check_append(nodes: Sequence[Client], catalog: dict[str, Any]) -> str:
    """Append four lines in turn and six at once. Return the path of the user's folder."""
    user, lines = nodes[0], [f"line {number}" for number in range(10)]
    flow = await add(
        user,
        catalog,
        "ChatInput.message SaveToFile.input",
        "SaveToFile.message ChatOutput.input_value",
        SaveToFile={"file_name": "log", "append_mode": True, "local_format": "txt"},
    )
    runs = [(nodes[number % len(nodes)], line) for number, line in enumerate(lines)]
    answers = [await node.run(flow, line) for node, line in runs[:4]]
    await asyncio.gather(*(node.run(flow, line) for node, line in runs[4:]))
    (last,) = [f for f in await user.call("GET", "/api/v2/files") if f["name"] == "log (9)"]
    file = await user.http.get(f"/api/v2/files/{last['id']}", headers={"x-api-key": user.api_key})
    written = file.text.splitlines()
    assert written[:4] + sorted(written[4:]) == lines, written
    on_share = re.search(r" at (/.*)/log\.txt", answers[0])
    return on_share[1] if on_share else f"config/{last['user_id']}"


async def check_folder(
    nodes: Sequence[Client], other: Client, catalog: dict[str, Any], folder: str
) -> None:
    await nodes[0].call("POST", "/api/v2/files", files={"file": ("upload.md", b"uploaded text")})
    link = "Directory.dataframe ChatOutput.input_value"
    flow = await add(nodes[0], catalog, link, Directory={"path": folder})
    (answer,) = {await node.run(flow, "list") for node in nodes}
    assert "uploaded text" in answer, answer
    assert "line 9" in answer, answer

    foreign = await add(other, catalog, link, Directory={"path": folder})
    try:
        with pytest.raises(ModelError, match="outside the authenticated user's storage scope"):
            await other.run(foreign, "list")
    finally:
        await other.call("DELETE", f"/api/v1/flows/{foreign.id}")


async def check_documents(nodes: Sequence[Client]) -> None:
    """The parsers are native code in a child process, which the unit's sandbox also restricts."""
    for number, node in enumerate(nodes):
        # A new text for each node, or it would find the first one's result.
        text = f"Valve {number}"
        files = {
            "a.pdf": documents.pdf(text),
            "a.docx": documents.word(text),
            "a.xlsx": documents.workbook({"A": [[text]]}),
        }
        form = [("files", file) for file in files.items()]
        shown = await node.call("POST", "/api/v1/knowledge_bases/preview-chunks", files=form)
        texts = [file["preview_chunks"][0]["content"] for file in shown["files"]]
        assert texts == [text, text, f"## A\n{text}"], shown


async def add_agent(user: Client, catalog: dict[str, Any], server: ModelServer) -> Flow:
    await starters.connect(user, server)
    return await add(
        user,
        catalog,
        "ChatInput.message Agent.input_value",
        "FileSystemTool.component_as_tool Agent.tools",
        "Agent.response ChatOutput.input_value",
        Agent={"model": starters.selection(server)},
    )


async def call(user: Client, flow: Flow, tool: str, **arguments: str) -> str:
    return await user.run(flow, f"call {tool} with {json.dumps(arguments)}")


async def check_notes(
    nodes: Sequence[Client], other: Client, catalog: dict[str, Any], server: ModelServer
) -> None:
    flow, path = await add_agent(nodes[0], catalog, server), "notes/today.md"
    answer = await call(nodes[0], flow, "write_file", path=path, content="buy milk")
    assert "created" in answer, answer
    for node in nodes:
        answer = await call(node, flow, "read_file", path=path)
        assert "buy milk" in answer, answer

    foreign = await add_agent(other, catalog, server)
    try:
        answer = await call(other, foreign, "read_file", path=path)
        assert "File not found" in answer, answer
    finally:
        await other.call("DELETE", f"/api/v1/flows/{foreign.id}")


async def check_all(admin: Api, names: Sequence[str], server: ModelServer | None = None) -> None:
    """Run the checks as a new ordinary user. The File System tool needs a model server."""
    async with temporary(admin, admin.http) as api:
        # A login's cookie would choose the node and the user.
        api.http.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[]))
        nodes = [Client(api.http, api.token, api.key).on(name) for name in names]
        other, catalog = Client(admin.http, admin.token, admin.key), await catalog_of(nodes[0])
        await check_folder(nodes, other, catalog, await check_append(nodes, catalog))
        await check_documents(nodes)
        if server:
            await check_notes(nodes, other, catalog, server)


async def check_site(name: str) -> None:
    lab, site = service.load(name), load_site(lab=name)
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    admin = await logged_in(site)
    try:
        await check_all(admin, [n.name for n in site.nodes if "langflow" in n.groups], server)
    finally:
        await admin.close()
