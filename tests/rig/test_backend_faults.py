"""What clients and admission control see while Valkey refuses writes or the database is slow."""

import subprocess
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing

import httpx
import psycopg2
import pytest
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.dev.rig.processes import LOOPBACK, wait_for

from tests.support.postgresql import load
from tests.support.rig_flows import asking, echo, gated

pytestmark = pytest.mark.rig
REFUSE, ACCEPT = (f"CONFIG SET min-replicas-to-write {count}" for count in (1, 0))
# Twice the longest wait that counts, because the time that a busy host takes from the worker is deducted.
SLOW_COMMITS = """
CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(2); RETURN NULL; END';
CREATE CONSTRAINT TRIGGER slow AFTER INSERT ON variable INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slow()
"""
FULL_POOL = """
import asyncio, sys
from langflow.services.database.service import create_async_engine
from lfx.utils.async_helpers import run_until_complete

engine = create_async_engine(sys.argv[1], pool_size=1, max_overflow=0, pool_timeout=5)

async def connect():
    await (await engine.connect()).close()

async def main():
    async with engine.connect():
        run_until_complete(connect())
        request = asyncio.create_task(connect())
        await asyncio.sleep(0.1)
        run_until_complete(connect())
        await asyncio.sleep(0.3)
        assert not request.done(), "the pool has grown"
    await request

asyncio.run(main())
"""
FIVE_LOGINS = """
import sys
import langflow
from limits import parse, storage, strategies

limiter = strategies.FixedWindowRateLimiter(storage.storage_from_string(sys.argv[1]))
print(*(limiter.hit(parse("3/hour"), client) for client in "aaaab"))
"""


@pytest.fixture
def valkey(rig):
    yield rig.valkey
    rig.valkey.command(ACCEPT)
    rig.valkey.command("REPLICAOF NO ONE")


def build(user, flow):
    return user.send("POST", f"/api/v1/build/{flow}/flow", json={})


def refuse_writes(valkey, demoted):
    # As its own replica, it stays read-only and keeps its data.
    valkey.command(f"REPLICAOF {LOOPBACK} {valkey.port}" if demoted else REFUSE)


@pytest.mark.patch(name="valkey_outages")
def test_builds_and_logins_outlast_a_change_of_the_master(rig, alice, bob, valkey, gate):
    flow = alice.save(gated(rig, gate.open()))
    refuse_writes(valkey, demoted=True)
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(build, alice, flow)
        login = bob.send("POST", "/api/v1/login", data={"username": bob.name, "password": PASSWORD})
        time.sleep(0.5)
        valkey.command("REPLICAOF NO ONE")
    assert (waiting.result().status_code, login.status_code) == (200, 200)
    gate.reached()
    assert (rig.outcomes(flow), len(gate.requests)) == (["completed"], 1)


@pytest.mark.patch(name="valkey_outages")
@pytest.mark.parametrize("demoted", [False, True])
def test_a_build_gets_503_in_a_longer_outage(rig, alice, valkey, demoted):
    flow = alice.save(echo(rig))
    refuse_writes(valkey, demoted)
    assert build(alice, flow).status_code == 503


@pytest.mark.patch(name="valkey_outages")
def test_a_rate_limit_holds_while_valkey_refuses_writes(node, valkey):
    refuse_writes(valkey, demoted=True)
    url = f"redis://:{PASSWORD}@{LOOPBACK}:{valkey.port}/2"
    argv = [node.venv / "bin/python", "-c", FIVE_LOGINS, url]
    done = subprocess.run(argv, env=node.environment, cwd=node.home, capture_output=True, text=True)
    assert done.stdout.split() == ["True", "True", "True", "False", "True"], done.stderr[-3000:]


@pytest.mark.patch(name="refused_builds")
def test_a_build_runs_only_once_valkey_has_accepted_it(rig, alice, valkey, gate):
    flow = alice.save(gated(rig, gate.open()))
    assert build(alice, flow).status_code == 200
    gate.reached()
    assert rig.outcomes(flow) == ["completed"]
    # The refusal comes late, as from a master that is being demoted.
    valkey.command("CLIENT PAUSE 2000 WRITE")
    with ThreadPoolExecutor() as pool:
        refused = pool.submit(build, alice, flow)
        time.sleep(1.5)
        valkey.command(REFUSE)
    assert (refused.result().status_code, len(gate.requests)) == (503, 1)


@pytest.mark.patch(name="shared_health_checks")
def test_health_checks_do_not_pile_up_behind_the_database(rig, node):
    waiting = "SELECT 1 FROM pg_locks WHERE relation = 'flow'::regclass AND NOT granted"
    with ThreadPoolExecutor(12) as pool, httpx.Client(trust_env=False, timeout=30) as client:
        with rig.database.locked("flow"):
            # Until the shared result has expired.
            time.sleep(1.1)
            checks = [pool.submit(client.get, f"{node.url}/health_check") for _ in range(12)]
            time.sleep(1)
            statements = len(rig.database.sql(waiting))
        assert {check.result().status_code for check in checks} == {200}
    assert 1 <= statements <= 5


@pytest.mark.patch(name="timed_statements")
def test_the_probe_for_lag_waits_while_commits_are_slow(rig, alice):
    def write(_):
        variable = {"name": uuid.uuid4().hex, "value": "a", "type": "Generic", "default_fields": []}
        alice.call("POST", "/api/v1/variables/", json=variable)

    def probe():
        return alice.send("GET", "/health", headers={"cache-control": "no-cache"}).elapsed

    def probe_waits():
        list(pool.map(write, range(48)))
        # Each probe may reach another worker.
        return sorted(probe() for _ in range(3))[1].total_seconds() > 0.1

    rig.database.sql(SLOW_COMMITS)
    try:
        with ThreadPoolExecutor(24) as pool:
            # The delay is a mean of recent commits, so those of earlier tests and background tasks lower it at first.
            wait_for(probe_waits, "a probe that waits")
    finally:
        rig.database.sql("DROP FUNCTION slow CASCADE")


@pytest.mark.patch(name="planned_switchover")
def test_a_switchover_ends_no_transaction_of_a_request(rig, alice, bob, monkeypatch):
    patroni = load("patroni/patroni_drain")
    monkeypatch.setattr(patroni, "ATTEMPT_SECONDS", 60)
    monkeypatch.setattr(patroni, "OLD_SECONDS", 60)
    name, sessions = uuid.uuid4().hex, "FROM pg_stat_activity WHERE usename = 'langflow'"
    variable = {"name": name, "value": "a", "type": "Generic", "default_fields": []}

    def connect(dbname):
        link = psycopg2.connect(rig.database.url, user="admin", dbname=dbname)
        link.autocommit = True
        return link

    def wait_for_a_session_at(event):
        waiting = f"SELECT 1 {sessions} AND wait_event = %s"
        wait_for(lambda: rig.database.sql(waiting, event), f"a session at a lock ({event})")

    with ThreadPoolExecutor() as pool, ExitStack() as gates:
        with rig.database.locked("variable"):
            under_way = pool.submit(alice.send, "POST", "/api/v1/variables/", json=variable)
            wait_for_a_session_at("relation")
            drained = pool.submit(patroni.drain, connect, gates)
            wait_for_a_session_at("advisory")
            later = pool.submit(bob.send, "POST", "/api/v1/variables/", json=variable)
        drained.result()
        assert not later.done()
        # For a moment, no server takes the reconnects.
        with closing(connect("postgres")) as link, link.cursor() as admin:
            admin.execute("ALTER ROLE langflow NOLOGIN")
            try:
                admin.execute(f"SELECT pg_terminate_backend(pid) {sessions}")
                time.sleep(0.5)
            finally:
                admin.execute("ALTER ROLE langflow LOGIN")
    assert (under_way.result().status_code, later.result().status_code) == (201, 201)
    assert rig.database.sql("SELECT count(*) FROM variable WHERE name = %s", name) == [(2,)]


@pytest.mark.slow
@pytest.mark.patch(name="thread_connections")
def test_model_runs_finish_in_a_burst_that_fills_the_pool(rig, alice, model):
    flow = alice.save(asking(rig))
    # As after a switchover, all requests go on at once.
    with ThreadPoolExecutor(60) as pool, rig.database.locked("flow"):
        answers = [pool.submit(alice.run, flow) for _ in range(60)]
        time.sleep(1)
    assert [answer.result().text for answer in answers if answer.result().is_error] == []
    assert len(model.requests) == 60


@pytest.mark.patch(name="thread_connections")
def test_a_helper_thread_neither_waits_for_a_full_pool_nor_enlarges_it(rig, node):
    url = rig.database.url.replace("postgresql:", "postgresql+psycopg:")
    argv = [node.venv / "bin/python", "-c", FULL_POOL, url]
    done = subprocess.run(argv, env=node.environment, cwd=node.home, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr[-3000:]
