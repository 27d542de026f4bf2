"""Store a flow, a file, a credential, an API key and a message. test_data.py looks for them later.

By hand: LAB=demo pytest molecule/kitupgrade/tests/store_data.py
LAB is a lab's name or its directory. What was stored is listed in stored-data.json there.
The file's name keeps pytest from collecting it with the tests of this directory.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from pathlib import Path
from typing import Any

import httpx
import lab_saved_flow
import lab_saved_knowledge
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api.flows import echo_that
from langflow_ha.drills.session import logged_in


def test_data_is_stored(admin: httpx.Client, lab: Path) -> None:
    def post(path: str, **request: Any) -> Any:
        answer = admin.post(path, **request)
        assert answer.is_success, f"{path}: {answer.text}"
        return answer.json()

    name = f"kitupgrade_{secrets.token_hex(4)}"
    credential, content = secrets.token_hex(16), secrets.token_bytes(100_000)
    post(
        "/api/v1/variables/",
        json={"name": name, "type": "Credential", "value": credential, "default_fields": []},
    )
    # The API never returns a credential, so the flow answers with a digest of it.
    document = echo_that(
        "import hashlib",
        f"value = await self.get_variables({name!r}, 'input_value')",
        "value = value.get_secret_value() if hasattr(value, 'get_secret_value') else value",
        "message = Message(text=hashlib.sha256(value.encode()).hexdigest())",
    )
    flow = post("/api/v1/flows/", json=document | {"name": name})
    key = post("/api/v1/api_key/", json={"name": name})["api_key"]
    post(
        f"/api/v1/run/{flow['id']}",
        headers={"x-api-key": key},
        json={"input_value": f"message of {name}", "session_id": name},
    )
    stored = {
        "name": name,
        "flow": {"id": flow["id"], "data": flow["data"]},
        "file": post("/api/v2/files/", files={"file": (f"{name}.bin", content)})["id"],
        "content": content.hex(),
        "credential": credential,
        "api_key": key,
    }
    record = lab / "stored-data.json"
    record.touch(0o600)
    record.write_text(json.dumps(stored), "utf-8")


def test_an_ordinary_users_flow_and_file_are_stored(site: Site, lab: Path) -> None:
    asyncio.run(lab_saved_flow.save(site, lab))
    asyncio.run(lab_saved_flow.check(site, lab))


def test_an_ordinary_users_knowledge_base_is_stored(site, lab, server, nodes):
    async def store():
        admin = await logged_in(site)
        try:
            await lab_saved_knowledge.save(admin, server, lab)
            await lab_saved_knowledge.check(admin.http, nodes, lab, upload=False)
        finally:
            await admin.close()

    asyncio.run(store())
