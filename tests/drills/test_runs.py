"""Counted runs: the callback server, the verdict on planned work, and the counts in records and reports."""

from __future__ import annotations

import asyncio
import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import httpx
import pytest
from langflow_ha.drills import record
from langflow_ha.drills.model import Outcome, Queued, Record, Tally
from langflow_ha.drills.report.metrics import exposition
from langflow_ha.drills.report.publish import write_page
from langflow_ha.drills.runs import count, lost
from langflow_ha.drills.terminal import outcome_line

from tests.support.run_cluster import SITE, UNUSED_TLS, Cluster, execute


@pytest.mark.parametrize(
    ("defect", "tally", "failed"),
    [
        ("", Tally(4, 4, 4), []),
        ("drops webhooks", Tally(4, 4, 3, lost=1), ["every accepted run finished"]),
        ("runs twice", Tally(4, 4, 4, twice=1), ["no run executed twice"]),
        ("cuts streams", Tally(4, 4, 4, unanswered=1), ["every run's request was answered"]),
        (
            "false 503",
            Tally(4, 3, 3, refused_but_ran=1),
            ["no run executed after a 503", "every run's request was answered"],
        ),
    ],
)
def test_one_wrong_run_fails_planned_work(defect: str, tally: Tally, failed: list[str]) -> None:
    async def scenario() -> None:
        cluster = Cluster(defect)
        async with cluster.counted_runs() as runs:
            await asyncio.gather(runs.webhook(), runs.background(), runs.sync(), runs.stream())
            await asyncio.gather(*cluster.tasks)
            assert await runs.settle(0) == tally
        checks = count.planned_work_checks(runs.all, 0, outage=False)
        assert [check.name for check in checks if not check.ok] == failed
        lenient = count.planned_work_checks(runs.all, 0, outage=False, may_shed=True)
        shed = any(run.status == 503 for run in runs.all)
        assert [check.name for check in lenient if not check.ok] == (
            failed[:-1] if shed else failed
        )

    asyncio.run(scenario())


@pytest.mark.parametrize(
    ("outcome", "reported"),
    [("failed", "failed"), ("in_progress", "in_progress"), ("", "unknown")],
)
def test_a_run_whose_job_does_not_complete_is_lost(outcome, reported):
    async def scenario():
        cluster = Cluster()
        cluster.outcome = outcome
        async with cluster.counted_runs() as runs:
            run = await runs.background()
            await asyncio.gather(*cluster.tasks)
            assert await runs.settle(0) == Tally(1, 1, 0, lost=1)
        (failed,) = [c for c in count.planned_work_checks(runs.all, 0, outage=True) if not c.ok]
        assert failed.name == "every accepted run finished"
        assert run.ends and run.job in failed.detail and f"job state: {reported}" in failed.detail

    asyncio.run(scenario())


@pytest.mark.parametrize("first", ["in_progress", ""])
def test_settling_waits_for_a_job_to_store_its_result(first):
    async def scenario():
        cluster = Cluster()
        cluster.outcome = first
        async with cluster.counted_runs() as runs:
            run = await runs.background()
            await asyncio.gather(*cluster.tasks)
            asyncio.get_running_loop().call_later(
                0.1, cluster.states.update, {run.job: "completed"}
            )
            assert await runs.settle(60) == Tally(1, 1, 1)
        assert run.state == "completed"

    asyncio.run(scenario())


def test_settling_waits_for_a_run_of_the_chosen_duration() -> None:
    async def scenario() -> None:
        async with Cluster().counted_runs() as runs:
            run = await runs.background(seconds=0.2)
            await execute(f"{runs.callbacks.url}/start", event_id="tick")
            assert await runs.settle(60) == Tally(2, 2, 2)
        assert run.ends[0] - run.starts[0] >= 0.19 and run.ran_on == ["n1"]
        assert runs.tally("schedule").finished == 1

    asyncio.run(scenario())


def test_the_callback_server_counts_no_foreign_or_malformed_request() -> None:
    async def scenario() -> None:
        async with (
            Cluster().counted_runs() as runs,
            httpx.AsyncClient(verify=UNUSED_TLS, trust_env=False) as http,
        ):
            run, url = runs.new("webhook"), runs.callbacks.url
            for target, body in (
                (f"{url}0/start/{run.token}", "{}"),
                (f"{url}/start/unknown", "{}"),
                (f"{url}/start", "["),
                (f"{url}/start", "7"),
                (f"{url}/end", json.dumps({"source": run.token, "error": "timeout"})),
            ):
                assert (await http.post(target, content=body)).status_code == 400
        assert runs.all == [run] and not run.starts and not run.ends

    asyncio.run(scenario())


def test_only_the_drills_own_lost_runs_are_dismissed(monkeypatch: pytest.MonkeyPatch) -> None:
    asked = []

    async def ask(_site: Any, _remote: Any, words: list[str]) -> dict[str, Any]:
        asked.append(words)
        return {"lost": [{"job": "1", "flow": "echo"}, {"job": "2", "flow": "payroll"}]}

    monkeypatch.setattr(lost, "ask", ask)
    asyncio.run(lost.dismiss(SITE, Cluster(), ["echo"]))
    assert asked == [["list"], ["dismiss", "1"]]


def test_counts_reach_every_report_and_older_records_have_none(tmp_path: Path) -> None:
    journal = record.Journal(tmp_path)
    old = {
        "drill": "old",
        "title": "",
        "repetition": 1,
        "site": "s",
        "started": 1,
        "outcome": "passed",
    }
    journal.file.write_text(json.dumps(old))
    new = Record("new", "", 1, "s", 2, Outcome.PASSED, queued=Queued(5, 4, 2.5))
    journal.add(replace(new, tally={"webhook": Tally(9, 9, 7, 2), "stream": Tally(3, 3, 3, 0, 1)}))
    records = journal.read()
    summaries = record.summarise(records)
    for text in (
        outcome_line(records[1]),
        str(record.table(summaries).caption),
        record.markdown(summaries, "s"),
        write_page(journal, "s").read_text("utf-8"),
    ):
        assert "12 accepted, 10 finished, 2 lost, 1 run twice" in text
        assert "4 of 5 queued runs finished, the first started after 2.5 s" in text
    metrics = exposition(records, "s")
    for name, value in {
        "accepted_runs": 12,
        "finished_runs": 10,
        "lost_runs": 2,
        "repeated_runs": 1,
        "queued_start_seconds": 2.5,
    }.items():
        assert f'{name}{{site="s",drill="new",kind=""}} {value}\n' in metrics
        assert f'{name}{{site="s",drill="old"' not in metrics
