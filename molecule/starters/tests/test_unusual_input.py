"""Valid input that the balancer or the backup could mistake for bad input."""

import os

import httpx
import pytest
from langflow_ha.drills.api.flows import echo

pytestmark = pytest.mark.anyio
RESPOND = """
from openai import OpenAI

client = OpenAI(base_url=url, api_key="dummy", default_headers={"x-api-key": key}, max_retries=0)
print(client.responses.create(model=flow, input=text + " word" * 440_000).output_text[:40])
"""


async def test_the_openai_sdk_sends_more_than_2_mib(site, user, python_on_node, code):
    flow = await user.add(echo() | {"name": code})
    url = f"{site.url}/api/v1"
    assert f"{code} word" in python_on_node(
        RESPOND, url=url, key=user.api_key, flow=flow.id, text=code
    )


async def test_a_chunked_upload_of_3_mb_is_stored_unchanged(user, code):
    content, key = os.urandom(3_000_000), {"x-api-key": user.api_key}
    form = httpx.Request("POST", "/", files={"file": (f"{code}.bin", content)})

    async def chunks():
        body = form.read()
        for start in range(0, len(body), 50_000):
            yield body[start : start + 50_000]

    headers = key | {"content-type": form.headers["content-type"]}
    sent = await user.http.post("/api/v2/files", content=chunks(), headers=headers, timeout=120)
    assert sent.request.headers["transfer-encoding"] == "chunked"
    path = f"/api/v2/files/{sent.raise_for_status().json()['id']}"
    assert (await user.http.get(path, headers=key, timeout=120)).content == content


async def test_a_flow_with_nul_is_exported_and_restores_unchanged(user, on, status, code):
    documents = [echo() | {"name": f"{code} {number}"} for number in range(2)]
    documents[0]["data"]["nodes"][0]["data"]["node"]["template"]["input_value"]["value"] = "a\0b"
    flows = [await user.add(document) for document in documents]
    (primary,) = status()["summary"]["postgresql_primaries"]
    # Twice, because the first start may join an export that began earlier.
    for _ in range(2):
        on(primary, "systemctl start langflow-ha-backup-run@flows.service")
    for flow, document in zip(flows, documents, strict=True):
        path = f"/api/v1/flows/{flow.id}"
        await user.call("DELETE", path)
        on(primary, f"langflow-ha-backup flow {flow.id}")
        assert (await user.call("GET", path))["data"] == document["data"]
