"""Starter flows with each step on another node. `langflow_ha/controller/models/script.py` explains the model's answers."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable

import pytest
from langflow_ha.controller.models import knowledge, starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.model import Outcome
from langflow_ha.drills.session import session

pytestmark = pytest.mark.anyio
Starter = Callable[..., Awaitable[Flow]]
QUESTION = "What is the gate code?"


@pytest.fixture
async def base(nodes: list[Client], server: ModelServer, code: str) -> AsyncIterator[str]:
    """A knowledge base, filled on the first node with one relevant and one irrelevant file."""
    name = f"base_{code}"
    await knowledge.create(nodes[0], name, server)
    files = {"lunch.txt": "Lunch starts at noon.", "gate.txt": f"The gate code is {code}."}
    await knowledge.ingest(nodes[0], name, files)
    yield name
    await nodes[0].call("DELETE", f"{knowledge.BASES}/{name}")


async def test_basic_prompting_streams_on_every_node(
    nodes: list[Client], starter: Starter, code: str
) -> None:
    flow = await starter(starters.BASIC_PROMPTING)
    for node in nodes:
        for run in (node.stream, node.run_in_editor):
            answer = await run(flow, f"{code} {node.node}")
            assert answer.text == f"You said: {code} {node.node}"
            assert len(answer.tokens) > 1 and "".join(answer.tokens) == answer.text


async def test_memory_chatbot_remembers_on_another_node(
    nodes: list[Client], starter: Starter, code: str
) -> None:
    flow = await starter("Memory Chatbot")
    await nodes[0].run_in_editor(flow, f"The gate code is {code}.", session="first")
    assert code in (await nodes[1].run_in_editor(flow, QUESTION, session="first")).text
    assert code not in (await nodes[2].run_in_editor(flow, QUESTION, session="second")).text


async def test_simple_agent_uses_the_calculator(user: Client, starter: Starter) -> None:
    flow = await starter("Simple Agent")
    answer = await user.run(flow, 'call evaluate_expression with {"expression": "1234 * 567"}')
    assert answer.startswith("The tool returned:") and str(1234 * 567) in answer


async def test_document_qa_answers_from_a_file_uploaded_on_another_node(
    nodes: list[Client], starter: Starter, base: str, code: str
) -> None:
    flow = await starter(starters.DOCUMENT_QA, knowledge_base=base)
    assert f"The gate code is {code}" in await nodes[1].run(flow, QUESTION)


async def test_a_flow_reads_a_file_uploaded_on_another_node(
    nodes: list[Client], starter: Starter, code: str
) -> None:
    """Document Q&A keeps its text in the database; the File component reads the file storage."""
    upload = {"file": (f"{code}.txt", f"I built {code}.".encode())}
    file = await nodes[0].call("POST", "/api/v2/files", files=upload)
    try:
        flow = await starter("Portfolio Website Code Generator")
        (reader,) = (node for node in flow.data["nodes"] if node["data"].get("type") == "File")
        reader["data"]["node"]["template"]["path"]["file_path"] = [file["path"]]
        assert f"I built {code}" in (await nodes[1].run_in_editor(flow, "")).text
    finally:
        await nodes[0].call("DELETE", f"/api/v2/files/{file['id']}")


async def test_a_knowledge_base_is_searched_on_other_nodes(
    nodes: list[Client], starter: Starter, base: str, code: str
) -> None:
    flow = await starter("Knowledge Retrieval", knowledge_base=base, top_k=1)
    assert await nodes[1].run(flow, QUESTION) == f"Text: The gate code is {code}."
    assert await nodes[2].run(flow, "When does lunch start?") == "Text: Lunch starts at noon."


async def test_a_knowledge_base_survives_a_database_failover(
    site: Site, nodes: list[Client], starter: Starter, base: str, code: str
) -> None:
    flow = await starter("Knowledge Retrieval", knowledge_base=base, top_k=1)
    # Every node then has pooled connections to the old primary.
    for node in nodes:
        assert code in await node.run(flow, QUESTION)
    async with session(site, print, load=0.5) as engine:
        (drill,) = chosen(["primary-power"], "full")
        record = await engine.run(drill)
        # Whether the drill met its time budget is not the subject here.
        assert record.outcome is not Outcome.SKIPPED, record.reason
        (primary,) = (await engine.view()).primaries
    assert primary not in record.targets
    for node in nodes:
        assert code in await node.run(flow, QUESTION)
    await knowledge.ingest(nodes[1], base, {"parking.txt": "Visitors park behind the depot."})
    assert "depot" in await nodes[2].run(flow, "Where do visitors park?")
