"""Logins, users, API keys and variables."""

import uuid

import httpx
import pytest
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import echo


def visit(node, method, path, **more):
    """Send a request with no credentials but the given ones."""
    return httpx.request(method, node.url + path, trust_env=False, timeout=180, **more)


def log_in(node, name, password=PASSWORD):
    return visit(node, "POST", "/api/v1/login", data={"username": name, "password": password})


def test_a_session_of_one_node_is_valid_and_renewed_on_the_other(alice, n1, n2):
    tokens = log_in(n1, alice.name).json()
    cookie = {"cookie": f"refresh_token_lf={tokens['refresh_token']}"}
    renewed = visit(n2, "POST", "/api/v1/refresh", headers=cookie).json()
    for node, token in ((n2, tokens), (n1, renewed)):
        cookie = {"cookie": f"access_token_lf={token['access_token']}"}
        assert (
            visit(node, "GET", "/api/v1/session", headers=cookie).json()["user"]["id"] == alice.id
        )


def test_cookies_need_https_and_a_logout_removes_them(site, alice):
    cookies = log_in(site, alice.name).headers.get_list("set-cookie")
    tokens = {c.partition("=")[0] for c in cookies if "token_lf=" in c and "Secure" in c}
    assert tokens == {"access_token_lf", "refresh_token_lf"}
    cookies = visit(site, "POST", "/api/v1/logout").headers.get_list("set-cookie")
    assert {c.partition("=")[0] for c in cookies if "Max-Age=0" in c} >= tokens


def test_a_stranger_gets_no_session_and_no_account(site, alice):
    assert log_in(site, alice.name, "wrong").status_code == 401
    assert visit(site, "GET", "/api/v1/auto_login").status_code == 403
    assert not visit(site, "GET", "/api/v1/session").json()["authenticated"]
    assert visit(site, "GET", "/api/v1/flows/").status_code in (401, 403)
    account = {"username": "stranger", "password": PASSWORD}
    assert visit(site, "POST", "/api/v1/users/", json=account).status_code == 403
    assert log_in(site, "stranger").status_code == 401


def test_only_an_administrator_manages_other_users(admin, alice, bob):
    found = admin.call("GET", "/api/v1/users/", params={"search": alice.name})["users"]
    assert [user["id"] for user in found] == [alice.id]
    assert bob.send("GET", "/api/v1/users/").status_code == 403
    for user, change in ((alice, {"is_active": False}), (bob, {"is_superuser": True})):
        assert bob.send("PATCH", f"/api/v1/users/{user.id}", json=change).status_code == 403
    assert bob.send("DELETE", f"/api/v1/users/{alice.id}").status_code == 403
    assert alice.call("GET", "/api/v1/users/whoami")["is_active"]
    assert not bob.call("GET", "/api/v1/users/whoami")["is_superuser"]


def test_a_user_changes_her_picture(since_1_13, alice, bob, n1, n2):
    picture = alice.call("GET", "/api/v1/files/profile_pictures/list", via=n1)["files"][0]
    alice.call("PATCH", f"/api/v1/users/{alice.id}", json={"profile_image": picture}, via=n1)
    assert alice.call("GET", f"/api/v1/users/{alice.id}", via=n2)["profile_image"] == picture
    assert "<svg" in alice.send("GET", f"/api/v1/files/profile_pictures/{picture}", via=n2).text
    assert bob.send("GET", f"/api/v1/users/{alice.id}").status_code == 403


def test_a_new_password_replaces_the_old_one_on_the_other_node(site, n1, n2):
    user, change = site.add_user(), {"current_password": PASSWORD, "password": "another one"}
    path = f"/api/v1/users/{user.id}/reset-password"
    visit(n1, "PATCH", path, json=change, headers=user.bearer).raise_for_status()
    assert log_in(n2, user.name).status_code == 401
    assert log_in(n2, user.name, "another one").is_success


def test_a_deactivated_user_is_locked_out_of_the_other_node(site, admin, n1, n2):
    user = site.add_user()
    user.call("GET", "/api/v1/projects/", via=n2)
    admin.call("PATCH", f"/api/v1/users/{user.id}", json={"is_active": False}, via=n1)
    for credentials in (user.bearer, {"x-api-key": user.key}):
        assert visit(n2, "GET", "/api/v1/projects/", headers=credentials).status_code in (401, 403)
    assert log_in(n2, user.name).is_client_error


def test_a_deleted_user_leaves_no_flow_and_no_file(since_1_13, site, rig, admin, alice):
    user, content = site.add_user(), uuid.uuid4().bytes
    flow, kept = user.save(echo(rig)), alice.save(echo(rig))
    assert user.run(flow).is_success
    for path in ("/api/v2/files", f"/api/v1/files/upload/{flow}"):
        user.call("POST", path, files={"file": ("own.txt", content)})
    assert list(site.bucket.objects.values()).count(content) == 2
    admin.call("DELETE", f"/api/v1/users/{user.id}")
    wait_for(
        lambda: admin.send("GET", f"/api/v1/users/{user.id}").status_code == 404, "the deletion"
    )
    assert content not in site.bucket.objects.values()
    assert rig.database.sql("SELECT id::text FROM flow WHERE id IN %s", (flow, kept)) == [(kept,)]
    assert not rig.database.sql("SELECT id FROM message WHERE flow_id = %s", flow)


def test_a_revoked_api_key_fails_at_once_on_the_other_node(alice, bob, n1, n2):
    key = alice.call("POST", "/api/v1/api_key/", json={"name": "script"}, via=n1)
    path, header = f"/api/v1/api_key/{key['id']}", {"x-api-key": key["api_key"]}
    listed = alice.send("GET", "/api/v1/api_key/", via=n2).text
    assert key["id"] in listed
    assert key["api_key"] not in listed
    assert key["id"] not in bob.send("GET", "/api/v1/api_key/").text
    assert bob.send("DELETE", path).is_client_error
    assert visit(n2, "GET", "/api/v1/users/whoami", headers=header).json()["id"] == alice.id
    alice.call("DELETE", path, via=n1)
    assert visit(n2, "GET", "/api/v1/users/whoami", headers=header).status_code in (401, 403)


@pytest.fixture
def variable(alice):
    fields = {"name": f"V_{uuid.uuid4().hex}", "value": "first", "default_fields": []}
    return alice.call("POST", "/api/v1/variables/", json=fields | {"type": "Generic"})


def showing(rig, name):
    """A flow that answers with the value of a global variable."""
    canvas = rig.canvas()
    text = canvas.add("TextInput", input_value=name)
    text["data"]["node"]["template"]["input_value"]["load_from_db"] = True
    canvas.add("ChatOutput", input_value=text)
    return canvas


def test_a_flow_gets_a_variables_latest_value_on_the_other_node(rig, alice, variable, n1, n2):
    flow, path = alice.save(showing(rig, variable["name"])), f"/api/v1/variables/{variable['id']}"
    assert '"first"' in alice.run(flow, via=n2).text
    alice.call("PATCH", path, json={"id": variable["id"], "value": "second"}, via=n1)
    assert '"second"' in alice.run(flow, via=n2).text
    alice.call("DELETE", path, via=n1)
    assert variable["id"] not in alice.send("GET", "/api/v1/variables/", via=n2).text
    assert '"second"' not in alice.run(flow, via=n2).text


def test_a_variable_is_its_owners_alone(rig, alice, bob, variable):
    path = f"/api/v1/variables/{variable['id']}"
    assert variable["name"] not in bob.send("GET", "/api/v1/variables/").text
    assert bob.send("PATCH", path, json={"id": variable["id"], "value": "his"}).status_code == 404
    assert bob.send("DELETE", path).status_code == 404
    assert '"first"' not in bob.run(bob.save(showing(rig, variable["name"]))).text
    values = {v["id"]: v["value"] for v in alice.call("GET", "/api/v1/variables/")}
    assert values[variable["id"]] == "first"


def test_a_credential_is_neither_shown_nor_stored_as_text(rig, alice):
    secret = uuid.uuid4().hex
    fields = {"name": f"C_{uuid.uuid4().hex}", "value": secret, "type": "Credential"}
    id_ = alice.call("POST", "/api/v1/variables/", json=fields | {"default_fields": []})["id"]
    listed = alice.send("GET", "/api/v1/variables/").text
    assert id_ in listed
    assert secret not in listed
    ((stored,),) = rig.database.sql("SELECT value FROM variable WHERE id = %s", id_)
    assert secret not in stored


def test_a_versions_variables_are_detected(rig, alice, variable):
    flow = alice.save(showing(rig, variable["name"]))
    versions = {"flow_version_ids": [alice.call("POST", f"/api/v1/flows/{flow}/versions/")["id"]]}
    found = alice.call("POST", "/api/v1/variables/detections", json=versions)
    assert found["variables"] == [variable["name"]]


def test_a_connections_token_works_on_both_nodes_until_it_is_revoked(
    since_1_13, alice, bob, n1, n2
):
    """A token that was entered by hand is checked and revoked without a call to its provider."""
    token = uuid.uuid4().hex
    fields = {
        "provider_key": "google",
        "name": f"c{uuid.uuid4().hex}",
        "display_name": "Mail",
        "granted_scopes": ["mail"],
        "executing_identity": {"identity": "user_delegated"},
        "credentials": {"access_token": token},
    }
    id_ = alice.call("POST", "/api/v1/connections", json=fields, via=n1)["id"]
    path = f"/api/v1/connections/{id_}"
    alice.call("PATCH", path, json={"display_name": "Work mail"}, via=n1)
    assert alice.call("POST", f"{path}/health", via=n2)["health"] == "healthy"
    tested = alice.call("POST", f"{path}/test", json={"required_scopes": ["mail"]})
    assert (tested["health"], tested["display_name"]) == ("healthy", "Work mail")
    assert token not in alice.send("GET", "/api/v1/connections").text
    for user, count in ((alice, 1), (bob, 0)):
        (google,) = user.call("GET", "/api/v1/integrations?provider=google")["providers"]
        assert google["connection_count"] == count
    assert bob.send("POST", f"{path}/revoke").status_code == 404
    alice.call("POST", f"{path}/revoke", via=n1)
    assert not alice.call("POST", f"{path}/health", via=n2)["has_credentials"]
    alice.call("DELETE", path)
    assert id_ not in alice.send("GET", "/api/v1/connections").text
