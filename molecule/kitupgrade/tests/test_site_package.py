"""A custom component imports the package of steps/add_package.yml on every node.

By hand: LAB=demo pytest molecule/kitupgrade/tests/test_site_package.py
"""

from __future__ import annotations

import secrets

import httpx
from langflow_ha.controller.drill.clients.flows import echo_that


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
    try:
        for node in nodes:
            answer = admin.post(
                f"/api/v1/run/{flow['id']}",
                headers={"x-api-key": key["api_key"], "x-langflow-node": node},
                json={"input_value": "hello"},
            )
            assert f"HELLO from {node}." in answer.text
    finally:
        admin.delete(f"/api/v1/flows/{flow['id']}")
        admin.delete(f"/api/v1/api_key/{key['id']}")
