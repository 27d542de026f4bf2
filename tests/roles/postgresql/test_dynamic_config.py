"""The difference between Patroni's live configuration and the wanted one, as a table."""

from __future__ import annotations

import importlib.util
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT
from langflow_ha.node.site_guard.registers import patroni_settings

from tests.support import site_guard

ROLE = ROOT / "roles" / "postgresql"


def load(path: Path) -> ModuleType:
    """Import the role's module by its path."""
    spec = importlib.util.spec_from_file_location(path.stem, path)
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


config = load(ROLE / "library" / "patroni_dynamic_config.py")


@pytest.mark.parametrize(
    ("live", "wanted", "patch"),
    [
        pytest.param({"ttl": 30}, {"ttl": 30}, {}, id="equal"),
        pytest.param({"ttl": 30}, {"ttl": "30"}, {}, id="equal by its text, as Patroni compares"),
        pytest.param({"ttl": 30}, {"ttl": 20}, {"ttl": 20}, id="changed"),
        pytest.param({"ttl": 30, "x": 1}, {"ttl": 30}, {}, id="foreign key left alone"),
        pytest.param({}, {"ttl": 30}, {"ttl": 30}, id="new key"),
        pytest.param({"ttl": 30}, {"ttl": None}, {"ttl": None}, id="removed"),
        pytest.param({}, {"ttl": None}, {}, id="removed already"),
        pytest.param(
            {}, {"p": {"a": None, "b": 1}}, {"p": {"b": 1}}, id="nothing to remove in a new branch"
        ),
        pytest.param(
            {"postgresql": {"parameters": {"a": 1, "b": 2}, "use_slots": True}},
            {"postgresql": {"parameters": {"a": 1, "b": 3}}},
            {"postgresql": {"parameters": {"b": 3}}},
            id="only the differing leaf",
        ),
        pytest.param({"p": 1}, {"p": {"a": 1}}, {"p": {"a": 1}}, id="scalar becomes branch"),
        pytest.param({"on": True}, {"on": False}, {"on": False}, id="boolean"),
        pytest.param({"tags": ["a"]}, {"tags": ["a", "b"]}, {"tags": ["a", "b"]}, id="list"),
    ],
)
def test_difference_contains_only_the_keys_that_must_change(
    live: dict[str, Any], wanted: dict[str, Any], patch: dict[str, Any]
) -> None:
    assert config.difference(live, wanted) == patch


def test_at_shows_only_what_the_patch_touches() -> None:
    live = {"ttl": 30, "postgresql": {"parameters": {"a": 1, "b": 2}}}
    patch = {"postgresql": {"parameters": {"b": 3, "c": 4}}}
    assert config.at(live, patch) == {"postgresql": {"parameters": {"b": 2}}}


def test_read_tries_the_next_member(monkeypatch: pytest.MonkeyPatch) -> None:
    def request(url: str, context: object, timeout: int) -> dict[str, Any]:
        if "dead" in url:
            raise OSError("refused")
        return {"ttl": 30}

    monkeypatch.setattr(config, "request", request)
    assert config.read(["https://dead", "https://live"], None, 1) == ("https://live", {"ttl": 30})
    with pytest.raises(LookupError, match="https://dead: refused"):
        config.read(["https://dead"], None, 1)


@pytest.mark.parametrize(
    ("waiting", "marked", "told"),
    [
        ({}, False, False),
        ({"max_connections": ("300", "400")}, True, False),
        ({"max_connections": ("300", "200")}, False, True),
        ({"max_connections": ("300", "200"), "shared_buffers": ("256MB", "128MB")}, True, True),
    ],
)
def test_no_rolling_restart_for_settings_that_only_the_leader_can_lower(
    waiting: dict[str, tuple[str, str]], marked: bool, told: bool
) -> None:
    """Otherwise every run would restart all databases without effect."""
    texts = yaml.safe_load((ROLE / "vars/main.yml").read_text())
    known = {n: trust_as_template(v) if isinstance(v, str) else v for n, v in texts.items()}
    reason = {n: {"old_value": old, "new_value": new} for n, (old, new) in waiting.items()}
    known["__postgresql_member"] = {"json": {"pending_restart_reason": reason}}
    templar = Templar(DataLoader(), known)
    tasks = yaml.safe_load((ROLE / "tasks/dynamic_config.yml").read_text())
    mark, tell = (templar.evaluate_conditional(trust_as_template(t["when"])) for t in tasks[-2:])
    assert (mark, tell) == (marked, told)


def test_a_limit_rises_at_the_standby_site_first() -> None:
    low, high = ({"postgresql": {"parameters": {"max_connections": n}}} for n in (300, "400"))
    standby = {"standby_cluster": {"port": 5432}}
    assert config.raised_above(high, low | standby) == ["max_connections = 400 (standby site: 300)"]
    assert config.raised_above(high, high | standby) == []
    assert config.raised_above(high, low) == []


def test_settings_that_the_site_guard_has_suspended_are_not_set_again() -> None:
    wanted = {"postgresql": {"use_slots": True, "remove_data_directory_on_rewind_failure": True}}
    live = patroni_settings(site_guard.config("south"), wanted, "following")
    assert config.difference(live, wanted)
    assert config.difference(config.with_suspended(live), wanted) == {}
