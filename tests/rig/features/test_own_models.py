"""A user's own model servers and keys beside the site's, entered as the editor does."""

import pytest
from langflow_ha.dev.rig.flows import EMBEDDINGS, MODEL
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import asking, echo

VARIABLES = "/api/v1/variables/"
COMPATIBLE = "OpenAI Compatible"
URL, KEY = "OPENAI_COMPATIBLE_BASE_URL", "OPENAI_COMPATIBLE_API_KEY"
ADDRESSES = {COMPATIBLE: URL, "vLLM": "VLLM_API_BASE", "OpenAI": "OPENAI_BASE_URL"}
SENTENCE = "Grüße from the 報告 desk."


def listed(user):
    return {each["name"]: each for each in user.call("GET", VARIABLES)}


def enter(user, **typed):
    """Save as Settings > Model Providers does: by the IDs that it listed before, and the key last."""
    known = listed(user)
    for name, value in typed.items():
        if id_ := known.get(name, {}).get("id"):
            user.call("PATCH", VARIABLES + id_, json={"id": id_, "value": value})
        else:
            kind = "Credential" if name.endswith("KEY") else "Generic"
            variable = {"name": name, "value": value, "type": kind, "default_fields": []}
            user.call("POST", VARIABLES, json=variable)


def keys_sent(user, *gates, provider=COMPATIBLE, rig):
    """Ask the model on each node, and return the keys that each server got."""
    canvas = asking(rig)
    (node,) = (n for n in canvas.data["nodes"] if "model" in n["data"]["node"]["template"])
    node["data"]["node"]["template"]["model"]["value"] = [MODEL[0] | {"provider": provider}]
    flow = user.save(canvas)
    for gate in gates:
        gate.headers.clear()
    for node in rig.nodes:
        assert "You said: hello" in user.run(flow, via=node).text
    return [{h.get("authorization", "").removeprefix("Bearer ") for h in g.headers} for g in gates]


@pytest.mark.patch(name="site_variables")
def test_an_own_key_is_used_at_the_address_that_the_editor_showed(site, rig, bob):
    user = site.add_user()
    enter(user, **{KEY: "first"})
    enter(user, **{KEY: "mine"})
    assert keys_sent(user, site.model, rig=rig) == [{"mine"}]
    assert keys_sent(bob, site.model, rig=rig) == [{"site-key"}]
    assert not rig.database.sql("SELECT 1 FROM variable WHERE value = 'mine'")
    # The button Disconnect.
    for each in (listed(user)[name] for name in (URL, KEY)):
        user.call("DELETE", VARIABLES + each["id"])
    assert keys_sent(user, site.model, rig=rig) == [{"site-key"}]


@pytest.mark.patch(name="site_variables")
@pytest.mark.parametrize("key", [{KEY: "mine"}, {}], ids=["with a key", "without"])
def test_an_own_address_never_gets_the_sites_key(site, rig, key):
    user, own = site.add_user(), rig.model_gate()
    enter(user, **{URL: f"{own.url}/v1"}, **key)
    assert "site-key" not in str(own.headers)
    at_home, at_the_site = keys_sent(user, own, site.model, rig=rig)
    assert (at_home - {"", "EMPTY"}, at_the_site) == (set(key.values()), set())


@pytest.mark.patch(name="site_variables")
def test_the_sites_variable_cannot_be_emptied_or_deleted(site, rig):
    user = site.add_user()
    id_ = listed(user)[KEY]["id"]
    for method, change in (("DELETE", None), ("PATCH", {"id": id_, "value": ""})):
        answer = user.send(method, VARIABLES + id_, json=change)
        assert (answer.status_code, f"The site provides {KEY}" in answer.text) == (400, True)
    assert keys_sent(user, site.model, rig=rig) == [{"site-key"}]


@pytest.mark.patch(name="model_addresses")
@pytest.mark.parametrize(
    ("provider", "entered", "root"),
    [
        ("vLLM", "", "v1"),
        (COMPATIBLE, "/v1beta/openai/", "v1beta/openai"),
        (COMPATIBLE, "/api/v4", "api/v4"),
        (COMPATIBLE, "/v2/team", "v2/team/v1"),
        (COMPATIBLE, "/v1/openai/v1", "v1/openai/v1"),
    ],
)
def test_the_list_of_models_and_runs_find_the_same_api(site, rig, provider, entered, root):
    user, own, paths = site.add_user(), rig.model_gate(), set()
    scripted = own.answer

    def answer(path, request):
        paths.add(path)
        return scripted("v1" + path.removeprefix(root), request)

    own.answer = answer
    enter(user, **{ADDRESSES[provider]: own.url + entered})
    user.call("GET", "/api/v1/models", params={"provider": provider})
    keys_sent(user, provider=provider, rig=rig)
    assert paths == {f"{root}/models", f"{root}/chat/completions"}


def embedder(site, provider):
    """Return a new user, their embedding server, and its model."""
    user, own = site.add_user(), site.rig.model_gate()
    enter(user, **{ADDRESSES[provider]: f"{own.url}/v1"})
    if provider == "OpenAI":
        enter(user, OPENAI_API_KEY="mine")
    own.requests.clear()
    return user, own, EMBEDDINGS[0] | {"provider": provider}


def inputs(gate):
    return [each for request in gate.requests for each in request.get("input", ())]


def embed(rig, user, text, kind="EmbeddingModel", **values):
    canvas = rig.canvas()
    model, message = canvas.add(kind, **values), canvas.add("ChatInput")
    vector = canvas.add("TextEmbedderComponent", embedding_model=model, message=message)
    canvas.add("ChatOutput", input_value=vector)
    answer = user.run(user.save(canvas), text)
    assert answer.status_code == 200, answer.text


@pytest.mark.patch(name="text_embeddings")
@pytest.mark.parametrize("provider", ["vLLM", "OpenAI"])
def test_an_embedding_server_gets_text_from_flows_and_both_kinds_of_bases(site, rig, provider):
    user, own, model = embedder(site, provider)
    before = len(rig.proxy.requests)
    embed(rig, user, SENTENCE, model=[model])
    assert inputs(own) == [SENTENCE]
    chosen = {"embedding_provider": provider, "embedding_model": model["name"]}
    request = chosen | {"name": "notes", "model_selection": model}
    base = user.call("POST", "/api/v1/knowledge_bases", json=request)["dir_name"]
    files = {"files": ("a.txt", b"A line of a document.")}
    user.call("POST", f"/api/v1/knowledge_bases/{base}/ingest", files=files)
    wait_for(lambda: "A line of a document." in inputs(own), "the document's text", 45)
    flow = user.save(echo(rig))
    user.call(
        "POST", "/api/v1/memories", json=chosen | {"name": "m", "flow_id": flow, "threshold": 1}
    )
    user.call(
        "POST", f"/api/v1/run/{flow}", json={"input_value": "A line of a chat.", "session_id": "s"}
    )
    wait_for(lambda: "A line of a chat." in str(inputs(own)), "the chat's text", 45)
    assert rig.proxy.requests[before:] == []


@pytest.mark.patch(name="text_embeddings")
def test_a_long_text_is_still_split_and_no_character_is_lost(site, rig):
    user, own, model = embedder(site, "vLLM")
    text = "𠮷野家" * 3000
    embed(rig, user, text, model=[model])
    assert len(inputs(own)) > 1 and "".join(inputs(own)) == text
