"""The gateway's settings are refused before they can lock users out."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.controller.preflight.checks import gateway
from langflow_ha.controller.preflight.model import Site, World
from langflow_ha.controller.preflight.specs import load_specs
from langflow_ha.controller.secrets.authority import new_authority_key
from langflow_ha.controller.secrets.catalogue import TOKEN_KEY
from langflow_ha.controller.secrets.token_key import new_token_key

SPECS = load_specs()
VERIFYING = {"gateway_verify_tokens": True, TOKEN_KEY: new_token_key()}


def refused(variables: dict[str, Any]) -> list[str]:
    site = Site("x", {"n1": variables}, {"balancer": ["n1"]}, SPECS, (), World())
    return [problem.variable for check in gateway.CHECKS for problem in check(site)]


def test_only_token_verification_needs_the_key() -> None:
    assert refused({"gateway_requests_per_address": 20}) == []
    assert refused(VERIFYING) == []
    assert refused({"gateway_verify_tokens": True}) == [TOKEN_KEY]


@pytest.mark.parametrize("key", ["text", new_authority_key()], ids=["text", "EC"])
def test_the_key_must_be_an_rsa_key(key: str) -> None:
    assert refused(VERIFYING | {TOKEN_KEY: key}) == [TOKEN_KEY]


@pytest.mark.parametrize(
    ("name", "value"), [("gateway_requests_per_credential", -1), ("gateway_window_seconds", 0)]
)
def test_numbers_must_be_in_range(name: str, value: int) -> None:
    assert refused({name: value}) == [name]


def test_token_verification_rejects_a_custom_signing_algorithm() -> None:
    own = {"langflow_extra_environment": {"LANGFLOW_ALGORITHM": "RS512"}}
    assert refused(own) == []
    assert refused(VERIFYING | own) == ["langflow_extra_environment"]
