"""`langflow-ha runs`, with the node's program and a real PostgreSQL in place of SSH."""

import io
import json
import shlex
from contextlib import redirect_stderr, redirect_stdout
from types import SimpleNamespace
from uuid import uuid4

import pytest
from langflow_ha.cli import app
from langflow_ha.controller.runs import cli, gather
from langflow_ha.controller.site import target
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.inside.state import flows
from langflow_ha.node.background_runs import contained, lost
from langflow_ha.node.langflow_exporter.database import PENDING
from typer.testing import CliRunner

from tests.support.background_runs import REPEATABLE as FLOW
from tests.support.job_table import Table


class LocalRemote:
    async def run(self, node, script, timeout):
        if node.name == "down":
            raise RemoteError("no answer")
        with redirect_stdout(io.StringIO()) as out, redirect_stderr(io.StringIO()) as error:
            code = lost.main(shlex.split(script.partition("langflow-ha-node lost-runs ")[2]))
        return Completed(code, out.getvalue(), error.getvalue())


@pytest.fixture
def table(job_database, tmp_path, monkeypatch):
    (tmp_path / "runs.secrets").write_text(json.dumps({"database": job_database}))
    nodes = [SimpleNamespace(name=name, groups={"langflow"}) for name in ("down", "up")]
    monkeypatch.setattr(target, "site_or_exit", lambda *_: SimpleNamespace(nodes=nodes))
    monkeypatch.setattr(cli, "SshRemote", LocalRemote)
    monkeypatch.setattr(gather, "CONFIGS", tmp_path)
    return Table(job_database)


@pytest.fixture
def job(table):
    job = table.claimed()
    table.sql("UPDATE job SET created_timestamp = now() - interval '1 day'")
    table.settle()
    return job


def runs(*arguments, code=0):
    result = CliRunner().invoke(app, ["runs", *arguments], catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output


def test_a_node_of_an_earlier_kit_is_told_from_a_broken_one(table, monkeypatch):
    async def run(*_, timeout):
        missing = "python: can't open file '/usr/local/bin/langflow-ha-node': [Errno 2]"
        return Completed(2, "", missing)

    monkeypatch.setattr(LocalRemote, "run", run)
    assert "run site.yml" in " ".join(runs("list", code=2).split())


def test_the_list_shows_a_flows_name_as_text(table, job):
    table.sql("UPDATE flow SET name = name || chr(27)")
    shown = runs("list")
    assert job in shown and "[red]Invoices " in shown and "n2: it's gone" in shown


def test_a_retry_queues_the_same_job_once_and_keeps_its_history(table, job):
    assert runs("retry", job.upper()) == f"{job}: queued again\n"
    row = table.row(job)
    assert (row["status"], row["error"], row["finished_timestamp"]) == ("queued", None, None)
    assert table.sql("SELECT 1 FROM job_events") == []
    table.claim()
    assert "not a lost run" in runs("retry", job, code=1)
    table.settle()
    (run,) = json.loads(runs("list", "--json"))["lost"]
    assert [entry["event"] for entry in run["history"]] == ["lost", "retried", "lost"]


def test_the_metrics_count_a_retried_webhook_as_queued_since_its_retry(table, job):
    runs("retry", job)
    ((*_, state, count, age),) = table.sql(PENDING)
    assert (state, count) == ("queued", 1)
    assert 0 < age < table.poll().oldest < 3600


def test_a_stopped_run_can_only_be_dismissed(table, job):
    table.stop(job)
    assert "asked to stop" in runs("retry", "--all", code=1)
    assert json.loads(runs("dismiss", "--all", "--json")) == {"done": [job], "refused": {}}
    assert (runs("list"), table.poll().lost, table.row(job)["status"]) == (
        "No lost runs.\n",
        0,
        "failed",
    )


def test_a_run_that_its_client_sent_again_is_not_retried(table, job):
    table.add("completed", None)
    table.sql("UPDATE job SET dedupe_key = 'key'")
    assert "idempotency key" in runs("retry", job, code=1)


def test_runs_of_a_deleted_flow_are_not_listed(table, job):
    table.sql("DELETE FROM flow")
    assert runs("retry", "--all") == "No lost runs.\n"


def test_bad_input_changes_nothing(table, job):
    assert "either job IDs" in runs("retry", code=2)
    assert "either job IDs" in runs("dismiss", job, "--all", code=2)
    assert "UUID" in runs("retry", "12", code=2)
    assert "lower-case" in runs("list", "--tenant", "A b", code=2)
    assert "down: no answer; up: has no tenant acme" in runs(
        "retry", job, "--tenant", "acme", code=2
    )
    assert table.poll().lost == 1


def listed_flows():
    return json.loads(runs("list", "--json"))["contained_flows"]


def test_an_operator_isolates_pauses_and_releases_a_flow(table):
    for verb, state in (("isolate", "isolated"), ("pause", "paused"), ("isolate", "paused")):
        assert runs(verb, FLOW.upper()) == runs(verb, FLOW)
        assert table.sql(flows.RESTRICTED) == [(FLOW, state)]
    assert f'paused flow "[red]Invoices" of no user ({FLOW}): by an operator' in runs("list")
    for _ in range(2):
        answer = json.loads(runs("release", FLOW, "--json"))
        assert answer == {"done": [FLOW], "refused": {}, "state": ""}
    assert (table.sql(flows.RESTRICTED), listed_flows()) == ([], [])
    assert table.sql("SELECT count(*) FROM langflow_ha_flow") == [(1,)]


def test_the_list_names_the_owner_and_the_component_as_text(table):
    table.incident("If-Else\x1b[2J\n")
    assert f'isolated flow "[red]Invoices" of alice ({FLOW}): If-Else[2J blocked its' in runs(
        "list"
    )
    runs("isolate", FLOW)
    (flow,) = listed_flows()
    assert (flow["isolated_by"], flow["cause"]) == ("operator", "blocked")


def test_cancel_ends_only_the_flows_queued_runs_and_deletes_their_bodies(table, monkeypatch):
    monkeypatch.setattr(contained, "BATCH", 2)
    other, *queued = (table.add("queued", {"langflow_ha": {"kind": "webhook"}}) for _ in range(6))
    table.sql("UPDATE job SET flow_id = job_id WHERE job_id = %s", other)
    kept = {other, table.claimed(), table.add("queued", None)}
    bodies = "SELECT job_id, job_id, 'langflow_ha_webhook', '', now(), now() FROM job"
    table.sql(f"INSERT INTO job_checkpoints {bodies}")
    assert "5 queued runs cancelled" in runs("cancel", FLOW)
    assert {table.row(job)["status"] for job in queued} == {"cancelled"}
    for name in ("job_checkpoints", "langflow_ha_run"):
        assert {job for (job,) in table.sql(f"SELECT job_id::text FROM {name}")} == kept
    assert table.sql("SELECT event_type FROM job_events") == [("run_cancelled",)] * 5
    assert json.loads(runs("cancel", FLOW, "--json"))["cancelled"] == 0


@pytest.mark.parametrize("verb", contained.VERBS)
def test_an_unknown_flow_is_refused(table, verb):
    assert "no flow has this ID" in runs(verb, str(uuid4()), code=1)
    assert "has no tenant acme" in runs(verb, FLOW, "--tenant", "acme", code=2)
    assert table.sql("SELECT 1 FROM langflow_ha_flow") == []


def test_lost_runs_are_listed_before_the_table_of_flows_exists(table, job):
    table.sql("DROP TABLE langflow_ha_flow")
    assert job in runs("list")
    assert "run site.yml" in runs("pause", FLOW, code=2)
