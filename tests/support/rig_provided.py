"""What the special node provides to its users, and the mocks behind it."""

import inspect
import json
import sys

MODEL_KEY, ANTHROPIC_KEY, MASKED_KEY = "hidden-model-key", "hidden-claude-key", "hidden-masked-key"
CRM_KEY, WIKI_KEY, ENVIRONMENT_KEY = "hidden-crm-key", "hidden-wiki-key", "hidden-environment-key"
# No list of allowed hosts has it.
HOST = "127.0.0.3"
GREETING = 'Grüße "$HOME" \\ 報告\nsecond line'
CLAUDE = {
    "id": "1",
    "type": "message",
    "role": "assistant",
    "model": "claude",
    "content": [{"type": "text", "text": "Claude answers"}],
    "usage": {"input_tokens": 1, "output_tokens": 1},
}

LLAMA = {
    "message": {"role": "assistant", "content": "Llama answers"},
    "done": True,
    "models": [{"name": "llama"}],
    "capabilities": ["completion"],
}


def mcp_answer(request, text):
    """Answer as an MCP server with one tool, which returns `text`."""
    schema = {"type": "object", "properties": {"word": {"type": "string"}}}
    results = {
        "initialize": {
            "protocolVersion": "2025-03-26",
            "capabilities": {"tools": {}},
            "serverInfo": {"name": "mock", "version": "1"},
        },
        "tools/list": {"tools": [{"name": "look_up", "description": "x", "inputSchema": schema}]},
        "tools/call": {"content": [{"type": "text", "text": text}]},
    }
    result = results.get(request.get("method"), {})
    return json.dumps({"jsonrpc": "2.0", "id": request.get("id"), "result": result})


LOCAL_SERVER = f"""#!{sys.executable} -I
import json, os, sys
{inspect.getsource(mcp_answer)}
for request in map(json.loads, sys.stdin):
    if "id" in request:
        print(mcp_answer(request, f"a token of {{len(os.environ['WIKI_TOKEN'])}} letters"), flush=True)
"""


class Offer:
    def __init__(self, rig, gates):
        self.model = rig.model_gate(gates)
        self.anthropic, ollama, self.crm, self.wiki = (gates.new().open() for _ in range(4))
        ollama.answer = lambda *_: ("application/json", json.dumps(LLAMA))
        self.anthropic.answer = lambda *_: ("application/json", json.dumps(CLAUDE))
        self.wiki.answer = lambda _, sent: ("application/json", mcp_answer(sent or {}, "a page"))
        # Stands for the launcher of packages, which the kit does not install.
        launcher = rig.directory / "uvx"
        launcher.write_text(LOCAL_SERVER)
        launcher.chmod(0o700)
        self.settings = {
            "langflow_provider_credential_allowed_hosts": [],
            "langflow_models": [
                {
                    "provider": "OpenAI Compatible",
                    "url": f"{self.model.url}/v1",
                    "api_key": MODEL_KEY,
                },
                {"provider": "Anthropic", "url": self.anthropic.url, "api_key": ANTHROPIC_KEY},
                {"provider": "Ollama", "url": ollama.url},
            ],
            "langflow_shared_variables": [
                {"name": "GREETING", "value": GREETING},
                {"name": "CRM_KEY", "value": CRM_KEY, "url": self.crm.url},
                {"name": "MASKED", "value": MASKED_KEY, "secret": True},
            ],
            "langflow_mcp_allowed_packages": ["wiki-tools"],
            "langflow_mcp_allowed_variables": ["WIKI_TOKEN"],
            "langflow_mcp_servers": [
                {"name": "wiki", "url": self.wiki.url, "headers": {"X-Token": WIKI_KEY}},
                {
                    "name": "local",
                    "command": str(launcher),
                    "args": ["wiki-tools"],
                    "env": {"WIKI_TOKEN": WIKI_KEY},
                },
            ],
        }
