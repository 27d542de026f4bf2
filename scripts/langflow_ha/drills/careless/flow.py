"""A flow of stock components whose regular expression backtracks for hours on an everyday sentence."""

from __future__ import annotations

from collections.abc import Mapping

from langflow_ha.drills.runs.flow import Json, edge, node

COMPONENT = "If-Else"
PATTERN = r"^(\w+\s?)+$"
BAD = "Please send me the quarterly sales report for the northern region today!"
"""The pattern fails only at the last character, and then tries every way to split the words."""


def graph(components: Mapping[str, Json]) -> Json:
    """Return Webhook → Parser → If-Else → Chat Output, which stores a matching text as a message."""
    webhook = node(components, "Webhook-input")
    parser = node(components, "ParserComponent-text", pattern="{text}")
    router = node(components, "ConditionalRouter-words", operator="regex", match_text=PATTERN)
    output = node(components, "ChatOutput-match")
    edges = [
        edge(webhook, parser, "input_data"),
        edge(parser, router, "input_text"),
        edge(parser, router, "true_case_message"),
        edge(router, output, "input_value", "true_result"),
    ]
    return {"nodes": [webhook, parser, router, output], "edges": edges}
