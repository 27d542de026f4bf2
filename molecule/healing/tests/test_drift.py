"""When a flow is deleted in LangFlow, the controller's timer detects the drift and writes the metric for the alert."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Iterator

import commit_flow
import pytest
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.session import logged_in

from ..lib import controller

FIGURE = "/var/lib/prometheus/node-exporter/langflow_ha_flows.prom"


@pytest.fixture
def watched(lab: Lab) -> Iterator[None]:
    """A flow is pushed, and compared every minute."""
    repository = lab.directory.resolve() / "watched-flows"
    commit_flow.commit(repository)
    controller.run(lab, "sh", "-c", "apt-get update && apt-get install --yes git")
    # The checkout may belong to another account than root.
    controller.run(lab, "git", "config", "--system", "safe.directory", "*")
    settings = {
        "flows_repository": str(repository),
        "flows_schedule_enabled": True,
        "flows_schedule_calendar": "minutely",
        "flows_schedule_vault_password_file": str(lab.vault_password_file),
    }
    file = lab.inventory / "group_vars/all/flows.json"
    file.write_text(json.dumps(settings), "utf-8")
    controller.play(lab, "playbooks/flows.yml", "--extra-vars=flows_verb=push")
    controller.play(lab, "playbooks/flows_schedule.yml")
    yield
    file.unlink()
    controller.play(lab, "playbooks/flows_schedule.yml")


def test_the_timer_finds_a_flow_that_is_gone(
    site: Site, watched: None, on: Callable[..., str], until: Callable[..., float]
) -> None:
    def different(flows: int) -> bool:
        return f"langflow_ha_flows_different {flows}" in on("n1", "cat", FIGURE).splitlines()

    async def remove() -> None:
        api = await logged_in(site, administrator=True)
        gone = await api.http.delete(f"/api/v1/flows/{commit_flow.IDENTITY}", headers=api.bearer)
        gone.raise_for_status()
        await api.close()

    assert different(0)
    asyncio.run(remove())
    until(180, "one flow differs", lambda: different(1))
