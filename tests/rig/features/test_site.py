"""The site as a whole."""

import json
import re
import uuid

import httpx
import pytest

from tests.support.rig_flows import asking


def test_the_nodes_take_turns(alice):
    nodes = [alice.send("GET", "/api/v1/version").headers["x-rig-node"] for _ in range(4)]
    assert nodes in (["n1", "n2"] * 2, ["n2", "n1"] * 2)


def test_a_new_user_can_ask_the_model_on_each_node(site, rig, alice, model):
    flow = alice.save(asking(rig))
    for node in site.nodes:
        assert f"You said: to {node.name}" in alice.run(flow, f"to {node.name}", via=node).text
    assert len(model.requests) == 2


def test_the_sdk_lists_a_users_own_flows(site, rig, alice, bob):
    def listed(url, keys):
        from langflow_sdk import LangflowClient

        return [
            [str(f.id) for f in LangflowClient(url, api_key=key).list_flows(get_all=True)]
            for key in keys
        ]

    flow = alice.save(rig.canvas())
    hers, his = site.client(listed, site.url, [alice.key, bob.key])
    assert flow in hers
    assert flow not in his


def test_each_node_is_healthy_and_runs_the_release(site, rig, alice):
    for node in site.nodes:
        for path in ("/health", "/health_check", "/healthz"):
            assert httpx.get(node.url + path, trust_env=False, timeout=180).json()["status"] == "ok"
        version = alice.call("GET", "/api/v1/version", via=node)["version"]
        assert version == rig.version


def test_the_editor_of_one_node_loads_its_script_from_the_other(alice, n1, n2):
    for path in ("/", "/index.html", "/flows"):
        (script,) = re.findall(
            r'src="\./(assets/index[^"]+)"', alice.send("GET", path, via=n1).text
        )
        assert "javascript" in alice.send("HEAD", f"/{script}", via=n2).headers["content-type"]
        assert alice.send("HEAD", path).is_success
    assert alice.send("GET", "/favicon.ico").headers["content-type"].startswith("image/")


@pytest.mark.patch(name="no_web_fonts")
def test_the_editors_page_names_no_other_host(alice):
    for path in ("/", "/flows"):
        page = alice.send("GET", path).text
        assert 'rel="stylesheet"' in page
        assert "//" not in page


def test_the_api_describes_itself(alice):
    assert "/api/v1/run/{flow_id_or_name}" in alice.call("GET", "/openapi.json")["paths"]
    for page in ("/docs", "/redoc"):
        assert "/openapi.json" in alice.send("GET", page).text
    for path in ("/openapi.json", "/docs", "/redoc"):
        assert alice.send("HEAD", path).is_success
    for method in ("GET", "HEAD"):
        assert alice.send(method, "/api/v1/no-such-route").status_code == 404


def test_the_editor_gets_the_roles_settings_from_both_nodes(site, alice, n1, n2):
    config = alice.call("GET", "/api/v1/config", via=n1)
    assert config == alice.call("GET", "/api/v1/config", via=n2)
    expected = {"max_file_size_upload": 256, "mcp_base_url": site.url, "webhook_auth_enable": True}
    assert expected.items() <= config.items()


def test_a_key_for_the_store_is_sent_by_the_other_node(site, bob, n1, n2):
    user, key = site.add_user(), uuid.uuid4().hex
    tags = [{"id": str(uuid.uuid4()), "name": "Agents"}]
    site.store.answer = lambda *_: ("application/json", json.dumps({"data": tags}))
    assert user.call("GET", "/api/v1/store/check/")["enabled"]
    assert user.call("GET", "/api/v1/store/tags") == tags
    user.call("POST", "/api/v1/api_key/store", json={"api_key": key}, headers=user.bearer, via=n1)
    assert user.call("GET", "/api/v1/store/check/api_key", via=n2)["has_api_key"]
    assert site.store.headers[-1]["authorization"] == f"Bearer {key}"
    assert not bob.call("GET", "/api/v1/store/check/api_key")["has_api_key"]


@pytest.mark.parametrize(
    ("method", "path", "status"),
    [
        ("GET", "/logs", 501),
        ("GET", "/logs-stream", 501),
        ("GET", "/api/v1/data-subjects/requests", 404),
        ("GET", "/api/v1/users/me/data-export", 404),
        ("POST", "/api/v1/extensions/lfx-openai/bundles/openai/reload", 404),
    ],
)
def test_what_is_off_by_default_is_refused_even_to_an_administrator(admin, method, path, status):
    assert admin.send(method, path).status_code == status


@pytest.mark.patch(name="no_registration")
def test_no_user_reads_the_address_that_another_registered(alice, bob, n1):
    alice.send("POST", "/api/v2/registration/", json={"email": "alice@example.org"}, via=n1)
    assert "alice" not in str(bob.call("GET", "/api/v2/registration/", via=n1))
