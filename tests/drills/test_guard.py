from __future__ import annotations

from pathlib import Path

import pytest
import typer
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.guard import confirm_production, refusal_reason


def site(*, production: bool, name: str = "prod1") -> Site:
    return Site(
        name, Path("/inv"), (), "10.0.0.1", "", "https://10.0.0.1", None, "admin", {},
        production=production, mode="active_active", lab=None,
    )  # fmt: skip


@pytest.mark.parametrize(
    ("production", "given", "terminal", "expected"),
    [
        (False, "", False, ""),
        (False, "other", False, ""),
        (True, "prod1", False, ""),
        (True, "", True, ""),
        (True, "", False, "add --yes-production prod1"),
        (True, "prod2", False, "this site's name is prod1"),
        (True, "prod2", True, "this site's name is prod1"),
        (True, "true", True, "this site's name is prod1"),
    ],
)
def test_a_production_site_needs_its_name_or_a_terminal(
    production: bool, given: str, terminal: bool, expected: str
) -> None:
    found = refusal_reason(site(production=production), given, terminal=terminal)
    assert expected in found
    assert bool(found) is bool(expected)


@pytest.mark.parametrize(
    ("name", "given", "expected"),
    [
        ("prod1", "10.0.0.1", ""),
        ("langflow", "10.0.0.1", ""),
        ("langflow", "langflow", "(vip_ipv4) is 10.0.0.1"),
        ("langflow", "", "add --yes-production 10.0.0.1"),
    ],
)
def test_a_site_with_the_default_name_is_confirmed_by_its_vip(
    name: str, given: str, expected: str
) -> None:
    found = refusal_reason(site(production=True, name=name), given, terminal=False)
    assert expected in found
    assert bool(found) is bool(expected)


@pytest.mark.parametrize(
    ("name", "typed", "allowed"),
    [
        ("prod1", "prod1", True),
        ("prod1", "yes", False),
        ("prod1", "", False),
        ("langflow", "langflow", False),
        ("langflow", "10.0.0.1", True),
    ],
)
def test_prompt_accepts_only_the_sites_name_or_vip(
    name: str, typed: str, allowed: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.stdin.isatty", lambda: True, raising=False)
    monkeypatch.setattr(typer, "prompt", lambda *_, **__: typed)
    if allowed:
        confirm_production(site(production=True, name=name), "")
        return
    with pytest.raises(typer.Exit) as stopped:
        confirm_production(site(production=True, name=name), "")
    assert stopped.value.exit_code == 2


def test_a_test_site_needs_no_confirmation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(typer, "prompt", lambda *_, **__: pytest.fail("it asked"))
    confirm_production(site(production=False), "")
