"""Everything that signs or verifies a token gets its half of one key, and only on request."""

from __future__ import annotations

from pathlib import Path

from langflow_ha.controller.secrets.token_key import new_token_key, token_public_key

from tests.specs.test_wiring import hosts_of

KEYS = ("haproxy_token_public_key", "langflow_token_private_key")


def test_a_vault_without_the_key_keeps_working(tmp_path: Path) -> None:
    found, templar = next(hosts_of("standard", tmp_path))
    del found["secret_langflow_token_key"]
    templar.available_variables = found
    assert [templar.template(found[name]) for name in KEYS] == ["", ""]


def test_the_balancers_get_only_the_public_key(tmp_path: Path) -> None:
    key = new_token_key()
    settings = {"gateway_verify_tokens": "true", "secret_langflow_token_key": key}
    found, templar = next(hosts_of("standard", tmp_path, **settings))
    assert [templar.template(found[name]) for name in KEYS] == [token_public_key(key), key]


def test_nodes_and_the_vip_are_exempt_from_rate_limits(tmp_path: Path) -> None:
    found, templar = next(hosts_of("standard", tmp_path, gateway_requests_per_address="20"))
    site = {"vip_ipv4": "192.0.2.9/24", "__members": {"cluster": [{"address": "192.0.2.1"}]}}
    templar.available_variables = found | site
    assert {"192.0.2.1", "192.0.2.9"} <= set(templar.template(found["haproxy_own_addresses"]))
