"""Interpreters and local MCP servers under `admin_only`, with the settings of ../vars/settings.yml."""

import pytest
from lab_files import add, catalog_of
from langflow_ha.controller.models.server import ModelError

pytestmark = pytest.mark.anyio
PACKAGE, VERSION = "@modelcontextprotocol/server-everything", "2026.8.31"
INSTALL = f"""
command -v npx || {{ apt-get update; apt-get install --yes --no-install-recommends npm; }}
cd /var/lib/langflow
test -d node_modules/{PACKAGE} || NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt \
  runuser -u langflow -- npm install --ignore-scripts --no-audit {PACKAGE}@{VERSION}
"""
CALL_TOOL = """
import asyncio
from mcp import ClientSession
from mcp.client.streamable_http import streamablehttp_client

async def main():
    async with streamablehttp_client(url, {"x-api-key": key}) as streams, ClientSession(*streams[:2]) as session:
        await session.initialize()
        assert tool in [each.name for each in (await session.list_tools()).tools]
        print(await session.call_tool(tool, {"input_value": "hello"}))

asyncio.run(main())
"""


@pytest.fixture(scope="module")
async def catalog(user):
    return await catalog_of(user)


async def test_only_a_superuser_runs_python_interpreter(admin, user, catalog):
    async def answer(caller):
        link = "PythonREPLComponent.results ChatOutput.input_value"
        fields = {"python_code": "print(1234 * 567)"}
        flow = await add(caller, catalog, link, PythonREPLComponent=fields)
        try:
            return await caller.run(flow, "")
        finally:
            await caller.call("DELETE", f"/api/v1/flows/{flow.id}")

    assert str(1234 * 567) in await answer(admin)
    with pytest.raises(ModelError, match="code-execution components are not allowed"):
        await answer(user)


async def test_an_mcp_client_calls_a_flow_that_uses_a_nodejs_server(
    site, nodes, on, admin, catalog, python_on_node, code
):
    for node in nodes:
        on(node.node, INSTALL)
    # The editor adds a field for each argument of the chosen tool.
    argument = {"name": "message", "type": "str", "show": True, "input_types": ["Message"]}
    catalog["MCPTools"]["template"]["message"] = argument
    links = "ChatInput.message MCPTools.message", "MCPTools.response ChatOutput.input_value"
    fields = {"mcp_server": {"name": code}, "tool": "echo"}
    flow = await add(admin, catalog, *links, MCPTools=fields)
    path, server = f"/api/v1/flows/{flow.id}", f"/api/v2/mcp/servers/{code}"
    try:
        await admin.call("POST", server, json={"command": "npx", "args": [PACKAGE]})
        listed = await admin.call("GET", "/api/v2/mcp/servers?action_count=true")
        assert code in [each["name"] for each in listed if each["toolsCount"]], listed
        saved = await admin.call("PATCH", path, json={"name": code, "mcp_enabled": True})
        url = f"{site.url}/api/v1/mcp/project/{saved['folder_id']}/streamable"
        assert "Echo: hello" in python_on_node(CALL_TOOL, url=url, key=admin.api_key, tool=code)
    finally:
        await admin.call("DELETE", path)
        await admin.call("DELETE", server)
