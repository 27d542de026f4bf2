"""Every LangFlow node serves what store_data.py stored.

By hand: LAB=demo pytest molecule/kitupgrade/tests/test_data.py
LAB is a lab's name or its directory.
"""

from __future__ import annotations

import asyncio
import hashlib
import json
from pathlib import Path
from typing import Any

import httpx
import lab_saved_flow
import lab_saved_knowledge
import pytest
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api.http import client


@pytest.fixture(scope="module")
def stored(lab: Path) -> Any:
    return json.loads((lab / "stored-data.json").read_text("utf-8"))


def get_from_each(admin: httpx.Client, nodes: list[str], path: str) -> list[httpx.Response]:
    return [admin.get(path, headers={"x-langflow-node": n}).raise_for_status() for n in nodes]


def test_the_flow_is_unchanged(admin: httpx.Client, nodes: list[str], stored: Any) -> None:
    for answer in get_from_each(admin, nodes, f"/api/v1/flows/{stored['flow']['id']}"):
        assert answer.json()["data"] == stored["flow"]["data"]


def test_the_file_is_unchanged(admin: httpx.Client, nodes: list[str], stored: Any) -> None:
    for answer in get_from_each(admin, nodes, f"/api/v2/files/{stored['file']}"):
        assert answer.content.hex() == stored["content"]


def test_the_message_is_there(admin: httpx.Client, nodes: list[str], stored: Any) -> None:
    path = f"/api/v1/monitor/messages?session_id={stored['name']}"
    for answer in get_from_each(admin, nodes, path):
        assert f"message of {stored['name']}" in [message["text"] for message in answer.json()]


def test_the_api_key_runs_the_flow_and_the_credential_decrypts(
    admin: httpx.Client, nodes: list[str], stored: Any
) -> None:
    for node in nodes:
        request = admin.build_request(
            "POST",
            f"/api/v1/run/{stored['flow']['id']}",
            headers={"x-api-key": stored["api_key"], "x-langflow-node": node},
            json={"input_value": "again"},
        )
        del request.headers["authorization"]
        answer = admin.send(request)
        assert answer.status_code == 200, f"{node}: {answer.text}"
        assert hashlib.sha256(stored["credential"].encode()).hexdigest() in answer.text, node


def test_an_ordinary_users_flow_and_file_work(site: Site, lab: Path) -> None:
    asyncio.run(lab_saved_flow.check(site, lab))


@pytest.mark.usefixtures("server")
def test_an_ordinary_users_knowledge_base_answers_and_grows(site, lab, nodes):
    async def check():
        async with client(site.url, site.ca_file) as http:
            await lab_saved_knowledge.check(http, nodes, lab, upload=True)

    asyncio.run(check())
