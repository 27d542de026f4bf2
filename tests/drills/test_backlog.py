"""Slow background runs on a LangFlow node that fails: how they are submitted, and how their outcomes are evaluated."""

from __future__ import annotations

import asyncio
import time
from dataclasses import replace

import pytest
from langflow_ha.drills.catalogue import CATALOGUE
from langflow_ha.drills.clients import backlog as module
from langflow_ha.drills.clients.backlog import (
    SLOW_S,
    BacklogError,
    LangflowBacklog,
    slow_flow,
)
from langflow_ha.drills.judge import Evidence, judge
from langflow_ha.drills.model import Outcome, Tally

from tests.support.run_cluster import NODES, SITE, Cluster

DRILLS = {drill.id: drill for drill in CATALOGUE}


def test_slow_flow_sleeps_after_sending_its_message() -> None:
    (node,) = [n for n in slow_flow()["data"]["nodes"] if n["data"]["type"] == "ChatInput"]
    code = node["data"]["node"]["template"]["code"]["value"]
    compile(code, "slow", "exec")
    assert code.index("send_message") < code.index(f"await asyncio.sleep({SLOW_S})")


@pytest.fixture(autouse=True)
def fast(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("POLL_S", "FULL_S", "OUTLAST_S"):
        monkeypatch.setattr(module, name, 0.01)


def lose_n1(cluster: Cluster, id_: str = "runs-kill", *, callbacks: bool = True) -> Evidence:
    async def scenario() -> Evidence:
        drill = replace(DRILLS[id_], safety_only=True)
        backlog = LangflowBacklog(SITE, cluster, cluster.api)
        try:
            await backlog.fill(drill, ("n1",), cluster.counted_runs if callbacks else None)
            assert backlog.settled == (not backlog.runs)
            at, nobody = time.time(), frozenset[str]()
            cluster.lose("n1")
            cluster.slept.set()
            backlog.after_fault()
            backlog.after_undo()
            found = await backlog.finish(
                Evidence(drill, "t", 1, at, ("n1",), nobody, nobody, at, at, at, 1.0)
            )
            await asyncio.gather(*cluster.tasks, return_exceptions=True)
            return found
        finally:
            await backlog.stop()

    return asyncio.run(scenario())


@pytest.mark.parametrize(("slots", "sent", "queued"), [(5, 20, 5), (7, 25, 4), (1, 20, 17)])
def test_queued_runs_finish_and_executing_runs_are_lost(slots: int, sent: int, queued: int) -> None:
    record = judge(lose_n1(Cluster(slots=slots)))
    assert (record.outcome, record.reason) == (Outcome.PASSED, "")
    assert record.tally == {"background": Tally(sent, sent, sent - slots, slots)}
    assert record.queued and record.queued.accepted == record.queued.finished == queued


@pytest.mark.parametrize(
    ("defect", "reason"),
    [
        ("cancels the queue", "queued runs finished with the same job ID: 5 of 5"),
        ("runs twice", "executed 2 times"),
        ("no fence", "no run was failed while it went on: 5 of 20"),
        ("lists nothing", "runs that died are listed as lost: 5 of 5"),
        ("ignores keys", "a retry found the same run: 5 of 5"),
        ("readers hang", "on other nodes ended: 2 of 2"),
    ],
)
def test_each_defect_fails_the_drill_with_its_reason(defect: str, reason: str) -> None:
    record = judge(lose_n1(Cluster(defect)))
    assert record.outcome is Outcome.FAILED and reason in record.reason


def test_late_runs_and_readers_fail_the_drill() -> None:
    found = lose_n1(Cluster())
    readers = [replace(reader, ended=found.fault_at) for reader in found.readers]
    record = judge(
        replace(found, drill=DRILLS["runs-kill"], fault_at=found.fault_at - 31, readers=readers)
    )
    for reason in ("over budget", "elsewhere in time: 5 of 5", "on other nodes ended: 1 of 2"):
        assert reason in record.reason
    assert record.queued and 31 <= (record.queued.first_start_s or 0) <= (
        record.queued.last_start_s or 0
    )


def test_a_database_fault_must_lose_no_run_on_its_target() -> None:
    assert (
        "runs on healthy nodes finished: 5 of 15"
        in judge(lose_n1(Cluster(), "postgres-freeze")).reason
    )


@pytest.mark.parametrize(
    ("id_", "defect", "outcome", "runs"),
    [
        ("runs-kill", "", Outcome.PASSED, 20),
        ("runs-kill", "cancels the queue", Outcome.FAILED, 20),
        ("postgres-freeze", "", Outcome.PASSED, 0),
    ],
)
def test_drills_run_without_a_callback_server_and_say_so(
    id_: str, defect: str, outcome: Outcome, runs: int
) -> None:
    record = judge(lose_n1(Cluster(defect), id_, callbacks=False))
    assert (record.outcome, record.runs) == (outcome, runs)
    assert record.uncounted and not record.tally


def test_backlog_needs_a_second_langflow_node() -> None:
    cluster = Cluster()
    backlog = LangflowBacklog(replace(SITE, nodes=NODES[:1]), cluster, cluster.api)
    with pytest.raises(BacklogError, match="the only LangFlow"):
        asyncio.run(backlog.fill(DRILLS["runs-kill"], ("n1",), None))


def test_filling_the_backlog_fails_if_runs_never_start(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "BEGIN_S", 0.1)
    with pytest.raises(BacklogError, match="did not begin"):
        lose_n1(Cluster(slots=0))


def test_retries_continue_while_the_database_has_no_primary() -> None:
    cluster = Cluster()
    cluster.refusals = 5
    assert judge(lose_n1(cluster)).reason == "" and cluster.refusals == 0
