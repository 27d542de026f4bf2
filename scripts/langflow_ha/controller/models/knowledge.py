"""Fills a knowledge base with the requests of LangFlow's Knowledge page."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Mapping

from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelError, ModelServer

BASES = "/api/v1/knowledge_bases"
COLUMNS = [{"column_name": "text", "vectorize": True, "identifier": True}]
POLL_S = 1.0


async def create(client: Client, name: str, server: ModelServer) -> None:
    """Set up the provider for this user, and create a knowledge base in PostgreSQL."""
    await starters.connect(client, server)
    (selection,) = starters.selection(server, embedding=True)
    settings = {
        "name": name,
        "embedding_provider": server.provider,
        "embedding_model": server.embedding_model,
        "model_selection": selection,
        "column_config": COLUMNS,
        "backend_type": "postgres",
    }
    await client.call("POST", f"{BASES}/", json=settings)


async def ingest(client: Client, name: str, files: Mapping[str, str]) -> None:
    """Upload texts by their file names, and wait until the knowledge base has them; raises ModelError."""
    wanted = (await client.call("GET", f"{BASES}/{name}"))["chunks"] + len(files)
    parts = [("files", (file, text.encode(), "text/plain")) for file, text in files.items()]
    await client.call("POST", f"{BASES}/{name}/ingest", files=parts, data={"source_name": name})
    end = time.monotonic() + client.timeout_s
    while (state := await client.call("GET", f"{BASES}/{name}"))["chunks"] < wanted:
        if state["status"] == "failed" or time.monotonic() > end:
            raise ModelError(
                f"the knowledge base {name} did not take in {', '.join(files)}: its status is "
                f"{state['status']} ({state['failure_reason'] or 'no reason given'})"
            )
        await asyncio.sleep(POLL_S)
