"""The flows that the clients run, in the export format of LangFlow's editor."""

from __future__ import annotations

import json
from importlib.resources import files
from typing import Any


def _data(name: str) -> dict[str, Any]:
    text = files("langflow_ha.drills").joinpath(f"data/{name}.json").read_text("utf-8")
    document: dict[str, Any] = json.loads(text)
    return document


def echo() -> dict[str, Any]:
    """Return the flow that answers with its input and stores both as messages."""
    return _data("echo_flow")


def echo_that(*statements: str) -> dict[str, Any]:
    """Return an echo flow whose input component executes `statements` after storing its message.

    Raises ValueError if the component's code lacks the expected lines.
    """
    document = echo()
    last = "        self.status = message\n        return message"
    (node,) = [n for n in document["data"]["nodes"] if n["data"]["type"] == "ChatInput"]
    code = node["data"]["node"]["template"]["code"]
    before, found, after = code["value"].rpartition(last)
    if not found:
        raise ValueError("the echo flow's input component has unexpected code")
    more = "".join(f"        {statement}\n" for statement in statements)
    code["value"] = f"{before}{more}{last}{after}"
    return document


def webhook() -> dict[str, Any]:
    """Return the echo flow with a webhook as its input: what is posted is stored as a message."""
    document, node = echo(), _data("webhook_node")
    (output,) = [n for n in document["data"]["nodes"] if n["data"]["type"] == "ChatOutput"]
    (edge,) = document["data"]["edges"]
    source = {
        "dataType": "Webhook",
        "id": node["id"],
        "name": "output_data",
        "output_types": ["JSON"],
    }
    edge["data"]["sourceHandle"] = source
    edge["source"] = node["id"]
    # The editor writes handles as JSON with "œ" in place of the quotation mark.
    edge["sourceHandle"] = json.dumps(source).replace('"', "œ")
    return {**document, "data": {**document["data"], "nodes": [node, output]}}
