"""Reading, comparing and listing flows. molecule/tenants tests the validation with the real LangFlow."""

import sqlite3
from contextlib import closing
from uuid import UUID

import pytest
from langflow_ha.node.flow_report import cli, render, store
from langflow_ha.node.flow_report.model import Flow, ReportError, Verdict

from tests.support.real_postgresql import query

OWNER = f"'{UUID(int=1)}'"
GRAPHS = {
    "crash": '"crash"',
    "nul": r'"\u0000"',
    "large": f'"{"x" * 200}"',
    "removed": '"fails-new"',
    "never ran": '"fails-new fails-old"',
    "repaired": '"fails-old"',
}
ROWS = [
    *(f"'{name}', {OWNER}, NULL, '{graph}'" for name, graph in GRAPHS.items()),
    f"'empty', {OWNER}, false, NULL",
    f"'saved component', {OWNER}, true, NULL",
    "'template', NULL, false, NULL",
]
SQL = f"""
DROP TABLE IF EXISTS flow; DROP TABLE IF EXISTS "user";
CREATE TABLE "user" (id uuid, username text, is_superuser boolean);
CREATE TABLE flow (id uuid, name text, user_id uuid, is_component boolean, data json);
INSERT INTO "user" VALUES ({OWNER}, 'ann', false);
INSERT INTO flow VALUES {", ".join(f"('{UUID(int=n)}', {row})" for n, row in enumerate(ROWS))};
"""
RELEASE = """#!/bin/sh
echo ready
while read -r line; do case $line in
  *crash*) exit 9 ;; *fails-${0##*/}*) echo '["stops", "no"]' ;; *false]) echo '["fine", ""]' ;; *) exit ;;
esac; done
"""


@pytest.fixture(params=["sqlite", "postgresql"])
def flows(request, tmp_path):
    if request.param == "sqlite":
        url = f"sqlite:///{tmp_path}/a?b.db"
        with closing(sqlite3.connect(tmp_path / "a?b.db")) as database:
            database.executescript(SQL)
    else:
        query(url := request.getfixturevalue("job_database"), SQL)
    with closing(store.Store(url)) as opened:
        yield opened


def release(path, script=RELEASE):
    path.write_text(script)
    path.chmod(0o755)
    return str(path)


def test_only_new_failures_count_and_a_bad_row_affects_no_other(flows, tmp_path, monkeypatch):
    monkeypatch.setattr(store, "MAX_CHARACTERS", 100)
    verdicts = cli.compare(flows, release(tmp_path / "new"), release(tmp_path / "old"))
    assert {flow.name: verdict.status for flow, verdict in verdicts.items()} == {
        "crash": "unchecked",
        "nul": "fine",
        "large": "unchecked",
        "removed": "stops",
        "never ran": "broken",
        "repaired": "fine",
        "empty": "fine",
    }


def test_a_release_that_cannot_start_fails_the_report(flows, tmp_path):
    with pytest.raises(ReportError, match=r"exit code 3\): no lfx"):
        cli.compare(flows, release(tmp_path / "new", "#!/bin/sh\necho no lfx >&2; exit 3"), "")


def test_a_missing_database_is_not_an_empty_report(tmp_path):
    with pytest.raises(ReportError, match="cannot list the flows"):
        store.Store(f"sqlite:///{tmp_path}/missing.db")


def test_the_limit_hides_no_blocking_flow_and_names_cannot_add_lines():
    verdicts = [Verdict("fine")] * 3 + [Verdict("stops", "why")] * 2
    flows = {Flow(str(n), "ä\n\x1b", "ann", False): each for n, each in enumerate(verdicts)}
    assert render.lines(flows, 1) == [
        "User ann: 2 will stop, 3 fine",
        r"  will stop: ä\n\x1b (3): why",
        r"  will stop: ä\n\x1b (4): why",
        r"  fine: ä\n\x1b (0)",
        "To list the other 2 flows, set flow_report_limit=0.",
    ]
