"""A custom component imports the package of steps/add_package.yml on every node.

By hand: LAB=demo pytest molecule/kitupgrade/tests/test_site_package.py
"""

from __future__ import annotations

import secrets
from functools import partial

import httpx
from lab_fixtures import until
from langflow_ha.drills.api.flows import echo_that


def test_a_custom_component_imports_the_package(admin: httpx.Client, nodes: list[str]) -> None:
    name = f"site package {secrets.token_hex(4)}"
    # The unit puts the node's name at the end of PGAPPNAME: the answer shows where the flow ran.
    document = echo_that(
        "import os, acme_tools",
        "node = os.environ['PGAPPNAME'].rpartition('/')[2]",
        "message = Message(text=acme_tools.shout(message.text) + ' from ' + node + '.')",
    )
    flow = admin.post("/api/v1/flows/", json=document | {"name": name}).raise_for_status().json()
    key = admin.post("/api/v1/api_key/", json={"name": name}).raise_for_status().json()

    def ran_on(node: str) -> bool:
        answer = admin.post(
            f"/api/v1/run/{flow['id']}",
            headers={"x-api-key": key["api_key"], "x-langflow-node": node},
            json={"input_value": "hello"},
        )
        assert "HELLO from " in answer.text, answer.text
        return f"HELLO from {node}." in answer.text

    try:
        for node in nodes:
            # Another node answers while the named one is not in use, as just after its start.
            until(partial(ran_on, node), f"a run on {node}", 60)
    finally:
        admin.delete(f"/api/v1/flows/{flow['id']}")
        admin.delete(f"/api/v1/api_key/{key['id']}")
