"""A site switchover stops the database only after every LangFlow has finished its runs."""

import asyncio
from functools import partial
from types import SimpleNamespace

import pytest
from langflow_ha.controller.sites import act, pair
from langflow_ha.node.site_guard import gather
from langflow_ha.node.site_guard.model import MANUAL, WRITING, Record


class Writer:
    """A site whose node n1 passes through `states`: those of the default instance and of the tenants."""

    record = Record(1, "north", MANUAL, WRITING)
    view = SimpleNamespace(reports={"n1": None, "n2": None})

    def __init__(self, monkeypatch, *states):
        self.states = list(states)
        monkeypatch.setattr(gather, "unit_state", lambda unit: self.state["@" in unit])
        monkeypatch.setattr(act, "LANGFLOW_SECONDS", 0)
        monkeypatch.setattr(act, "wait", partial(pair.wait, pause=0))

    async def change(self, record):
        self.record = record

    async def look(self):
        self.state = self.states.pop(0)
        reports = {"n1": SimpleNamespace(langflow=gather.langflow_state())} if self.state else {}
        self.view = SimpleNamespace(reports=reports | {"n2": SimpleNamespace(langflow="inactive")})

    def drain(self):
        asyncio.run(act.Steps(self, self, print)._drain())


def test_drain_outlasts_its_timeout_while_langflow_or_a_tenant_is_stopping(monkeypatch):
    stopping = [("deactivating", "")] * 2 + [("inactive", "failed\ndeactivating")] * 2
    writer = Writer(monkeypatch, *stopping, ("inactive", "failed"))
    writer.drain()
    assert writer.states == []


@pytest.mark.parametrize("state", [("active", ""), ("inactive", "active")])
def test_drain_times_out_if_nothing_stops_an_instance(monkeypatch, state):
    with pytest.raises(pair.StepError, match="timed out"):
        Writer(monkeypatch, state).drain()


def test_a_node_that_misses_a_poll_does_not_count_as_stopped(monkeypatch):
    writer = Writer(monkeypatch, ("deactivating", ""), None, ("inactive", ""))
    writer.drain()
    assert writer.states == []
