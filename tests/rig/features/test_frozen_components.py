"""A frozen component gives its last output again: on every node, and only in its own flow."""

import pytest

from tests.support.rig_flows import asking, said, saying


def frozen(canvas, number):
    canvas.data["nodes"][number]["data"]["node"]["frozen"] = True
    return canvas


def change(user, flow, canvas):
    user.call("PATCH", f"/api/v1/flows/{flow}", json={"data": canvas.data})


@pytest.mark.patch(name="frozen_outputs")
def test_a_frozen_value_is_the_flows_last_on_every_node(rig, n1, n2, alice, bob):
    flow = alice.save(saying(rig, "first"))
    assert said(alice.run(flow, via=n1)) == "first"
    change(alice, flow, saying(rig, "second"))
    assert said(alice.run(flow, via=n2)) == "second"
    change(alice, flow, frozen(saying(rig, "third"), 0))
    assert [said(alice.run(flow, via=node)) for node in (n1, n2)] == ["second"] * 2

    # A duplicate has the same IDs of components.
    for user, canvas in [
        (alice, frozen(saying(rig, "copy"), 0)),
        (bob, frozen(saying(rig, "copy"), 0)),
        (alice, saying(rig, "copy")),
    ]:
        assert said(user.run(user.save(canvas), via=n1)) == "copy"
    assert [said(alice.run(flow, via=node)) for node in (n1, n2)] == ["second"] * 2

    change(alice, flow, saying(rig, "thawed"))
    assert said(alice.run(flow, via=n1)) == "thawed"


@pytest.mark.kit
def test_a_frozen_model_is_asked_once(rig, n1, n2, alice, model):
    flow = alice.save(frozen(asking(rig), 1))
    answers = [said(alice.run(flow, node.name, via=node)) for node in (n1, n2)]
    answers.append(alice.outcome(alice.background(flow, "later"))["output"]["text"])
    assert (answers, len(model.requests)) == (["You said: n1"] * 3, 1)


@pytest.mark.kit
def test_a_frozen_table_is_the_same_on_the_other_node(rig, n1, n2, alice):
    canvas = rig.canvas()
    table = canvas.add("SplitText", data_inputs=canvas.add("ChatInput"))
    canvas.add("ChatOutput", input_value=canvas.add("ParserComponent", input_data=table))
    flow = alice.save(frozen(canvas, 1))
    assert [said(alice.run(flow, node.name, via=node)) for node in (n1, n2)] == ["Text: n1"] * 2
