"""What an operator still reads in a reduced line. The rig tests that users' content is gone."""

import errno

import pytest
from langflow_ha.inside.logs.log_lines import without_content

Outage = type("OperationalError", (Exception,), {"__module__": "psycopg"})
JOB = "f60508b1-4ff2-404b-aa1a-45a164a15fb3"


def message(job, error):
    return f"Job {job} failed after {len(job)} tries: {error}"


def raised_in(module, error):
    try:
        exec("raise error", {"__name__": module, "error": error})
    except Exception as caught:
        return caught


def logged(error, module):
    line = {"event": message(JOB, error), "exc_info": error, "name": "private", "count": 3}
    return without_content(line, error, module, message.__code__)


def test_fixed_words_ids_and_numbers_stay():
    line = logged(raised_in("langflow.api.v1", KeyError("private")), "langflow.main")
    assert line["event"] == f"Job {JOB} failed after 36 tries: [omitted]"
    assert line["count"] == 3 and line["traceback"].startswith("KeyError\n")
    assert "private" not in str(line)


def test_an_error_of_the_start_stays_whole():
    line = logged(raised_in("alembic", ValueError("no such column")), "langflow.main")
    assert line["event"].endswith("no such column") and line["exc_info"]


def test_a_migrations_line_stays_whole():
    code, line = compile("", "/venv/langflow/alembic/env.py", "exec"), {"event": "Lock lfha"}
    assert without_content(line, None, "env_py", code) == line


@pytest.mark.parametrize(
    ("module", "error", "shown"),
    [
        ("langflow.api.v1", Outage("down"), "psycopg.OperationalError: down"),
        ("lfx.graph.vertex", Outage("private"), "psycopg.OperationalError"),
        ("lfx.graph.vertex", OSError(errno.ENOSPC, "full", "private"), "OSError: ENOSPC"),
    ],
)
def test_an_outage_keeps_its_reason_unless_a_flow_chose_the_server(module, error, shown):
    line = logged(raised_in(module, error), "langflow.api.v1")
    assert line["traceback"].splitlines()[0] == shown and "private" not in str(line)
