"""The demo's document, which is uploaded before the failover and answers a question after it."""

from __future__ import annotations

import secrets
import uuid
from dataclasses import dataclass, field

from langflow_ha.controller.models import knowledge, script, starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.dev.demo.steps import StepError

BASE, FILE = "demo_handbook", "handbook.txt"
QUESTION = "What is the gate code?"


@dataclass(frozen=True)
class Document:
    """`server` has the model that answers. Its fact is new in each demo, so no model or chat history has it."""

    server: ModelServer
    code: int = field(default_factory=lambda: 100_000 + secrets.randbelow(900_000))

    @property
    def fact(self) -> str:
        """The sentence that answers the question."""
        return f"The gate code is {self.code}."

    @property
    def flow_name(self) -> str:
        """The name under which the flow stays, for the playground."""
        return f"{starters.DOCUMENT_QA} ({self.server.chat_model})"

    async def upload(self, client: Client, embeddings: ModelServer) -> None:
        """Put the document into a knowledge base, which replaces that of an earlier demo."""
        if any(base["dir_name"] == BASE for base in await client.call("GET", knowledge.BASES)):
            await client.call("DELETE", f"{knowledge.BASES}/{BASE}")
        await knowledge.create(client, BASE, embeddings)
        text = f"{self.fact}\nLunch starts at noon.\nVisitors park behind the depot.\n"
        await knowledge.ingest(client, BASE, {FILE: text})

    async def add_flow(self, client: Client) -> str:
        """Import Document Q&A, and return its ID."""
        # The small model cannot call tools.
        fields = {"knowledge_base": BASE, "add_calculator_tool": False}
        added = await starters.add(
            client, starters.DOCUMENT_QA, self.server, self.flow_name, **fields
        )
        return added.id

    async def ask(self, client: Client, flow: str) -> str:
        """Return the model's answer. Raises StepError unless it rests on the document."""
        said = await client.messages(flow, QUESTION, uuid.uuid4().hex)
        prompt, answer = said.get("Prompt", ""), said.get("ChatOutput", "").strip()
        if self.fact not in prompt:
            raise StepError(f"the model's prompt lacks {self.fact!r} from {FILE}: {prompt!r}")
        # A real model may misquote what it was given, which is no fault of the site.
        if not answer or (self.server.chat_model == script.CHAT_MODEL and self.fact not in answer):
            raise StepError(f"{self.server} was given {self.fact!r}, but answered {answer!r}")
        return answer
