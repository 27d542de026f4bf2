"""The effect of the inventory's two sandbox settings on LangFlow's environment and on Valkey."""

from __future__ import annotations

from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.controller.preflight.specs import wiring

from tests.roles.langflow.test_environment import environment
from tests.specs.test_wiring import hosts_of

LANGFLOW = (
    "langflow_sandbox_proxy",
    "langflow_sandbox_hosts",
    "langflow_valkey_user",
    "langflow_valkey_password",
    "langflow_s3_endpoint",
)


def wired(directory: Path, topology: str = "standard", **settings: Any) -> dict[str, Any]:
    found, templar = next(
        h for h in hosts_of(topology, directory, **settings) if "langflow" in h[0]["group_names"]
    )
    names = [n for n in wiring() if n in LANGFLOW or n.startswith(("valkey_client", "sandbox_web"))]
    return {name: templar.template(found[name]) for name in names}


def test_a_site_without_the_sandbox_keeps_its_settings(tmp_path: Path) -> None:
    values = wired(tmp_path, sandbox_allow=["api.example.org"])
    found = environment(**values)
    assert values["valkey_client_password"] == found["LANGFLOW_SSRF_ALLOWED_HOSTS"] == ""
    assert found["LANGFLOW_REDIS_QUEUE_URL"].startswith("redis://:made%20up@")
    assert not found.keys() & {"HTTPS_PROXY", "LANGFLOW_BACKGROUND_JOB_TIMEOUT"}


def test_langflow_gets_the_local_proxy_but_no_proxy_or_valkey_admin_password(
    tmp_path: Path,
) -> None:
    allow = ["*.Example.org:8443", "10.1.0.0/24"]
    values = wired(tmp_path, "s3", sandbox_mode="enforce", sandbox_allow=allow)
    found = environment(
        **values,
        langflow_proxy_url="http://me:hidden@proxy.example.org:3128",
        langflow_no_proxy_hosts=[".corp.example.org"],
        langflow_background_timeout_seconds=60,
        langflow_v1_timeout_seconds=30,
    )
    assert found["https_proxy"] == found["LANGFLOW_HA_PROXY_URL"] == "http://127.0.0.1:3129"
    assert found["NO_PROXY"] == "localhost,127.0.0.1,::1,x"
    assert values["sandbox_web_services"] == [found["LANGFLOW_HA_STORAGE_AWS_ENDPOINT_URL_S3"]]
    assert found["LANGFLOW_SSRF_ALLOWED_HOSTS"] == "*.example.org,10.1.0.0/24"
    assert found["LANGFLOW_BACKGROUND_JOB_TIMEOUT"] == "60"
    assert found["LANGFLOW_HA_V1_TIMEOUT"] == "30"
    for name in ("LANGFLOW_REDIS_QUEUE_URL", "LANGFLOW_RATE_LIMIT_STORAGE_URI"):
        url = urlsplit(found[name])
        assert (url.username, url.password) == ("langflow", values["valkey_client_password"])
    assert [name for name, value in found.items() if "hidden" in value or "made" in value] == []


def test_in_log_mode_langflow_still_checks_every_address(tmp_path: Path) -> None:
    values = wired(tmp_path, sandbox_mode="log", sandbox_allow="api.example.org")
    assert values["langflow_sandbox_proxy"] and values["langflow_sandbox_hosts"] == []


def test_valkey_accepts_langflows_previous_password_during_a_rotation(tmp_path: Path) -> None:
    before = wired(tmp_path, sandbox_mode="log")
    during = wired(
        tmp_path,
        sandbox_mode="log",
        secret_valkey_password="new",
        secret_valkey_password_former="made up",
    )
    assert during["valkey_client_former_password"] == before["langflow_valkey_password"]
    assert during["langflow_valkey_password"] != before["langflow_valkey_password"]


def test_a_tenants_host_resolves_without_dns_and_changes_no_other_langflow(tmp_path: Path) -> None:
    tenants = [{"name": "acme", "number": 1, "host": "acme.example.org"}]
    hosts = hosts_of("standard", tmp_path, tenants=tenants, vip_ipv4="192.0.2.9/24")
    found, templar = next(iter(hosts))
    templar.available_variables = found | {"__members": {"cluster": []}}
    entry = {"name": "acme.example.org", "address": "192.0.2.9"}
    assert entry in templar.template(found["base_hosts"])
    assert entry["name"] not in templar.template(found["langflow_cluster_addresses"])
