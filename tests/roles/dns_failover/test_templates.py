"""The zone and the updater's settings, as the role renders them."""

from __future__ import annotations

import json
import re
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT

ROLE = ROOT / "roles/dns_failover"
SITES = [
    {"name": "north", "addresses": ["192.0.2.1", "2001:db8::1"]},
    {"name": "south", "addresses": ["192.0.2.2"]},
]
SERVERS = [{"name": "A_1.corp", "address": "192.0.2.11"}, {"name": "w", "address": "2001:db8::9"}]


def render(template: str, **settings: Any) -> str:
    loader = DataLoader()
    variables: dict[str, Any] = {"ansible_managed": ""}
    for file in ("defaults/main.yml", "vars/main.yml"):
        variables |= loader.load_from_file(str(ROLE / file), trusted_as_template=True)
    given = {"name": "X.test.", "address": "192.0.2.11", "sites": SITES, "servers": SERVERS}
    variables |= {f"dns_failover_{name}": value for name, value in (given | settings).items()}
    text = trust_as_template((ROLE / "templates" / template).read_text("utf-8"))
    return str(Templar(loader, variables).template(text))


@pytest.mark.parametrize("template", ["public.zone.j2", "update.json.j2"])
def test_rendered_file_does_not_depend_on_the_order_of_sites_and_servers(template: str) -> None:
    assert render(template, sites=SITES[::-1], servers=SERVERS[::-1] * 2) == render(template)


def test_each_host_is_a_name_server_with_a_valid_name() -> None:
    assert re.findall(r"^.* IN (?:NS|A|AAAA) .*", render("public.zone.j2"), re.M) == [
        "@ IN NS ns-a-1-corp",
        "ns-a-1-corp IN A 192.0.2.11",
        "@ IN NS ns-w",
        "ns-w IN AAAA 2001:db8::9",
    ]


def test_the_near_site_comes_first_and_no_string_is_long_enough_to_be_split() -> None:
    networks = [f"10.{number}.0.0/16" for number in range(50)]
    zone = render("public.zone.j2", near=[{"site": "south", "networks": networks}])
    assert "ifurlup(url, { {'192.0.2.2'}, {'192.0.2.1'} }, options) end" in zone
    assert "'10.49.0.0/16'" in zone
    assert max(map(len, re.findall(r'"(.*?)"', zone))) < 255


def test_only_sites_with_an_ipv6_vip_get_an_aaaa_record() -> None:
    mapped = re.findall(r"ipv6\['(.*)'\] = '(.*)'", render("public.zone.j2"))
    assert mapped == [("192.0.2.1", "2001:db8::1")]
    sites = [{"name": site["name"], "addresses": site["addresses"][:1]} for site in SITES]
    assert "LUA AAAA" not in render("public.zone.j2", sites=sites)


def test_the_updater_gets_numbers_and_no_secret() -> None:
    text = render("update.json.j2", ttl="30", rfc2136_secret_key="c2VjcmV0")
    assert (json.loads(text)["name"], json.loads(text)["ttl"]) == ("x.test", 30)
    assert "c2VjcmV0" not in text
