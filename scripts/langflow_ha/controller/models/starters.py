"""LangFlow's own starter flows, taken from the running LangFlow and pointed at a model server.

    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    client = Client(api.http, api.token, api.key)        # api: drill.session.logged_in(site)
    flow = await starters.add(client, starters.BASIC_PROMPTING, server, name="benchmark")
    text = await client.run(flow, "wait 8 s")            # or client.stream, client.run_in_editor
    await client.on("n2").run(flow, "Hello")             # pinned to a node
    await client.call("DELETE", f"/api/v1/flows/{flow.id}")

A refusal raises ModelError with the HTTP status in `status`. `script.py` lists what a prompt can ask of the scripted server.
"""

from __future__ import annotations

from typing import Any

from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import VARIABLES, ModelError, ModelServer

BASIC_PROMPTING = "Basic Prompting"
DOCUMENT_QA = "Document Q&A"


async def add(
    client: Client, starter: str, server: ModelServer, name: str = "", **fields: Any
) -> Flow:
    """Set up the provider for this user, and import a starter flow."""
    await connect(client, server)
    return await from_template(client, starter, server, name, **fields)


async def from_template(
    client: Client, starter: str, server: ModelServer, name: str = "", **fields: Any
) -> Flow:
    """Import a starter flow with the server's model selected and streaming on.

    `fields` are set in every component that has them, as in `knowledge_base="handbook"`.
    """
    examples = {
        flow["name"]: flow for flow in await client.call("GET", "/api/v1/flows/basic_examples/")
    }
    if starter not in examples:
        raise ModelError(f"there is no starter flow {starter!r}; use one of {sorted(examples)}")
    data = examples[starter]["data"]
    for node in data["nodes"]:
        for key, field in node["data"]["node"].get("template", {}).items():
            if not isinstance(field, dict):
                continue
            if field.get("type") == "model":
                field["value"] = selection(server, embedding=field.get("model_type") == "embedding")
            elif key in fields:
                field["value"] = fields[key]
            elif key == "stream":
                field["value"] = True
    description = examples[starter]["description"]
    return await client.add({"name": name or starter, "description": description, "data": data})


def selection(server: ModelServer, *, embedding: bool = False) -> list[dict[str, Any]]:
    """Return the value of a model field in which the server's model is selected."""
    name = server.embedding_model if embedding else server.chat_model
    return [{"name": name, "provider": server.provider, "metadata": {}}]


async def connect(client: Client, server: ModelServer) -> None:
    """Create the provider's variables, as Settings > Model Providers does. Existing ones are never changed."""
    url_name, key_name = VARIABLES[server.provider]
    existing = {v["name"]: v.get("value") for v in await client.call("GET", "/api/v1/variables/")}
    # A key without our URL belongs to another server, and must not be sent to this one.
    if existing.get(url_name) != server.url and (taken := {url_name, key_name} & existing.keys()):
        raise ModelError(
            f"the provider {server.provider} is already set up for another server than {server.url}; "
            f"to replace it, delete {' and '.join(sorted(taken))} in Settings > Global Variables"
        )
    for name, value, kind in (
        (url_name, server.url, "Generic"),
        (key_name, server.api_key, "Credential"),
    ):
        if name and value and name not in existing:
            variable = {"name": name, "value": value, "type": kind, "default_fields": []}
            await client.call("POST", "/api/v1/variables/", json=variable)
