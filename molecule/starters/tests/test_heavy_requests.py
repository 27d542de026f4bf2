"""One request does not take a node down: huge bodies, and a flow that blocks LangFlow's event loop."""

import asyncio
import os
from hashlib import sha256

import pytest
from lab_fixtures import until
from langflow_ha.drills.api.flows import echo_that

pytestmark = pytest.mark.anyio
MB = 10**6


@pytest.fixture(autouse=True)
def no_restart(site, on):
    def workers():
        return [on(node.name, "pgrep -u langflow -f 'bin/langflow run'") for node in site.nodes]

    before = workers()
    yield
    assert workers() == before


async def test_a_huge_chunked_body_without_a_login_is_refused(user):
    async def body():
        yield b'--x\r\ncontent-disposition: form-data; name="file"; filename="x"\r\n\r\n'
        for _ in range(600):
            yield bytes(MB)

    headers = {"content-type": "multipart/form-data; boundary=x"}
    answer = await user.http.post("/api/v1/files/upload/x", content=body(), headers=headers)
    assert answer.status_code == 413 and "needs a login" in answer.text


async def test_a_user_uploads_200_mb_and_gets_them_back(user, code):
    content = os.urandom(200 * MB)
    file = await user.call("POST", "/api/v2/files", files={"file": (f"{code}.bin", content)})
    path = f"/api/v2/files/{file['id']}"
    try:
        answer = await user.http.get(path, headers={"x-api-key": user.api_key}, timeout=120)
        assert sha256(answer.raise_for_status().content).digest() == sha256(content).digest()
    finally:
        await user.call("DELETE", path)


async def test_a_blocked_node_leaves_traffic_and_finishes_its_runs(site, admin, on, code):
    blocked, marker = site.nodes[0].name, f"/tmp/{code}"
    scripts = {
        "waits": ("import asyncio", f"open('{marker}', 'w').close()", "await asyncio.sleep(20)"),
        "blocks": ("import time", "time.sleep(45)"),
        "echoes": ("pass",),
    }
    flows = [await admin.add(echo_that(*s) | {"name": f"{n} {code}"}) for n, s in scripts.items()]
    waits, blocks, echoes = flows

    async def wait_for(script, what):
        await asyncio.to_thread(until, lambda: on(blocked, script, check=False), what)

    try:
        runs = [asyncio.create_task(admin.on(blocked).run(waits, code))]
        await wait_for(f"find /tmp -name {code}", "the other user's run has begun")
        runs.append(asyncio.create_task(admin.on(blocked).run(blocks, code)))
        down = f'haproxy_server_status{{proxy="langflow",server="{blocked}",state="DOWN"}} 1'
        await wait_for(f"curl -s 127.0.0.1:8404/metrics | grep -F '{down}'", "no traffic")
        assert [await admin.run(echoes, code) for _ in range(6)] == [code] * 6
        assert not any(run.done() for run in runs)
        assert await asyncio.gather(*runs) == [code, code]
    finally:
        for flow in flows:
            await admin.call("DELETE", f"/api/v1/flows/{flow.id}")
