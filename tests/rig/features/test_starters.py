"""LangFlow's own starter flows on the scripted model. The tests of knowledge and memory bases run three more."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.rig_running import ask, build, last_message, prompts, unique


def test_basic_prompting_sends_its_prompt_and_the_question(alice, model):
    flow = alice.starter("Basic Prompting")
    assert last_message(build(alice, flow, "Hi")) == "You said: Hi"
    (request,) = model.requests
    system, question = (message["content"] for message in request["messages"])
    assert ("GenAI expert" in system, question) == (True, "Hi")


def test_simple_agent_calls_its_tool_and_gives_the_result_to_the_model(alice, model, gate):
    gate.open().answer = lambda *_: ("text/html", "<p>The ferry leaves at nine.</p>")
    question = f"call fetch_content with {json.dumps({'urls': [gate.url]})}"
    answer = ask(alice, alice.starter("Simple Agent"), question)
    assert answer.startswith("The tool returned")
    assert "The ferry leaves at nine." in prompts(model)[-1]


@pytest.mark.patch(name="whole_tables")
def test_the_model_gets_every_row_and_column_of_a_tools_table(alice, model, gate):
    gate.open().answer = lambda path, _: ("text/html", f"<p>Page {path}.</p>")
    pages = range(61)
    request = {"urls": [f"{gate.url}/{page}" for page in pages]}
    ask(alice, alice.starter("Simple Agent"), f"call fetch_content with {json.dumps(request)}")
    table = model.requests[-1]["messages"][-1]["content"]
    assert [page for page in pages if f"Page {page}." not in table] == []
    assert [url for url in request["urls"] if url not in table] == []


def test_an_agent_remembers_a_chat_across_nodes_and_keeps_chats_apart(alice, model):
    flow, chat = alice.starter("Simple Agent"), unique("chat")
    ask(alice, flow, "My boat is green.", session_id=chat)
    assert "My boat is green." in ask(alice, flow, "Which boat?", session_id=chat)
    assert ask(alice, flow, "Which boat?", session_id=unique("chat")) == "You said: Which boat?"


@pytest.mark.patch(name="single_templates")
def test_nodes_that_renew_the_templates_together_leave_one_of_each(rig):
    """Both nodes call the function that a start calls. Two real starts would cost a minute, and might not overlap."""
    renew = (
        "from langflow.initial_setup.setup import create_or_update_starter_projects as renew; "
        "from lfx.interface.components import component_cache; "
        "await renew(component_cache.all_types_dict)"
    )
    canvas = rig.canvas()
    renewed = canvas.own_code(renew, canvas.add("ChatInput"), on_event_loop=True)
    canvas.add("ChatOutput", input_value=renewed)
    flow = rig.admin.save(canvas)
    templates = "SELECT name, id FROM flow WHERE user_id IS NULL ORDER BY name"
    before = rig.database.sql(templates)
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: rig.admin.run(flow, via=node).raise_for_status(), rig.nodes))
    after = rig.database.sql(templates)
    assert [name for name, _ in after] == [name for name, _ in before]
    assert after != before
