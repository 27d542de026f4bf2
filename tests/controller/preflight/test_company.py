"""Preflight accepts the examples of docs/company.md and refuses bad values by name."""

from __future__ import annotations

import re

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks.company import CHECKS
from langflow_ha.controller.preflight.model import Site, World
from langflow_ha.controller.preflight.specs import load_specs

SPECS = load_specs()


def problems(settings):
    hosts = {"n1": {"ansible_host": "198.18.10.11", "vip_ipv4": "198.18.10.100/24", **settings}}
    site = Site("site", hosts, {}, SPECS, (), World())
    return [problem for check in CHECKS for problem in check(site)]


def test_the_documented_examples_are_valid():
    page = (ROOT / "docs/company.md").read_text()
    settings = yaml.safe_load("".join(re.findall(r"```yaml\n(.*?)```", page, re.S)))
    assert settings and set(settings) <= SPECS.names()
    assert problems(settings) == []


def test_one_value_counts_as_a_list():
    assert problems({"haproxy_cors_origins": "*", "haproxy_trusted_proxies": "2001:db8::1"}) == []


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("haproxy_cors_origins", ["https://www.example.org/"]),
        ("haproxy_cors_origins", ["https://www.example.org:443"]),
        ("haproxy_cors_origins", ["https://*.example.org"]),
        ("haproxy_cors_origins", None),
        ("haproxy_frame_ancestors", ["https://a.example.org; script-src *"]),
        ("haproxy_content_sources", ["https://a.example.org; script-src *"]),
        ("haproxy_content_sources", ["'unsafe-inline'"]),
        ("haproxy_content_sources", ["images.example.org"]),
        ("haproxy_trusted_proxies", ["waf.example.org"]),
        ("haproxy_trusted_proxies", ["0.0.0.0/0"]),
        ("haproxy_proxy_protocol_networks", ["198.18.10.0/24"]),
        ("haproxy_node_header", "x)"),
        ("haproxy_status_user", "a:b"),
        ("secret_status_page_password", "hunter2\n"),
        ("langflow_logins_per_minute", 0),
        ("langflow_run_timeout_seconds", "30m"),
        ("langflow_listeners_enabled", "subprocess"),
        ("langflow_no_proxy_hosts", ["10.0.0.0/8"]),
        ("langflow_mcp_allowed_packages", ["a,b"]),
        ("langflow_proxy_url", "user:hunter2@proxy.example.org:3128"),
        ("langflow_proxy_url", "http://user:12/hunter2@proxy.example.org"),
        ("langflow_flows_s3_endpoint", "s3.example.org"),
        ("langflow_extra_environment", {"LANGFLOW_ROOT_PATH": "/langflow"}),
    ],
)
def test_a_bad_value_is_refused_by_name(name, value):
    (problem,) = problems({name: value})
    assert problem.variable.startswith(name)
    assert "hunter2" not in str(problem)
