"""Which flows can start again without doing anything twice. Pure.

A component is listed only after its source was read: it calls no tool, runs no user's code and writes nothing but chat
messages, which a repeat deletes first. A model is asked again, and may charge for that.
"""

from collections.abc import Iterable, Mapping
from typing import Any

REVIEWED: dict[str, dict[str, str]] = {
    name: {}
    for name in (
        *("ChatInput", "TextInput", "Webhook", "ScheduleTrigger", "InboundWebhookTrigger"),
        *("Prompt Template", "LanguageModelComponent", "EmbeddingModel", "StructuredOutput"),
        *(
            "ParserComponent",
            "TypeConverterComponent",
            "SplitText",
            "CombineText",
            "ConditionalRouter",
        ),
        *("ChatOutput", "TextOutput"),
    )
} | {"Memory": {"mode": "Retrieve"}, "Knowledge": {"mode": "Retrieve"}}
"""For each type of component, the values that its fields must have."""


def has_none(vertices: Iterable[Any], stock: Mapping[str, Mapping[str, Any]]) -> bool:
    """Tell whether each vertex of a graph is a reviewed component with the code that `stock` has for its type."""

    def saved(component: Mapping[str, Any], name: str) -> object:
        return component.get("template", {}).get(name, {}).get("value")

    def reviewed(vertex: Any) -> bool:
        kind, component = vertex.data.get("type", ""), vertex.data.get("node", {})
        if kind not in REVIEWED or kind not in stock:
            return False
        # A run's tweaks and an edge change these, and leave the saved value.
        effective = vertex.raw_params, vertex.params
        return saved(component, "code") == saved(stock[kind], "code") and all(
            params.get(name, saved(component, name)) == expected
            for name, expected in REVIEWED[kind].items()
            for params in effective
        )

    return all(map(reviewed, vertices))
