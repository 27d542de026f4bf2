"""Build the counted flows from a site's stock components: an input, a request at the start and one at the end.

API Request never retries, so a second start is a second execution. Its code, and that of Chat Input and Webhook, is the
same in all supported releases, so an ordinary user's flows keep running across an upgrade.
"""

from __future__ import annotations

import copy
import json
from collections.abc import Mapping
from typing import Any

Json = dict[str, Any]

END = "APIRequest-end"
MAX_SECONDS = 3600
INPUTS: dict[str, tuple[str, Json, str]] = {
    "chat": ("ChatInput", {"should_store_message": False}, "url_input"),
    "webhook": ("Webhook", {}, "body"),
    "schedule": ("ScheduleTrigger", {"cron_expression": "* * * * *"}, "body"),
}
"""For each flow: its input component, that component's settings, and the field of the first request that it feeds."""


def graph(name: str, components: Mapping[str, Json], callback_url: str) -> Json:
    """Return the nodes and edges of a flow in `INPUTS`. Raises KeyError if the site lacks a component."""
    kind, settings, field = INPUTS[name]
    request = {"method": "POST", "timeout": MAX_SECONDS + 60}
    source = node(components, f"{kind}-input", **settings)
    start = node(components, "APIRequest-start", url_input=f"{callback_url}/start", **request)
    end = node(components, END, url_input=f"{callback_url}/end", **request)
    edges = [edge(source, start, field), edge(start, end, "body")]
    return {"nodes": [source, start, end], "edges": edges}


def node(components: Mapping[str, Json], id_: str, **values: Any) -> Json:
    """Return a stock component with these values. `id_` is its type, a hyphen and any name."""
    kind = id_.partition("-")[0]
    component = copy.deepcopy(components[kind])
    for key, value in values.items():
        component["template"][key] |= {"value": value, "advanced": False}
    data = {"id": id_, "type": kind, "node": component}
    return {"id": id_, "type": "genericNode", "position": {"x": 0, "y": 0}, "data": data}


def edge(source: Json, target: Json, field: str, output_name: str = "") -> Json:
    """Connect a node's output, by default its first, to a field of another node."""
    outputs = source["data"]["node"]["outputs"]
    output = next(found for found in outputs if output_name in ("", found["name"]))
    template = target["data"]["node"]["template"][field]
    handles = {
        "sourceHandle": {
            "dataType": source["data"]["type"],
            "id": source["id"],
            "name": output["name"],
            "output_types": output["types"],
        },
        "targetHandle": {
            "fieldName": field,
            "id": target["id"],
            "inputTypes": template["input_types"],
            "type": template["type"],
        },
    }
    # The editor writes handles as JSON with "œ" in place of the quotation mark.
    texts = {key: json.dumps(handle).replace('"', "œ") for key, handle in handles.items()}
    ends = {"source": source["id"], "target": target["id"]}
    return {"id": f"to-{target['id']}-{field}", "data": handles, **ends, **texts}
