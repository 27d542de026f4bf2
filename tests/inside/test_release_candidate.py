"""Patches on a release candidate."""

import asyncio
from dataclasses import replace
from types import ModuleType

import pytest
from langflow_ha.inside.patches import database_outages
from langflow_ha.inside.queue import outages


def test_a_candidate_gets_the_patches_of_its_release() -> None:
    patch = replace(database_outages.PATCHES[0], since="1.13.1", until=("1.13.2",))
    assert list(filter(patch.is_for, ["1.13.0", "1.13.1rc0", "1.13.10"])) == ["1.13.1rc0"]


def test_the_folder_check_is_repeated_after_a_disconnect(monkeypatch: pytest.MonkeyPatch) -> None:
    class DisconnectError(Exception):
        connection_invalidated = True

    errors = [DisconnectError()]

    async def check(flow: str) -> set[str]:
        if errors:
            raise errors.pop()
        return {flow}

    monkeypatch.setattr(outages, "may_wait", lambda _: True)
    monkeypatch.setattr(outages, "RETRY_SECONDS", 0)
    module = ModuleType("flow_utils")
    vars(module)["get_authorized_legacy_flow_ids"] = check
    database_outages.repeat_folder_check(module)
    assert asyncio.run(module.get_authorized_legacy_flow_ids("a")) == {"a"}
