"""Programs that use a site through the real `openai` and `langflow-sdk` clients."""

import json
import uuid

from tests.support.rig_flows import asking, echo
from tests.support.rig_running import history, unique


def test_openai_continues_a_conversation_and_streams(site, rig, alice, bob, model):
    def program(url, owner, stranger, agent, streaming):
        from openai import OpenAI

        def create(key, **request):
            headers = {"x-api-key": key}
            client = OpenAI(base_url=url, api_key="unused", default_headers=headers, max_retries=0)
            return client.responses.create(**request)

        first = create(owner, model=agent, input="My boat is green.")
        more = {"model": agent, "input": "Which boat?", "previous_response_id": first.id}
        stream = create(owner, model=streaming, input="one two three", stream=True)
        return {
            "stream": [event.to_dict(warnings=False) for event in stream],
            "answers": [first.output_text, create(owner, **more).output_text],
            "stranger": create(stranger, **more).error.code,
        }

    flows = (
        alice.save(asking(rig, "Agent", system_prompt="Help.")),
        alice.save(asking(rig, stream=True)),
    )
    found = site.client(program, f"{site.url}/api/v1/", alice.key, bob.key, *flows)
    first, second = found["answers"]
    assert (first, "My boat is green." in second) == ("You said: My boat is green.", True)
    *chunks, end = found["stream"]
    assert "".join(c["delta"].get("content", "") for c in chunks) == "You said: one two three"
    assert end["type"] == "response.completed"
    assert (found["stranger"], len(model.requests)) == ("flow_not_found", 3)


def test_the_sdk_pushes_runs_and_pulls_a_flow(site, rig, alice, bob, tmp_path):
    def program(url, owner, stranger, file):
        from contextlib import suppress

        from langflow_sdk import LangflowClient, LangflowNotFoundError

        client = LangflowClient(url, api_key=owner)
        flow, _ = client.push(file)
        with suppress(LangflowNotFoundError):
            LangflowClient(url, api_key=stranger).run(flow.id, "from Bob")
        return client.run(flow.id, "from the SDK").first_text_output(), client.pull(flow.id)

    flow, file = str(uuid.uuid4()), tmp_path / "flow.json"
    file.write_text(json.dumps({"id": flow, "name": unique("pushed"), "data": echo(rig).data}))
    answer, pulled = site.client(program, site.url, alice.key, bob.key, str(file))
    assert [answer] * 2 == history(alice, flow) == ["from the SDK"] * 2
    assert [node["id"] for node in pulled["data"]["nodes"]] == ["ChatInput-0", "ChatOutput-1"]
