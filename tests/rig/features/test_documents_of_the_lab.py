"""The steps with which the demo and the scenario `cluster` get an answer from a document."""

import asyncio

import httpx
import lab_knowledge
import pytest
from langflow_ha.controller.models import knowledge
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.script import CHAT_MODEL, EMBEDDING_MODEL
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE, VLLM, ModelServer
from langflow_ha.dev.demo import document
from langflow_ha.dev.demo.steps import StepError
from langflow_ha.drills.api.http import Api

pytestmark = [pytest.mark.slow, pytest.mark.kit]


def scripted(gate, provider):
    return ModelServer(provider, f"{gate.url}/v1", CHAT_MODEL, EMBEDDING_MODEL)


def connection(site):
    return httpx.AsyncClient(base_url=site.url, trust_env=False, timeout=180)


def test_the_demo_accepts_only_an_answer_from_its_own_document(site, rig):
    user, server = site.add_user(), scripted(rig.model_gate(), VLLM)
    first, second = document.Document(server, 111111), document.Document(server, 222222)

    async def two_demos():
        async with connection(site) as http:
            client = Client(http, user.bearer["authorization"].split()[1], user.key)
            await first.upload(client, server)
            flow = await first.add_flow(client)
            assert first.fact in await first.ask(client, flow)
            with pytest.raises(StepError, match="prompt lacks 'The gate code is 222222"):
                await second.ask(client, flow)
            await second.upload(client, server)
            assert first.fact not in await second.ask(client, flow)
            await client.call("DELETE", f"{knowledge.BASES}/{document.BASE}")

    asyncio.run(two_demos())


def test_a_document_from_the_knowledge_page_answers_in_the_playground(site, admin, tmp_path):
    server = scripted(site.model, OPENAI_COMPATIBLE)

    async def prepared():
        async with connection(site) as http:
            api = Api(http)
            api.key = admin.key
            return await lab_knowledge.prepare(api, server)

    uploaded = asyncio.run(prepared())
    lab_knowledge.upload(site.url, uploaded, server, tmp_path)
    lab_knowledge.check_answer(site.url, uploaded, tmp_path)
    lab_knowledge.check_privacy(site.url, uploaded, tmp_path)
