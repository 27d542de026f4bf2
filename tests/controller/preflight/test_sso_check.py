"""Incomplete or malformed settings of single sign-on are refused."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.controller.preflight.checks import sso
from langflow_ha.controller.preflight.model import Problem, Site, World
from langflow_ha.controller.preflight.specs import load_specs
from langflow_ha.controller.secrets.catalogue import GENERATORS, SSO_COOKIE_KEY

SPECS = load_specs()
GOOD = {
    "sso_issuer_url": "https://login.example.org:8443/realms/staff",
    "sso_jwks_url": "https://login.example.org/keys?app=1",
    "sso_client_id": "langflow",
    "sso_client_secret": 'a"b c',
    SSO_COOKIE_KEY: GENERATORS[SSO_COOKIE_KEY](),
}


def problems(variables: dict[str, Any]) -> list[Problem]:
    site = Site("x", {"n1": variables}, {"balancer": ["n1"]}, SPECS, (), World())
    return [problem for check in sso.CHECKS for problem in check(site)]


def test_all_settings_or_none_pass() -> None:
    assert problems({}) == problems(GOOD) == []


@pytest.mark.parametrize("name", GOOD)
def test_a_missing_setting_is_named(name: str) -> None:
    rest = {key: value for key, value in GOOD.items() if key != name}
    assert [problem.variable for problem in problems(rest)] == [name]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("sso_issuer_url", "login.example.org"),
        ("sso_issuer_url", "https://login.example.org/a\nb"),
        ("sso_jwks_url", "http://login.example.org/keys"),
        ("sso_client_id", "langflow,other"),
        ("sso_client_secret", "hidden\n"),
        (SSO_COOKIE_KEY, "hidden"),
        ("langflow_extra_environment", {"LANGFLOW_EXTERNAL_AUTH_TRUSTED_JWT_DECODE": "true"}),
    ],
)
def test_a_malformed_setting_is_named_and_no_secret_is_shown(name: str, value: object) -> None:
    (problem,) = problems(GOOD | {name: value})
    assert problem.variable == name
    assert "hidden" not in str(problem)
