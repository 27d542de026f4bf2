"""An ordinary user's flow and file, which are saved before an upgrade and used after it."""

from __future__ import annotations

import json
import secrets
from pathlib import Path

from lab_files import add, catalog_of
from langflow_ha.controller.models.client import NODE_HEADER, Client, Flow
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api.http import client
from langflow_ha.drills.runs import user
from langflow_ha.drills.session import logged_in

RECORD = "saved-flow.json"
# Split Text's code differs between 1.12 and 1.13.
LINKS = "ChatInput.message SplitText.data_inputs", "SplitText.dataframe ChatOutput.input_value"


async def save(site: Site, lab: Path) -> None:
    """Create the user and a flow of the running release's components."""
    admin, name = await logged_in(site), f"saver-{secrets.token_hex(4)}"
    try:
        login = {"username": name, "password": secrets.token_urlsafe(24)}
        id_ = (await user.call(admin, "POST", "/api/v1/users/", json=login))["id"]
        api = await user.activated(admin, admin.http, id_, login)
        owner = Client(api.http, api.token, api.key)
        flow = await add(owner, await catalog_of(owner), *LINKS)
        file = await owner.call("POST", "/api/v2/files", files={"file": ("a.txt", name.encode())})
    finally:
        await admin.close()
    (lab / RECORD).touch(0o600)
    saved = {"name": name, "key": api.key, "flow": flow.id, "file": file["id"]}
    (lab / RECORD).write_text(json.dumps(saved))


async def check(site: Site, lab: Path) -> None:
    """Run the flow and read the file on every node, with the old API key."""
    saved = json.loads((lab / RECORD).read_text())
    async with client(site.url, site.ca_file) as http:
        for node in (node.name for node in site.nodes if "langflow" in node.groups):
            owner = Client(http, "", saved["key"], node=node)
            answer = await owner.run(Flow(saved["flow"], {}), f"hello {node}")
            assert f"hello {node}" in answer, answer
            headers = {"x-api-key": saved["key"], NODE_HEADER: node}
            file = await http.get(f"/api/v2/files/{saved['file']}", headers=headers, timeout=60)
            assert file.text == saved["name"], file.text
