"""The v1 routes that run a flow: plain, streamed and advanced runs, and webhooks."""

from tests.support.rig_flows import asking, echo, gated
from tests.support.rig_running import ask, events, history, of_kind, text_of, unique


def test_a_run_answers_by_id_and_by_endpoint_name(rig, alice, bob):
    name = unique("echo")
    flow = alice.save(echo(rig), endpoint_name=name)
    assert ask(alice, flow, "Grüße 報告", session_id="a") == "Grüße 報告"
    assert ask(alice, name, "by name", session_id="b") == "by name"
    assert {bob.run(flow).status_code, bob.run(name).status_code} <= {403, 404}
    assert history(alice, flow) == ["Grüße 報告"] * 2 + ["by name"] * 2


def test_a_run_uses_the_flow_as_it_was_last_saved(rig, alice):
    def saying(text):
        canvas = rig.canvas()
        canvas.add("ChatOutput", input_value=canvas.add("TextInput", input_value=text))
        return canvas

    flow = alice.save(saying("first"))
    for text in ("first", "second"):
        alice.call("PATCH", f"/api/v1/flows/{flow}", json={"data": saying(text).data})
        assert [text_of(alice.run(flow, via=node).json()) for node in rig.nodes] == [text] * 2


def test_a_streamed_run_sends_the_models_tokens_and_then_the_result(rig, alice, model):
    flow = alice.save(asking(rig, stream=True))
    found = events(alice.run(flow, "one two three", params={"stream": True}).text)
    tokens = [token["chunk"] for token in of_kind(found, "token")]
    assert len(tokens) > 1
    assert "".join(tokens) == "You said: one two three"
    assert text_of(of_kind(found, "end")[0]["result"]) == "You said: one two three"


def test_an_advanced_run_takes_inputs_for_named_components(rig, alice, bob):
    flow = alice.save(echo(rig))
    inputs = [{"components": ["ChatInput-0"], "input_value": "advanced", "type": "chat"}]
    request = {"inputs": inputs, "outputs": ["ChatOutput-1"]}
    path = f"/api/v1/run/advanced/{flow}"
    assert text_of(alice.call("POST", path, json=request)) == "advanced"
    assert bob.send("POST", path, json=request).status_code in (403, 404)
    assert history(alice, flow) == ["advanced"] * 2


def test_a_tweak_changes_one_run_and_only_a_field_whose_api_toggle_is_on(rig, alice):
    canvas = rig.canvas()
    text = canvas.add("TextInput", input_value="saved")
    text["data"]["node"]["template"]["input_value"]["api_editable"] = True
    canvas.add("ChatOutput", input_value=text)
    path = f"/api/v1/run/{alice.save(canvas)}"
    tweaks = {text["id"]: {"input_value": "tweaked"}}
    assert text_of(alice.call("POST", path, json={"tweaks": tweaks})) == "tweaked"
    assert [text_of(alice.call("POST", path, json={}, via=n)) for n in rig.nodes] == ["saved"] * 2
    closed = {"ChatOutput-1": {"sender_name": "Other"}}
    assert alice.send("POST", path, json={"tweaks": closed}).status_code == 422


def test_a_failed_run_tells_its_owner_why(rig, alice):
    canvas = rig.canvas()
    parser = canvas.add("ParserComponent", input_data=canvas.add("Webhook"), pattern="{")
    canvas.add("ChatOutput", input_value=parser)
    answer = alice.run(alice.save(canvas))
    assert answer.status_code == 500
    assert "Single '{' encountered" in answer.text


def test_the_removed_routes_point_to_their_successor(rig, alice):
    flow = alice.save(echo(rig))
    for method, route in (("POST", "process"), ("POST", "predict"), ("GET", "task")):
        answer = alice.send(method, f"/api/v1/{route}/{flow}")
        assert (answer.status_code, "use /run instead" in answer.text) == (400, True)
    assert history(alice, flow) == []


def test_a_webhook_runs_its_flow_once_and_only_for_its_owner(rig, alice, bob, gate):
    flow = alice.save(gated(rig, gate.open()))
    assert bob.webhook(flow, json={"from": "bob"}).status_code in (403, 404)
    assert alice.webhook(flow, json={}, headers={"x-api-key": ""}).status_code in (401, 403)
    for number, node in enumerate(rig.nodes):
        assert alice.webhook(flow, json={"number": number}, via=node).status_code == 202
    gate.reached(2)
    assert rig.outcomes(flow) == ["completed"] * 2
    assert sorted(request["number"] for request in gate.requests) == [0, 1]


def test_the_live_feed_shows_a_webhooks_run(rig, alice, bob, gate, n2):
    flow, node = alice.save(gated(rig, gate.open())), n2
    path = f"/api/v1/webhook-events/{flow}"
    assert bob.send("GET", path).status_code in (403, 404)
    shown = []
    # The balancer sends a flow's webhooks to the node of its open feed.
    with alice.http.stream("GET", node.url + path) as feed:
        for line in feed.raise_for_status().iter_lines():
            if line == "event: connected":
                alice.webhook(flow, json={"ticket": "T-17"}, via=node).raise_for_status()
            assert line != "event: heartbeat", f"the feed showed only {shown}"
            if line == "event: end":
                break
            shown.append(line)
    assert "event: end_vertex" in shown
    assert "T-17" in "".join(shown)
