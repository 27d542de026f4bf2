"""LangFlow's log says what failed, and has nothing that users wrote."""

import json

import pytest

pytestmark = [pytest.mark.rig, pytest.mark.core, pytest.mark.patch(name="private_logs")]

CANARY = "canary-of-a-user"


@pytest.fixture
def logged(node):
    start = node.log.stat().st_size
    return lambda: node.log.read_bytes()[start:].decode()


@pytest.mark.parametrize("background", [False, True])
def test_a_failure_is_logged_without_its_input(rig, alice, logged, background):
    canvas = rig.canvas()
    table = canvas.add("TypeConverterComponent", input_data=canvas.add("ChatInput"))
    pattern = f"{{{CANARY}}}"
    parser = canvas.add("ParserComponent", input_data=(table, "dataframe_output"), pattern=pattern)
    canvas.add("ChatOutput", input_value=parser)
    flow = alice.save(canvas)
    if background:
        assert alice.outcome(alice.background(flow, CANARY))["status"] == "failed"
    else:
        assert CANARY in alice.run(flow, CANARY).text
    assert CANARY not in logged()
    (line,) = (json.loads(line) for line in logged().splitlines() if "A component failed" in line)
    ((job,),) = rig.database.sql("SELECT job_id::text FROM job WHERE flow_id = %s", flow)
    names = ("flow_id", "run_id", "component", "error_type")
    assert [line[name] for name in names] == [flow, job, parser["id"], "KeyError"]


def test_a_requests_url_is_not_logged(rig, alice, gate, logged):
    for url in (gate.open().url, "ftp://127.0.0.2"):
        canvas = rig.canvas()
        request = canvas.add("APIRequest", url_input=f"{url}/{CANARY}?api_key={CANARY}")
        canvas.add("ChatOutput", input_value=request)
        alice.run(alice.save(canvas))
    assert len(gate.headers) == 1 and CANARY not in logged()


def test_what_a_component_logs_or_warns_of_is_left_out(rig, logged):
    body = (
        "import logging, warnings; from lfx.log import logger; warnings.warn(text); "
        "logging.getLogger('own').warning('It got %s', text); logger.error(f'It has {text}', what=text)"
    )
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.own_code(body, canvas.add("ChatInput")))
    rig.admin.run(rig.admin.save(canvas), CANARY).raise_for_status()
    assert CANARY not in logged()
    assert "It got [omitted]" in logged() and "It has [omitted]" in logged()
