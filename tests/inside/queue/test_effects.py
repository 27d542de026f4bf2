from types import SimpleNamespace

import pytest
from langflow_ha.inside.queue.effects import has_none


def component(code="stock", mode="Retrieve"):
    return {"template": {"code": {"value": code}, "mode": {"value": mode}}}


def vertex(kind, saved, **params):
    return SimpleNamespace(data={"type": kind, "node": saved}, raw_params=params, params=params)


@pytest.mark.parametrize(
    ("second", "expected"),
    [
        (vertex("Knowledge", component()), True),
        (vertex("Knowledge", component(mode="Ingest")), False),
        (vertex("Knowledge", component(), mode="Ingest"), False),
        (vertex("Knowledge", component(code="edited")), False),
        (vertex("Agent", component()), False),
        (vertex("ChatOutput", component()), False),
    ],
)
def test_every_component_must_be_reviewed_and_unedited(second, expected):
    stock = dict.fromkeys(("ChatInput", "Knowledge", "Agent"), component())
    assert has_none([vertex("ChatInput", component()), second], stock) is expected
