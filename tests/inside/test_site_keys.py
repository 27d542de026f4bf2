"""Real httpx sends the site's key only to the key's own URL. The rig tests the same through flows."""

from contextlib import nullcontext
from types import SimpleNamespace

import httpx
import pytest
from langflow_ha.dev.rig.gates import Gates
from langflow_ha.inside.config.provided import parse
from langflow_ha.inside.core.hook import change
from langflow_ha.inside.patches import site_keys

URL = "https://crm.example.org/api"
PLACEHOLDER = {"authorization": "Bearer site-key:CRM"}


@pytest.fixture
def client_for(monkeypatch):
    def patched(url, **more):
        entry = {"name": "CRM", "value": "real\n", "url": url, **more}
        model = {"provider": "vLLM", "url": url, "api_key": "real"}
        site = parse({"shared_variables": [entry], "models": [model]})
        monkeypatch.setattr(site_keys, "provided", lambda: site)
        names = ("Client", "AsyncClient")
        module = SimpleNamespace(**{n: type(n, (getattr(httpx, n),), {}) for n in names})
        change(module, site_keys.PATCHES[:1])
        return module.Client

    return patched


def recording(client, seen, redirect=""):
    def answer(request):
        seen.append(dict(request.headers))
        return httpx.Response(302 if redirect else 200, headers={"location": redirect})

    return client(transport=httpx.MockTransport(answer), follow_redirects=True)


@pytest.mark.parametrize("url", [URL, f"{URL}/a?b=c", "https://CRM.example.org:443/api/"])
def test_only_the_server_sees_the_key(client_for, url):
    seen = []
    response = recording(client_for(URL), seen).get(url, headers=PLACEHOLDER)
    assert seen[0]["authorization"] == "Bearer real"
    assert response.request.headers["authorization"] == PLACEHOLDER["authorization"]


@pytest.mark.parametrize(
    "url",
    [
        "http://crm.example.org/api",
        "https://crm.example.org:8443/api",
        "https://crm.example.org.other.invalid/api",
        "https://crm.example.org@other.invalid/api",
        f"{URL}2",
        f"{URL}/%2e%2e/echo",
    ],
)
def test_another_url_gets_no_request(client_for, url):
    seen = []
    with pytest.raises(ValueError, match="CRM works only at"):
        recording(client_for(URL), seen).get(url, headers={"x-api-key": "site-key:CRM"})
    assert seen == []


@pytest.mark.parametrize(
    ("request_line", "sent"),
    [
        ("POST /chat/completions?api-version=1", True),
        ("POST /v1/messages", True),
        ("POST /embeddings/", True),
        ("GET /v1/models", True),
        ("GET /models/org/llama-3.1:8b", True),
        ("GET /files", False),
        ("POST /files?/embeddings", False),
        ("GET /chat/completions", False),
        ("POST /responses/1/cancel", False),
        ("POST /v1/messages/batches", False),
        ("DELETE /models/tuned", False),
        ("GET /models/%252e%252e/files", False),
    ],
)
def test_a_models_key_is_only_for_inference_and_the_list(client_for, request_line, sent):
    seen, (method, path) = [], request_line.split()
    client = recording(client_for(URL), seen)
    with nullcontext() if sent else pytest.raises(ValueError, match="only for inference"):
        client.request(method, URL + path, headers={"api-key": "site-key:VLLM_API_KEY"})
    assert [headers["api-key"] for headers in seen] == ["real"] * sent


def test_a_redirect_does_not_take_the_key_along(client_for):
    seen = []
    client = recording(client_for(URL, header="X-Token"), seen, "https://other.invalid/")
    with pytest.raises(ValueError, match="CRM works only at"):
        client.get(URL, headers={"x-token": "site-key:CRM"})
    assert [headers["x-token"] for headers in seen] == ["real"]


def test_only_the_sites_proxy_carries_the_key(client_for, monkeypatch):
    with Gates() as proxy:
        url = f"{proxy.url}/api"
        client = client_for(url)(proxy=proxy.url, trust_env=False)
        with pytest.raises(ValueError, match="CRM works only at"):
            client.get(url, headers=PLACEHOLDER)
        assert not proxy.gates
        monkeypatch.setenv("HTTP_PROXY", proxy.url)
        client.get(url, headers=PLACEHOLDER)
        proxy.shutdown()
    (gate,) = proxy.gates.values()
    assert gate.headers[0]["authorization"] == "Bearer real"
