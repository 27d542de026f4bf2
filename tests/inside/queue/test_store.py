import asyncio
import json
import os
import random
import time
from asyncio import run
from uuid import uuid4

import pytest
from langflow_ha.inside.database.connection import Connection, NotAppliedError, UncertainError
from langflow_ha.inside.queue import store as statements
from langflow_ha.inside.queue.body import Body
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.state import lost, queue

from tests.support.real_postgresql import migrate, query
from tests.support.run_queue import FLOW, KINDS, add, read, store_of, take_claim


async def claim_next(store, held=(), job=None):
    return await store.claim(await store.lanes(), list(held), job)


def claim(store, **options):
    return [found.job] if (found := run(claim_next(store, **options))) else []


def send(store, content=b"{}", feed=False):
    async def chunks():
        for start in range(0, len(content), 7):
            yield content[start : start + 7]

    job, body = str(uuid4()), Body(len(content))
    run(body.read(chunks()))
    run(body.decode(None))
    body.finish({"headers": {}})
    run(store.add_webhook(Run(job, FLOW, user=FLOW), body, {}, feed=feed))
    return job


@pytest.fixture
def lose_answer(monkeypatch):
    """After a call, the next statement commits, but its answer does not arrive."""
    execute = Connection._execute

    def once(*arguments):
        monkeypatch.setattr(Connection, "_execute", execute)
        execute(*arguments)
        raise UncertainError("connection lost")

    return lambda: monkeypatch.setattr(Connection, "_execute", once)


def test_racing_processes_claim_each_run_once(job_database):
    migrate(job_database)
    jobs = [add(job_database, kind=KINDS[n % 2]) for n in range(60)]

    async def consume(store):
        found = []
        while each := await claim_next(store):
            found.append(each.job)
        return found

    async def race():
        return await asyncio.gather(*(consume(store_of(job_database)) for _ in range(6)))

    assert sorted(job for found in run(race()) for job in found) == sorted(jobs)


@pytest.mark.parametrize("seed", range(4))
def test_only_the_current_owner_changes_a_run_in_any_order_of_events(job_database, seed):
    choose = random.Random(seed).choice
    stores = [store_of(job_database) for _ in range(3)]
    expected = {add(job_database): "queued" for _ in range(8)}
    owners, attempts = {}, []
    for event in ["claim", *(choose(["claim", "lose", "finish", "renew"]) for _ in range(40))]:
        if event == "claim":
            store = choose(stores)
            found = list(filter(None, [run(claim_next(store))]))
            assert bool(found) == ("queued" in expected.values())
            for attempt in found:
                assert expected[attempt.job] == "queued"
                expected[attempt.job], owners[attempt.job] = "in_progress", attempt
                attempts.append((store, attempt))
            continue
        # Any earlier attempt may act, like a frozen or partitioned process that comes back.
        store, attempt = choose(attempts)
        owns = owners.get(attempt.job) is attempt
        if event == "lose" and expected[attempt.job] == "in_progress":
            expected[attempt.job], owners[attempt.job] = choose(["queued", "failed"]), None
            take_claim(job_database, attempt.job, expected[attempt.job])
        elif event == "finish":
            run(store.finish(attempt, "completed"))
            expected[attempt.job] = "completed" if owns else expected[attempt.job]
        else:
            assert (not store.renew([attempt])) == (owns and expected[attempt.job] == "in_progress")
            assert bool(run(store.statuses([attempt]))) == owns
        assert read(job_database, attempt.job) == expected[attempt.job]


def test_no_statement_reads_more_in_a_long_queue(job_database):
    """Counts pages, which does not depend on the machine's speed."""
    store, job = store_of(job_database), add(job_database)
    lanes = json.dumps([lane._asdict() for lane in run(store.lanes())])
    values = {
        "lanes": lanes,
        "held": [],
        "job": None,
        "claim": "c",
        "pid": 1,
        "home": "",
        "pool": "",
    }
    values |= {"harmless": True, "jobs": [job], "claims": ["c"]}

    def pages(rows):
        columns = "flow_id, status, created_timestamp, job_metadata"
        copies = f"SELECT gen_random_uuid(), {columns} FROM job, generate_series(1, {rows}) WHERE job_id = '{job}'"
        query(job_database, f"INSERT INTO job (job_id, {columns}) {copies}")
        for text in (queue.LANES, queue.CLAIM, queue.RENEW, lost.OWNED):
            explain = f"SET enable_seqscan = off; EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {text}"
            (((explained,),),) = query(job_database, explain, values)
            yield explained["Plan"]["Shared Hit Blocks"] + explained["Plan"]["Shared Read Blocks"]
        take_claim(job_database, job, "queued")

    short, long = list(pages(10)), list(pages(5000))
    assert all(after <= 2 * before + 10 for before, after in zip(short, long, strict=True)), (
        short,
        long,
    )


def test_runs_that_are_not_due_stay_queued(job_database):
    add(job_database, not_before=time.time() + 600)
    add(job_database, status="cancelled")
    add(job_database, kind=None)
    assert claim(store_of(job_database), held=[add(job_database)]) == []


def test_a_webhook_waits_for_the_process_with_its_live_feed(job_database):
    home, other = store_of(job_database), store_of(job_database)
    first, second = send(home, feed=True), send(home, feed=True)
    assert claim(other) == []
    assert claim(home, job=second) == [second]
    query(job_database, "UPDATE job SET created_timestamp = now() - interval '16 s'")
    assert claim(other) == [first]


def test_a_pool_takes_over_only_from_a_pool_that_executes_nothing(job_database):
    runner = store_of(job_database, pool="runner", takes_over=["worker"])
    jobs = [add(job_database, pool="worker") for _ in range(3)]
    assert claim(store_of(job_database, pool="editor")) == []
    assert claim(store_of(job_database, pool="worker")) == jobs[:1]
    assert claim(runner) == []
    take_claim(job_database, jobs[0], "failed")
    assert claim(runner) + claim(runner) == jobs[1:]


def test_a_claim_whose_answer_was_lost_is_undone(job_database, lose_answer):
    store, job = store_of(job_database), add(job_database)
    lanes = run(store.lanes())
    lose_answer()
    with pytest.raises(UncertainError):
        run(store.claim(lanes, []))
    assert read(job_database, job) == "in_progress"
    assert claim(store) == [job]


def test_a_webhook_whose_answer_was_lost_is_stored_once(job_database, lose_answer):
    lose_answer()
    send(store_of(job_database))
    assert query(job_database, "SELECT count(*) FROM job, job_checkpoints") == [(1,)]


def test_a_webhook_is_refused_for_certain_only_if_it_was_never_sent(tmp_path, monkeypatch):
    monkeypatch.setattr(statements, "STORE_SECONDS", 0)
    with pytest.raises(NotAppliedError):
        send(store_of(f"postgresql:///none?host={tmp_path}"))


def test_a_request_is_stored_as_json_until_its_run_ends(job_database):
    store, content = store_of(job_database), "\"\0 %(job)s '; -- \\ 報告 😀".encode() * 3
    send(store, content)
    ((blob,),) = query(job_database, "SELECT blob FROM job_checkpoints")
    assert json.loads(blob) == {"body": content.decode(), "headers": {}}
    attempt = run(claim_next(store))
    assert attempt.request_bytes == len(blob.encode())
    run(store.finish(attempt, "failed"))
    assert query(job_database, "SELECT blob FROM job_checkpoints") == []


def test_a_job_without_metadata_gets_heartbeats(job_database):
    store, job = store_of(job_database), add(job_database, status="in_progress")
    query(job_database, "UPDATE job SET job_metadata = 'null'")
    run(store.lanes())
    assert store.renew([Run(job, "")]) == []
    assert query(job_database, "SELECT renewed_by FROM langflow_ha_run") == [(os.getpid(),)]


def test_a_paused_run_has_no_owner_and_resumes_anywhere(job_database):
    store, job = store_of(job_database), add(job_database)
    attempt = run(claim_next(store))
    query(job_database, "UPDATE job SET status = 'suspended'")
    run(store.let_go_if_suspended(attempt))
    assert "langflow_ha_run_by" not in read(job_database, job, "job_metadata")
    resumed = """status = 'in_progress', job_metadata = job_metadata || '{"owner": "api"}'"""
    query(job_database, f"UPDATE job SET {resumed}")
    run(store.resume(job, "api"))
    assert claim(store_of(job_database)) == [job]
    run(store.resume(job, "api"))
    assert read(job_database, job) == "in_progress"
