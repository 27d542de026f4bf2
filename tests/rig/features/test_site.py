"""The site as a whole."""

from langflow_ha.dev.rig.flows import MODEL


def test_the_nodes_take_turns(alice):
    nodes = [alice.send("GET", "/api/v1/version").headers["x-rig-node"] for _ in range(4)]
    assert nodes in (["n1", "n2"] * 2, ["n2", "n1"] * 2)


def test_a_new_user_can_ask_the_model_on_each_node(site, rig, alice, model):
    canvas = rig.canvas()
    answer = canvas.add("LanguageModelComponent", model=MODEL, input_value=canvas.add("ChatInput"))
    canvas.add("ChatOutput", input_value=(answer, "text_output"))
    flow = alice.save(canvas)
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
