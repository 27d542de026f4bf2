"""`langflow-ha runs`, with the node's program and a real PostgreSQL in place of SSH."""

import io
import json
import shlex
from contextlib import redirect_stderr, redirect_stdout
from types import SimpleNamespace

import pytest
from langflow_ha.cli import app
from langflow_ha.controller.runs import cli, gather
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.node.background_runs import lost
from langflow_ha.node.langflow_exporter.database import PENDING
from typer.testing import CliRunner

from tests.support.job_table import Table


class LocalRemote:
    async def run(self, node, script, timeout):
        if node.name == "down":
            raise RemoteError("no answer")
        with redirect_stdout(io.StringIO()) as out, redirect_stderr(io.StringIO()) as error:
            code = lost.main(shlex.split(script.partition(f"-m {lost.__name__} ")[2]))
        return Completed(code, out.getvalue(), error.getvalue())


@pytest.fixture
def table(job_database, tmp_path, monkeypatch):
    (tmp_path / "runs.secrets").write_text(json.dumps({"database": job_database}))
    nodes = [SimpleNamespace(name=name, groups={"langflow"}) for name in ("down", "up")]
    monkeypatch.setattr(cli, "site_or_exit", lambda *_: SimpleNamespace(nodes=nodes))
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
