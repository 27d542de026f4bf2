"""Which Content-Security-Policy a response gets from a real HAProxy. tests/rig/features/test_browser.py shows its effect."""

from __future__ import annotations

import pytest

from tests.support.fake_langflow import SCRIPT, SCRIPT_PATH
from tests.support.real_haproxy import edge

HEADER = "content-security-policy"


def sources(answer):
    (policy,) = answer.headers.get_list(HEADER)
    return {name: rest for name, *rest in map(str.split, policy.split(";"))}


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with edge(tmp_path_factory.mktemp("edge")) as found:
        yield found


@pytest.mark.parametrize("path", ["/", "/flow/1", "/docs/x", "/api/v1/files/images/1/a.svg"])
def test_by_default_a_page_loads_nothing_from_another_host(site, path):
    found = sources(site.client.get(path))
    assert sources(site.client.get(path)) == found, "also from the cache"
    assert found["script-src"] == ["'self'", "blob:"]
    assert found["default-src"] == ["'self'", "data:", "blob:"]


@pytest.mark.parametrize("path", ["/docs", "/redoc"])
def test_the_apis_pages_load_their_viewer(site, path):
    assert "https://cdn.jsdelivr.net" in sources(site.client.get(path))["script-src"]


def test_a_page_keeps_its_own_policy(site):
    site.langflow.errors["/own"] = 200, b"", {HEADER: "default-src 'none'"}
    assert sources(site.client.get("/own")) == {"default-src": ["'none'"]}


def test_listed_sites_supply_content_but_no_scripts(tmp_path):
    with edge(tmp_path, haproxy_content_sources="https://*.example.org") as found:
        policy = sources(found.client.get("/"))
    assert [name for name in policy if "https://*.example.org" in policy[name]] == ["default-src"]


def test_long_lists_fit_beside_a_body_that_fills_the_buffer(tmp_path):
    sites = [f"https://site-{n}.example.org" for n in range(100)]
    with edge(tmp_path, haproxy_content_sources=sites, haproxy_frame_ancestors=sites) as found:
        # The balancer waits for the body of a 403.
        found.langflow.errors["/large"] = 403, SCRIPT, {}
        for path in ("/large", SCRIPT_PATH, SCRIPT_PATH):
            answer = found.client.get(path, headers={"accept-encoding": "identity"})
            assert answer.content == SCRIPT
            assert answer.headers[HEADER].count(sites[-1]) == 2
