"""The routes for roles, teams, shares and policies. test_shares.py has the effect of a share; a role has none."""

import uuid

import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import asking, echo

AUTHZ, BUNDLE = "/api/v1/authz", "/api/v1/policy-bundle"


def ids(user, path, **more):
    return [row["id"] for row in user.call("GET", path, **more)]


def test_an_administrator_defines_assigns_and_withdraws_a_role(admin, alice, n1, n2):
    fields = {"name": uuid.uuid4().hex, "permissions": ["flow:read"]}
    assert alice.send("POST", f"{AUTHZ}/roles", json=fields).status_code == 403
    role = admin.call("POST", f"{AUTHZ}/roles", json=fields, via=n1)["id"]
    admin.call("PATCH", f"{AUTHZ}/roles/{role}", json={"permissions": ["flow:write"]}, via=n1)
    assert admin.call("GET", f"{AUTHZ}/roles/{role}", via=n2)["permissions"] == ["flow:write"]
    assignments, fields = f"{AUTHZ}/role-assignments", {"user_id": alice.id, "role_id": role}
    assert alice.send("POST", assignments, json=fields).status_code == 403
    assignment = admin.call("POST", assignments, json=fields)["id"]
    assert ids(alice, assignments) == [assignment]
    admin.call("DELETE", f"{assignments}/{assignment}")
    assert ids(alice, assignments) == []
    admin.call("DELETE", f"{AUTHZ}/roles/{role}")
    assert role not in ids(admin, f"{AUTHZ}/roles")


def test_an_administrator_keeps_a_team(admin, alice, n1, n2):
    fields = {"team_name": "Support", "adom_name": uuid.uuid4().hex}
    assert alice.send("POST", f"{AUTHZ}/teams", json=fields).status_code == 403
    team = admin.call("POST", f"{AUTHZ}/teams", json=fields, via=n1)["id"]
    path, member = f"{AUTHZ}/teams/{team}", {"user_id": alice.id}
    admin.call("PATCH", path, json={"team_name": "Service"}, via=n1)
    assert admin.call("GET", path, via=n2)["team_name"] == "Service"
    assert alice.send("POST", f"{path}/members", json=member).status_code == 403
    admin.call("POST", f"{path}/members", json=member)
    assert [row["user_id"] for row in admin.call("GET", f"{path}/members")] == [alice.id]
    admin.call("DELETE", f"{path}/members/{alice.id}")
    assert admin.call("GET", f"{path}/members") == []
    admin.call("DELETE", path)
    assert team not in ids(admin, f"{AUTHZ}/teams")


def test_only_its_owner_shares_a_flow(rig, alice, bob):
    flow, shares = alice.save(echo(rig)), f"{AUTHZ}/shares"
    fields = {"resource_type": "flow", "resource_id": flow, "scope": "user", "target_id": bob.id}
    assert bob.send("POST", shares, json=fields).status_code in (403, 404)
    share = alice.call("POST", shares, json=fields)["id"]
    change = {"permission_level": "write"}
    assert bob.send("PATCH", f"{shares}/{share}", json=change).status_code in (403, 404)
    alice.call("PATCH", f"{shares}/{share}", json=change)
    assert bob.call("GET", f"{shares}/{share}")["permission_level"] == "write"
    alice.call("DELETE", f"{shares}/{share}")
    assert share not in ids(bob, shares)
    request = {"resource_type": "flow", "resource_ids": [flow]}
    allowed = alice.call("POST", f"{AUTHZ}/me/permissions", json=request)["permissions"]
    assert {"read", "write", "execute"} <= set(allowed[flow])


def test_only_an_administrator_is_offered_administration(since_1_13, admin, alice):
    for user in (admin, alice):
        offered = user.call("GET", f"{AUTHZ}/capabilities")["administration"]
        assert set(offered.values()) == {user is admin}


def test_the_catalog_finds_the_flows_that_use_a_component(admin, alice):
    usage = "/api/v1/catalog-policy/usage"
    assert admin.call("GET", usage)["components"]["Agent"] > 0
    flows = admin.call("GET", f"{usage}/flows", params={"component": "Agent", "limit": 500})[
        "flows"
    ]
    assert "Simple Agent" in [flow["name"] for flow in flows]
    assert alice.send("GET", usage).status_code == 403


@pytest.fixture
def open_policy(site, admin):
    """Restore the policy afterwards. Each node reads it every ten seconds, and at once when it writes it."""
    before = admin.call("GET", BUNDLE)
    yield before
    for node in site.nodes:
        latest = {"expected_revision": admin.call("GET", BUNDLE)["revision"]}
        admin.call("POST", f"{BUNDLE}/rollback/{before['revision']}", json=latest, via=node)
    assert admin.call("GET", BUNDLE)["content_hash"] == before["content_hash"]


def test_a_policy_binds_the_other_node(open_policy, rig, admin, alice, model, n1, n2):
    chat, calculator = alice.save(asking(rig)), rig.canvas()
    calculator.add("CalculatorComponent")
    for route, method, value in (
        ("catalog-policy/components", "PUT", {"blocked": ["CalculatorComponent"]}),
        ("catalog-policy/templates", "PUT", {"blocked": ["blog_writer"]}),
        ("model-provider-policy", "POST", {"approved_provider_ids": ["ollama"]}),
        ("model-provider-policy", "PUT", {"approved_provider_ids": ["vllm"]}),
    ):
        assert alice.send(method, f"/api/v1/{route}", json=value).status_code == 403
        admin.call(method, f"/api/v1/{route}", json=value, via=n1)
        assert value.items() <= admin.call("GET", f"/api/v1/{route}", via=n1).items()
    wait_for(
        lambda: alice.call("GET", "/api/v1/models/providers", via=n2) == ["vLLM"], "the policy"
    )
    assert alice.run(chat, via=n2).is_error
    assert model.requests == []
    blocked = {"name": uuid.uuid4().hex, "data": calculator.data}
    assert alice.send("POST", "/api/v1/flows/", json=blocked, via=n2).is_client_error
    examples = {flow["name"] for flow in alice.call("GET", "/api/v1/flows/basic_examples/", via=n2)}
    assert examples & {"Blog Writer", "Basic Prompting"} == {"Basic Prompting"}


def test_of_two_administrators_changes_to_a_policy_the_later_is_refused(open_policy, admin, n1, n2):
    change = {
        "expected_revision": open_policy["revision"],
        "approved_provider_ids": [],
        "blocked_component_keys": ["CalculatorComponent"],
        "blocked_template_keys": [],
        "reason": "first",
    }
    admin.call("PUT", BUNDLE, json=change, via=n1)
    assert admin.send("PUT", BUNDLE, json=change | {"reason": "second"}, via=n2).status_code == 409
    assert admin.call("GET", f"{BUNDLE}/history", via=n2)["items"][0]["reason"] == "first"


def test_all_integrations_are_allowed_but_none_has_oauth(since_1_13, alice):
    policy = alice.call("GET", "/api/v1/integrations/policy/effective")
    assert {"google", "microsoft", "slack"} <= set(policy["approved_provider_ids"])
    assert alice.call("GET", "/api/v1/connections/oauth/registrations") == {"registrations": []}


def test_the_audit_trail_has_a_deleted_account_and_each_users_own_edits(
    since_1_13, rig, admin, alice, bob
):
    account = {"username": uuid.uuid4().hex, "password": uuid.uuid4().hex}
    user = admin.call("POST", "/api/v1/users/", json=account)["id"]
    deletion = admin.call("DELETE", f"/api/v1/users/{user}")["request_id"]
    for route in ("audits", "audits/export", "authz/audit"):
        assert deletion in admin.send("GET", f"/api/v1/{route}").text
        assert alice.send("GET", f"/api/v1/{route}").status_code == 403
    project = alice.call("POST", "/api/v1/projects/", json={"name": uuid.uuid4().hex})["id"]
    for route, id_ in (("flows/audits", alice.save(echo(rig))), ("projects/audits", project)):
        assert id_ in alice.send("GET", f"/api/v1/{route}").text
        assert id_ not in bob.send("GET", f"/api/v1/{route}").raise_for_status().text
