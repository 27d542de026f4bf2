"""What the inventory provides reaches its own LangFlow only, and stays out of loops and support bundles."""

import json

import pytest
from ansible.parsing.dataloader import DataLoader
from cryptography.exceptions import InvalidTag
from langflow_ha import ROOT
from langflow_ha.controller.support_bundle.mask import Mask, secrets_in
from langflow_ha.dev.rig.kit import environment, rendered
from langflow_ha.inside.config.provided import SETTING, parse
from langflow_ha.inside.config.sealed import unseal

from tests.specs.test_wiring import hosts_of

SITE = {
    "langflow_models": [{"provider": "vLLM", "url": "http://[2001:db8::7]:80", "api_key": "hid-1"}],
    "langflow_shared_variables": [{"name": "A", "value": 'hid-2 "$a" \\ ü\n', "secret": True}],
    "langflow_mcp_servers": [
        {"name": "local", "command": "npx", "env": {"B": "hid-3"}},
        {"name": "wiki", "url": "https://Wiki.example.org/mcp", "headers": {"C": "hid-4"}},
    ],
}
ACME = {"name": "acme", "number": 1, "host": "acme.example.org"}
ACME |= {"models": [{"provider": "OpenAI", "api_key": "hid-5"}]}


def passed(**settings):
    """Return the lists that LangFlow gets, from its environment and its file."""
    found = environment(**settings)
    text = unseal(rendered("provided.j2", **settings), found["LANGFLOW_SECRET_KEY"])
    return json.loads(found[SETTING]) | json.loads(text)


def test_models_and_variables_change_only_a_file_that_needs_the_secret_key():
    lists = {name: SITE[name] for name in ("langflow_models", "langflow_shared_variables")}
    assert environment(**lists) == environment()
    content = rendered("provided.j2", **lists)
    assert content == rendered("provided.j2", **lists) != rendered("provided.j2")
    with pytest.raises(InvalidTag):
        unseal(content, "another")


def test_values_arrive_unchanged_and_only_their_ports_are_opened():
    found = environment(**SITE, langflow_ssrf_allowed_hosts="a.example.org")
    provided = parse(passed(**SITE))
    assert provided.variables["A"].value == SITE["langflow_shared_variables"][0]["value"]
    assert found["LANGFLOW_SSRF_ALLOWED_HOSTS"] == "a.example.org"
    opens = provided.opens
    assert opens("http://[2001:db8::7]/v1") and opens("https://wiki.example.org:443/other")
    others = (
        "http://[2001:db8::7]:22",
        "http://wiki.example.org",
        "https://wiki.example.org@a",
        "http://[",
    )
    assert not any(map(opens, others))


def test_a_tenant_gets_only_its_own(tmp_path):
    tenants = [ACME, {"name": "bare", "number": 2, "host": "bare.example.org"}]
    hosts = hosts_of("standard", tmp_path, **SITE, tenants=tenants)
    variables, templar = next(h for h in hosts if "langflow" in h[0]["group_names"])
    file = str(ROOT / "roles/tenant/tasks/install.yml")
    (install,) = DataLoader().load_from_file(file, trusted_as_template=True)
    keys = {}
    for tenant in templar.template(variables["tenant_list"]):
        assert "hid-" not in str(tenant)
        own = templar.copy_with_new_env(available_variables={**variables, "__tenant": tenant})
        lists = passed(**{n: own.template(install["vars"][n]) for n in SITE})
        assert str(lists).count("hid-") == len(parse(lists).keys)
        keys[tenant["name"]] = [key.value for key in parse(lists).keys.values()]
    assert keys == {"acme": ["hid-5"], "bare": []}


def test_a_support_bundle_has_no_key():
    inventory = SITE | {"tenants": [ACME | {"mcp_servers": SITE["langflow_mcp_servers"]}]}
    assert "hid-" not in str(Mask([]).data(inventory))
    assert "hid-" not in Mask([]).file("langflow.env", rendered("langflow.env.j2", **SITE))
    assert {"hid-1", "hid-3", "hid-4", "hid-5"} <= set(secrets_in(inventory))
