"""What an ordinary user writes into a stock component fills in fields, and reaches nothing of the process."""

import json

import pytest
from langflow_ha.dev.rig.flows import MODEL

pytestmark = [pytest.mark.rig, pytest.mark.core]

# A variable that every node has, with its value.
VARIABLE, CANARY = "LANGFLOW_MIGRATION_LOCK_NAMESPACE", "lfha"
JQ = [{"name": "JQ Expression"}]
TEMPLATES = [
    ("ParserComponent", "input_data", "data_output", "pattern"),
    ("ParserComponent", "input_data", "dataframe_output", "pattern"),
    ("ParseData", "data", "data_output", "template"),
    ("ParseDataFrame", "df", "dataframe_output", "template"),
]


def converting(rig, kind, port, output, **values):
    """A flow that gives a component its input as data or as a table."""
    canvas = rig.canvas()
    source = canvas.add("TypeConverterComponent", input_data=canvas.add("ChatInput"))
    canvas.add("ChatOutput", input_value=canvas.add(kind, **{port: (source, output)}, **values))
    return canvas


def result(user, canvas):
    """Return the text of Chat Output, or the error."""
    answer = user.run(user.save(canvas))
    if not answer.is_success:
        return f"failed: {answer.text}"
    return answer.json()["outputs"][0]["outputs"][0]["results"]["message"]["text"]


def with_outputs(canvas, index, **fields):
    for output in canvas.data["nodes"][index]["data"]["node"]["outputs"]:
        output |= fields
    return canvas


@pytest.mark.patch(name="plain_templates")
@pytest.mark.parametrize(("kind", "port", "output", "field"), TEMPLATES)
def test_a_template_fills_in_fields_and_reads_no_attribute(rig, alice, kind, port, output, field):
    def filled(template):
        return result(alice, converting(rig, kind, port, output, **{field: template}))

    assert "a dot reads an attribute" in filled("{text.__class__.__name__}")
    assert filled("{{{text:>7}}} {text[0]} {text!r:.3}") == "{  hello} h 'he"


@pytest.mark.patch(name="plain_templates")
def test_the_smart_routers_prompt_reads_no_attribute(rig, alice, model):
    canvas = rig.canvas()
    routes, prompt = [{"route_category": "a"}], "{input_text.__class__.__name__}"
    router = canvas.add(
        "SmartRouter", input_text="hello", model=MODEL, routes=routes, custom_prompt=prompt
    )
    output = {"name": "category_1_result", "method": "process_case", "types": ["Message"]}
    router["data"]["node"]["outputs"] = [output | {"selected": "Message"}]
    canvas.add("ChatOutput", input_value=router)
    assert "a dot reads an attribute" in result(alice, canvas)
    assert model.requests == []


@pytest.mark.patch(name="plain_templates")
def test_a_prompt_has_no_huge_width(rig, alice):
    def filled(template):
        canvas = rig.canvas()
        prompt = canvas.add("Prompt Template", template=template, tool_placeholder="hi")
        canvas.add("ChatOutput", input_value=prompt)
        return result(alice, canvas)

    assert "a precision of at most 10000" in filled("{tool_placeholder:>10001}")
    assert filled("{tool_placeholder:->4}") == "--hi"


def test_a_superusers_code_keeps_its_own_templates(rig):
    canvas = rig.canvas()
    body = "own = '{0.imag} {1}'; text = own.format(1j, text)"
    canvas.add("ChatOutput", input_value=canvas.own_code(body, canvas.add("ChatInput")))
    assert "1.0 hello" in result(rig.admin, canvas)


@pytest.mark.patch(name="confined_jq")
@pytest.mark.parametrize(
    ("kind", "port", "values"),
    [("ParseJSONData", "input_value", {}), ("DataOperations", "data", {"operations": JQ})],
)
def test_a_jq_program_reads_only_its_input(rig, alice, tmp_path, kind, port, values):
    def found(query):
        return result(alice, converting(rig, kind, port, "data_output", query=query, **values))

    # For jq, the comment goes on after the backslash. For LangFlow's check, a string begins there.
    hidden = '# \\\n"\n{found: %s} #"'
    assert "env is refused" in found(hidden % f"env.{VARIABLE}")
    assert '"found": null' in found(hidden % f"$ENV.{VARIABLE}")
    (tmp_path / "file.json").write_text(json.dumps(CANARY))
    imported = found(f'import "file" as $file {{search: "{tmp_path}"}}; {{found: $file}}')
    assert "unexpected import" in imported
    assert "HELLO" in found("{found: [.. | strings | ascii_upcase]}")


@pytest.mark.patch(name="code_components")
@pytest.mark.parametrize("name", ["Dotenv", "PoliciesComponent"])
def test_an_ordinary_user_cannot_run_dotenv_or_policies(rig, alice, name):
    canvas = rig.canvas()
    (kind,) = (kind for kind in alice.components if name in kind)
    values = {"dotenv_file_content": f"COPY=${{{VARIABLE}}}"} if name == "Dotenv" else {}
    node = canvas.add(kind, **values)
    node["data"]["node"]["display_name"] = "Renamed"
    if not values:
        node["data"]["node"]["template"]["enabled"]["value"] = False
    request = {"output_type": "debug"}
    answer = alice.send("POST", f"/api/v1/run/{alice.save(canvas)}", json=request)
    assert not answer.is_success and "execution" in answer.text, answer.text


@pytest.mark.patch(name="output_methods")
@pytest.mark.parametrize("method", ["_clean_args", "get_vertex"])
def test_an_output_cannot_name_an_internal_method(rig, alice, method):
    canvas = converting(rig, "ParserComponent", "input_data", "data_output")
    assert f"{method} is internal" in result(alice, with_outputs(canvas, 2, method=method))
