"""The editor's components, own code, and the choice of models."""

import pytest
from langflow_ha.controller.models.script import CHAT_MODEL, EMBEDDING_MODEL
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE, VARIABLES

from tests.support.rig_flows import asking, said

MODELS = "/api/v1/models"


def test_both_nodes_offer_the_same_components(alice, n1, n2):
    first, second = (alice.call("GET", "/api/v1/all", via=node) for node in (n1, n2))
    assert {g: set(names) for g, names in first.items()} == {g: set(n) for g, n in second.items()}
    assert {"Agent", "ChatInput", "File", "Knowledge", "Webhook"} <= set(alice.components)
    assert alice.call("GET", "/api/v1/extensions/events")["events"] == []


def test_only_an_administrator_checks_and_runs_own_code(rig, admin, alice):
    canvas = rig.canvas()
    own = canvas.own_code("text = text.upper()", canvas.add("ChatInput"))
    canvas.add("ChatOutput", input_value=own)
    code = {"code": own["data"]["node"]["template"]["code"]["value"]}
    built = admin.call("POST", "/api/v1/custom_component", json=code)["data"]
    assert (built["display_name"], built["outputs"][0]["method"]) == ("Own Code", "build_output")
    checked = admin.call("POST", "/api/v1/validate/code", json={"code": "import not_installed"})
    assert "not_installed" in str(checked["imports"]["errors"])
    assert "QUIET" in admin.run(admin.save(canvas), "quiet").text
    for route in ("custom_component", "validate/code"):
        assert alice.send("POST", f"/api/v1/{route}", json=code).status_code == 403
    assert "QUIET" not in alice.run(alice.save(canvas), "quiet").text


def test_a_prompts_variables_become_fields(alice):
    node = alice.components["Prompt Template"]
    request = {"name": "template", "template": "To {who} on {what}", "frontend_node": node}
    checked = alice.call("POST", "/api/v1/validate/prompt", json=request)
    assert sorted(checked["input_variables"]) == ["what", "who"]
    assert {"what", "who"} <= set(checked["frontend_node"]["template"])


def test_the_model_field_of_a_component_offers_the_sites_model(alice):
    template = alice.components["LanguageModelComponent"]["template"]
    request = {"code": template["code"]["value"], "template": template, "field": "model"}
    updated = alice.call("POST", "/api/v1/custom_component/update", json=request)
    assert CHAT_MODEL in [option["name"] for option in updated["template"]["model"]["options"]]


def test_the_settings_page_shows_the_sites_provider(alice):
    assert OPENAI_COMPATIBLE in alice.call("GET", f"{MODELS}/providers")
    assert OPENAI_COMPATIBLE in [
        p["provider"] for p in alice.call("GET", f"{MODELS}/provider-descriptors")
    ]
    assert alice.call("GET", f"{MODELS}/enabled_providers")["enabled_providers"] == [
        OPENAI_COMPATIBLE
    ]
    fields = alice.call("GET", f"{MODELS}/provider-variable-mapping")[OPENAI_COMPATIBLE]
    assert [field["variable_key"] for field in fields] == list(VARIABLES[OPENAI_COMPATIBLE])
    (provider,) = alice.call("GET", MODELS, params={"provider": OPENAI_COMPATIBLE})
    assert {model["model_name"] for model in provider["models"]} == {CHAT_MODEL, EMBEDDING_MODEL}
    assert EMBEDDING_MODEL in alice.send("GET", "/api/v1/model_options/embedding").text
    assert "site-key" not in alice.send("GET", "/api/v1/variables/").text


def test_a_provider_is_validated_with_the_entered_key(rig, alice):
    server = rig.model_gate()
    variables = dict(
        zip(VARIABLES[OPENAI_COMPATIBLE], (f"{server.url}/v1", "entered"), strict=True)
    )
    request = {"provider": OPENAI_COMPATIBLE, "variables": variables}
    assert alice.call("POST", f"{MODELS}/validate-provider", json=request)["valid"]
    assert {headers["authorization"] for headers in server.headers} == {"Bearer entered"}


@pytest.mark.kit
def test_a_users_own_provider_serves_only_her(site, rig, bob, model):
    own = rig.add_model(user := site.add_user())
    for asker in (user, bob):
        assert asker.run(asker.save(asking(rig)), asker.name).is_success
    for server, asker in ((own, user), (model, bob)):
        assert [request["messages"][-1]["content"] for request in server.requests] == [asker.name]


def test_a_hidden_model_is_hidden_on_the_other_node_for_that_user(site, bob, n1, n2):
    def offered(user):
        return [o["name"] for o in user.call("GET", "/api/v1/model_options/language", via=n2)]

    user = site.add_user()
    assert CHAT_MODEL in offered(user)
    update = {"provider": OPENAI_COMPATIBLE, "model_id": CHAT_MODEL, "enabled": False}
    user.call("POST", f"{MODELS}/enabled_models", json=[update], via=n1)
    enabled = user.call("GET", f"{MODELS}/enabled_models", via=n2)["enabled_models"]
    assert not enabled[OPENAI_COMPATIBLE][CHAT_MODEL]
    assert CHAT_MODEL not in offered(user)
    assert CHAT_MODEL in offered(bob)


def test_a_default_model_is_one_users_choice(site, bob, n1, n2):
    user, path = site.add_user(), f"{MODELS}/default_model"
    choice = {"model_name": CHAT_MODEL, "provider": OPENAI_COMPATIBLE, "model_type": "language"}
    user.call("POST", path, json=choice, via=n1)
    assert [u.call("GET", path, via=n2)["default_model"] for u in (user, bob)] == [choice, None]
    user.call("DELETE", path, via=n1)
    assert user.call("GET", path, via=n2)["default_model"] is None


def test_a_components_class_and_globals_are_new_in_each_run_and_an_edit_counts_at_once(
    site, rig, admin
):
    def counting(step):
        canvas = rig.canvas()
        count = f"seen = globals().setdefault('seen', []); seen.append(1); type(self).n = getattr(self, 'n', 0) + {step}"
        own = canvas.own_code(
            f"{count}; text = f'{{len(seen)}} {{self.n}}'", canvas.add("ChatInput")
        )
        canvas.add("ChatOutput", input_value=own)
        return canvas

    flow = admin.save(counting(1))
    for step in (1, 7):
        admin.call("PATCH", f"/api/v1/flows/{flow}", json={"data": counting(step).data})
        for node in site.nodes * 2:
            assert f"1 {step}" in said(admin.run(flow, via=node))
