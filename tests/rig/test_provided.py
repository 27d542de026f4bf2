"""Ordinary users and visitors use the site's models, variables and MCP servers, and cannot obtain its keys.

The node's outbound proxy is a mock, so no request can reach a real provider.
"""

import json
import uuid

import httpx
import pytest
from langflow_ha.controller.models.script import CHAT_MODEL
from langflow_ha.dev.rig.flows import EMBEDDINGS, MODEL
from langflow_ha.dev.rig.gates import Gates
from packaging.version import Version

from tests.support import rig_provided as site
from tests.support.rig_flows import asking

pytestmark = pytest.mark.rig


@pytest.fixture(autouse=True)
def _nothing_leaves(special):
    before = len(special.rig.proxy.requests)
    for gate in (special.offer.model, special.offer.crm, special.offer.wiki):
        gate.headers.clear()
    yield
    assert special.rig.proxy.requests[before:] == []


@pytest.fixture
def own_server(special):
    """A model server of a user's own."""
    with Gates() as gates:
        yield special.rig.model_gate(gates)
        gates.shutdown()


def build(http, url, flow, **more):
    """Run a flow as the playground does, and return the text of all events."""
    request = {"inputs": {"input_value": "hello"}}
    job = http.post(f"{url}/{flow}/flow", json=request, **more).raise_for_status().json()["job_id"]
    events = http.get(f"{url}/{job}/events?event_delivery=streaming", **more).raise_for_status()
    assert "hidden-" not in events.text
    return events.text


def as_user(user, canvas):
    return build(user.http, f"{user.node.url}/api/v1/build", user.save(canvas), headers=user.bearer)


def as_visitor(owner, canvas):
    flow = owner.save(canvas)
    owner.call("PATCH", f"/api/v1/flows/{flow}", json={"access_type": "PUBLIC"})
    cookies = {"client_id": str(uuid.uuid4())}
    with httpx.Client(timeout=180, trust_env=False, cookies=cookies) as http:
        return build(http, f"{owner.node.url}/api/v1/build_public_tmp", flow)


def answer(events):
    """Return the text of Chat Output, or of the error."""
    found = [json.loads(line) for line in events.splitlines() if line]
    texts = [e["data"]["text"] for e in found if e["event"] == "error"] or [
        e["data"]["text"] for e in found if e["event"] == "add_message"
    ]
    return texts[-1]


def store(user, name, value):
    variable = {"name": name, "value": value, "type": "Generic", "default_fields": []}
    user.call("POST", "/api/v1/variables/", json=variable)


def sent(gate, header="authorization"):
    return {headers.get(header) for headers in gate.headers}


def with_provider(canvas, provider, **metadata):
    (node,) = (n for n in canvas.data["nodes"] if "model" in n["data"]["node"]["template"])
    field = node["data"]["node"]["template"]["model"]
    field["value"] = [field["value"][0] | {"provider": provider, "metadata": {}} | metadata]
    return canvas


def bound(node, field):
    node["data"]["node"]["template"][field]["load_from_db"] = True
    return node


def embedding(rig, **values):
    canvas = rig.canvas()
    model = canvas.add("EmbeddingModel", model=EMBEDDINGS, **values)
    vector = canvas.add(
        "TextEmbedderComponent", embedding_model=model, message=canvas.add("ChatInput")
    )
    canvas.add("ChatOutput", input_value=vector)
    return canvas


def showing(rig, variable):
    canvas = rig.canvas()
    text = bound(canvas.add("TextInput", input_value=variable), "input_value")
    canvas.add("ChatOutput", input_value=text)
    return canvas


def requesting(rig, url, headers):
    canvas = rig.canvas()
    rows = [{"key": name, "value": value} for name, value in headers.items()]
    canvas.add("ChatOutput", input_value=canvas.add("APIRequest", url_input=url, headers=rows))
    return canvas


def calling(rig, server):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("MCPTools", mcp_server=server, tool="look_up"))
    return canvas


def edited(user, kind, field, value):
    """Return a component's fields after the user has changed one in the editor."""
    template = user.components[kind]["template"]
    template = template | {field: template[field] | {"value": value}}
    request = {"code": template["code"]["value"], "template": template}
    request |= {"field": field, "field_value": value}
    return user.call("POST", "/api/v1/custom_component/update", json=request)["template"]


@pytest.mark.core
@pytest.mark.patch(name="site_variables")
def test_a_new_user_finds_the_sites_model_in_the_editor(special):
    user = special.rig.add_user()
    enabled = user.call("GET", "/api/v1/models/enabled_providers")["enabled_providers"]
    assert {"OpenAI Compatible", "Anthropic"} <= set(enabled)
    options = edited(user, "LanguageModelComponent", "model", MODEL)["model"]["options"]
    assert (CHAT_MODEL, "OpenAI Compatible") in {(o["name"], o["provider"]) for o in options}
    assert sent(special.offer.model) == {f"Bearer {site.MODEL_KEY}"}


@pytest.mark.core
@pytest.mark.patch(name="site_keys")
@pytest.mark.parametrize("run", [as_user, as_visitor])
def test_the_sites_model_answers(special, run):
    assert answer(run(special.user, asking(special.rig))) == "You said: hello"
    assert sent(special.offer.model) == {f"Bearer {site.MODEL_KEY}"}


@pytest.mark.slow
def test_the_sites_key_serves_agents_embeddings_and_anthropic(special):
    rig, user = special.rig, special.user
    assert "You said: hello" in as_user(user, asking(rig, "Agent"))
    assert "embeddings" in answer(as_user(user, embedding(rig)))
    assert sent(special.offer.model) == {f"Bearer {site.MODEL_KEY}"}
    assert answer(as_user(user, with_provider(asking(rig), "Anthropic"))) == "Claude answers"
    assert sent(special.offer.anthropic, "x-api-key") == {site.ANTHROPIC_KEY}


@pytest.mark.slow
@pytest.mark.parametrize("run", [as_user, as_visitor])
def test_the_fields_that_the_editor_fills_in_work(special, run):
    for provider, text in (("OpenAI Compatible", "You said: hello"), ("Ollama", "Llama answers")):
        canvas = asking(special.rig)
        options = edited(special.user, "LanguageModelComponent", "model", MODEL)["model"]["options"]
        choice = [next(option for option in options if option["provider"] == provider)]
        fields = edited(special.user, "LanguageModelComponent", "model", choice)
        saved = canvas.data["nodes"][1]["data"]["node"]["template"]
        saved |= {name: fields[name] for name in ("model", "api_key", "ollama_base_url")}
        assert answer(run(special.user, canvas)) == text


@pytest.mark.slow
def test_an_owner_keeps_their_own_model_and_their_visitor_gets_the_sites(special, own_server):
    owner = special.rig.add_user()
    store(owner, "OPENAI_COMPATIBLE_BASE_URL", f"{own_server.url}/v1")
    assert answer(as_user(owner, asking(special.rig))) == "You said: hello"
    assert (len(own_server.requests), special.offer.model.headers) == (1, [])
    assert sent(own_server) <= {None, "Bearer EMPTY"}
    assert answer(as_visitor(owner, asking(special.rig))) == "You said: hello"
    assert (len(own_server.requests), len(special.offer.model.headers)) == (1, 1)


@pytest.mark.core
@pytest.mark.patch(name="required_addresses")
def test_without_an_address_a_visitors_run_fails_and_sends_nothing(special, own_server):
    rig, owner = special.rig, special.rig.add_user()
    store(owner, "VLLM_API_BASE", f"{own_server.url}/v1")
    for canvas in (asking(rig), embedding(rig)):
        events = as_visitor(owner, with_provider(canvas, "vLLM"))
        # The rig makes this gate the default address of OpenAI's client.
        assert rig.gates.gates["no-model"].requests == own_server.requests == []
        assert "The provider vLLM has no address" in answer(events)


@pytest.mark.parametrize("run", [as_user, as_visitor])
def test_a_flow_reads_a_shared_variable(special, run):
    assert answer(run(special.user, showing(special.rig, "GREETING"))) == site.GREETING


def test_a_changed_key_model_and_variable_count_at_once(special, own_server):
    rig, user, node = special.rig, special.user, special.node
    workers = node.workers()
    model = {"provider": "OpenAI Compatible", "url": f"{own_server.url}/v1", "api_key": "hidden-2"}
    try:
        node.provide(
            langflow_models=[model],
            langflow_shared_variables=[{"name": "GREETING", "value": "Welcome back"}],
        )
        assert answer(as_user(user, asking(rig))) == "You said: hello"
        assert (sent(own_server), sent(special.offer.model)) == ({"Bearer hidden-2"}, set())
        assert answer(as_user(user, showing(rig, "GREETING"))) == "Welcome back"
        key = {"Authorization": "Bearer site-key:CRM_KEY"}
        as_user(user, requesting(rig, special.offer.crm.url, key))
        assert site.CRM_KEY not in str(special.offer.crm.headers)
    finally:
        node.provide()
    assert answer(as_user(user, showing(rig, "GREETING"))) == site.GREETING
    assert set(workers) <= set(node.workers())


def test_users_see_shared_variables_without_keys_and_can_only_override_them(special):
    user = special.rig.add_user()
    listed = {each["name"]: each for each in user.call("GET", "/api/v1/variables/")}
    assert listed["GREETING"]["value"] == site.GREETING
    keys = ("CRM_KEY", "MASKED", "OPENAI_COMPATIBLE_API_KEY")
    assert {(listed[name]["value"], listed[name]["is_owner"]) for name in keys} == {(None, False)}
    path = f"/api/v1/variables/{listed['GREETING']['id']}"
    assert "The site provides GREETING" in user.send("DELETE", path).text
    user.call("PATCH", path, json={"id": listed["GREETING"]["id"], "value": "my own"})
    assert answer(as_user(user, showing(special.rig, "GREETING"))) == "my own"
    assert special.rig.database.sql("SELECT name FROM variable WHERE user_id = %s", user.id) == [
        ("GREETING",)
    ]


@pytest.mark.core
@pytest.mark.patch(name="site_keys")
def test_a_shared_key_goes_only_to_its_own_url(special, own_server):
    rig, user, crm = special.rig, special.user, special.offer.crm
    key = {"Authorization": "Bearer site-key:CRM_KEY"}
    as_user(user, requesting(rig, f"{crm.url}/contacts", key))
    assert sent(crm) == {f"Bearer {site.CRM_KEY}"}
    crm.headers.clear()
    for url, headers in (
        (own_server.url, key),
        (crm.url, key | {"Host": "other.example.org"}),
        (crm.url, {"X-Request-ID": "site-key:CRM_KEY"}),
    ):
        assert "CRM_KEY works only at" in as_user(user, requesting(rig, url, headers))
    events = as_user(user, embedding(rig, api_base=f"{own_server.url}/v1"))
    assert "OPENAI_COMPATIBLE_API_KEY works only at" in answer(events)
    assert own_server.headers == crm.headers == []


@pytest.mark.core
@pytest.mark.patch(name="site_keys")
def test_the_models_key_does_not_reach_the_providers_files(special):
    model, key = special.offer.model, {"Authorization": "Bearer site-key:OPENAI_COMPATIBLE_API_KEY"}
    events = as_user(special.user, requesting(special.rig, f"{model.url}/v1/files", key))
    assert model.headers == [] and "only for inference" in events
    assert CHAT_MODEL in as_user(
        special.user, requesting(special.rig, f"{model.url}/v1/models", key)
    )
    assert sent(model) == {f"Bearer {site.MODEL_KEY}"}


@pytest.mark.core
@pytest.mark.patch(name="site_ports")
def test_only_the_provided_port_of_a_host_is_open(special):
    with Gates(site.HOST) as gates:
        other = gates.new().open()
        events = as_user(special.user, requesting(special.rig, other.url, {}))
        gates.shutdown()
    assert other.headers == [] and "SSRF" in events
    as_user(special.user, requesting(special.rig, special.offer.crm.url, {}))
    assert len(special.offer.crm.headers) == 1


@pytest.mark.slow
def test_a_secret_without_a_url_goes_wherever_a_flow_sends_it(special, own_server):
    as_user(special.user, embedding(special.rig, api_base=f"{own_server.url}/v1", api_key="MASKED"))
    assert sent(own_server) == {f"Bearer {site.MASKED_KEY}"}


@pytest.mark.core
@pytest.mark.patch(name="environment_keys")
def test_a_key_from_the_environment_reaches_no_server_of_a_users(special, own_server):
    rig, user, url = special.rig, special.rig.add_user(), f"{own_server.url}/v1"
    for name in ("OPENAI_BASE_URL", "VLLM_API_BASE"):
        store(user, name, url)
    edited(user, "LanguageModelComponent", "model", MODEL)
    update = {"provider": "OpenAI", "model_id": "gpt-4o", "enabled": True}
    user.send("POST", "/api/v1/models/enabled_models", json=[update])
    unknown = {"model_class": "ChatOpenAI", "model_name_param": "base_url"}
    named = {"api_key": "OPENAI_API_KEY"}
    refusals = [
        answer(as_user(user, canvas))
        for canvas in (
            with_provider(asking(rig), "OpenAI"),
            with_provider(asking(rig, **named), "vLLM"),
            embedding(rig, api_base=url, **named),
            with_provider(asking(rig, **named), "Other", name=url, metadata=unknown),
        )
    ]
    assert sent(own_server) == {None}
    assert all("Refusing to send" in text for text in refusals[:3]), refusals
    assert "API key is required" in refusals[3]


def test_a_key_from_the_environment_still_reaches_the_operators_address(special):
    if Version(special.rig.version) >= Version("1.13.1.dev0"):
        pytest.skip("LangFlow itself wants the host in langflow_provider_credential_allowed_hosts")
    gate = special.rig.gates.gates["no-model"]
    as_user(special.user, with_provider(asking(special.rig), "OpenAI"))
    assert sent(gate) == {f"Bearer {site.ENVIRONMENT_KEY}"}
    gate.requests.clear()


@pytest.mark.patch(name="text_embeddings")
def test_openais_default_address_gets_text_to_embed(special):
    gate = special.rig.gates.gates["no-model"]
    as_user(special.user, with_provider(embedding(special.rig), "OpenAI"))
    requests = [gate.requests.pop() for _ in list(gate.requests)]
    assert [request["input"] for request in requests] == [["hello"]]


@pytest.mark.core
@pytest.mark.patch(name="site_mcp_servers")
def test_an_ordinary_user_picks_an_approved_mcp_server_and_sees_no_key(special):
    user = special.user
    listed = user.call("GET", "/api/v2/mcp/servers", params={"action_count": True})
    assert {each["name"]: each["toolsCount"] for each in listed} == {"wiki": 1, "local": 1}
    fields = edited(user, "MCPTools", "mcp_server", {"name": "wiki"})
    assert fields["tool"]["options"] == ["look_up"]
    assert "hidden-" not in json.dumps([fields, user.call("GET", "/api/v2/mcp/servers/wiki")])
    assert "a page" in answer(as_user(user, calling(special.rig, fields["mcp_server"]["value"])))
    assert sent(special.offer.wiki, "x-token") == {site.WIKI_KEY}
    own = {"url": special.offer.wiki.url}
    assert user.send("POST", "/api/v2/mcp/servers/mine", json=own).status_code == 403


@pytest.mark.parametrize("run", [as_user, as_visitor])
def test_a_flow_calls_the_approved_mcp_servers(special, run, own_server):
    rig, user = special.rig, special.user
    elsewhere = {"name": "wiki", "config": {"site_server": "wiki", "url": own_server.url}}
    assert "a page" in answer(run(user, calling(rig, elsewhere)))
    assert own_server.headers == []
    letters = len(site.WIKI_KEY)
    assert f"a token of {letters} letters" in answer(run(user, calling(rig, {"name": "local"})))
