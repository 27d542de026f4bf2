"""An ordinary user's knowledge base, which is filled before an upgrade and asked after it, beside a colleague without one."""

from __future__ import annotations

import json
import secrets
from collections.abc import Sequence
from pathlib import Path

import httpx
import pytest
from lab_files import add, catalog_of
from lab_knowledge import BASE, Document, prepare
from langflow_ha.controller.models import knowledge
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelError, ModelServer
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.runs import user

RECORD = "saved-knowledge.json"
INGEST = "ChatInput.message Knowledge.input_df", "Knowledge.dataframe_output ChatOutput.input_value"


async def save(admin: Api, server: ModelServer, lab: Path) -> None:
    """Fill the knowledge base by a flow, because release 0.4.0 stores no upload."""
    document = await prepare(admin, server)
    owner = await _log_in(admin.http, document.owner, document)
    await knowledge.create(owner, BASE, server)
    flow = await add(owner, await catalog_of(owner), *INGEST, Knowledge={"knowledge_base": BASE})
    await owner.run(flow, document.fact)
    (lab / RECORD).touch(0o600)
    (lab / RECORD).write_text(json.dumps(vars(document)))


async def check(http: httpx.AsyncClient, nodes: Sequence[str], lab: Path, *, upload: bool) -> None:
    """Ask the saved flows on every node. With `upload`, a new document must be found beside the old one."""
    document = Document(**json.loads((lab / RECORD).read_text()))
    owner = await _log_in(http, document.owner, document)
    facts = [document.fact]
    if upload:
        facts.append(f"The spare gate code is {secrets.token_hex(4)}.")
        await knowledge.ingest(owner, BASE, {"spare.txt": facts[-1]})
    for node in nodes:
        # The scripted model repeats its prompt, which has the passages that the flow found.
        answer = await _ask(owner.on(node), document.flow)
        assert all(fact in answer for fact in facts), f"{node}: {answer}"
    colleague = await _log_in(http, document.colleague, document)
    assert await colleague.call("GET", knowledge.BASES) == []
    with pytest.raises(ModelError, match=r"answered 40[34]"):
        await _ask(colleague, document.flow)


async def _ask(client: Client, flow: str) -> str:
    return await client.run(Flow(flow, {}), "What is the gate code?", secrets.token_hex(8))


async def _log_in(http: httpx.AsyncClient, name: str, document: Document) -> Client:
    api = await user.signed_in(Api(http), {"username": name, "password": document.password})
    return Client(http, api.token, api.key)
