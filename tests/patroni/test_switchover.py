"""Three members with strict commits, as the kit configures them. The stock cases show what the corrections remove."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from itertools import count, cycle, pairwise

import psycopg2
import pytest
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.inside.database.switchover_gate import PASS

from tests.support.real_patroni import PATIENCE
from tests.support.real_postgresql import query

pytestmark = pytest.mark.patroni
# The archiver outlasts the shutdown checkpoint, as pgBackRest does.
SETTINGS = {
    "loop_wait": 2,
    "synchronous_mode_strict": True,
    "postgresql": {"parameters": {"archive_mode": "on", "archive_command": "sleep 2"}},
}


@pytest.fixture
def members(site):
    """The primary, its synchronous standby and the other standby."""
    first = site.start("n1", **SETTINGS)
    first.wait_for_writes()
    second = site.start("n2", **SETTINGS)
    second.wait_until("sync")
    third = site.start("n3", **SETTINGS)
    third.wait_until("async")
    with first.session() as session:
        session.autocommit = True
        session.cursor().execute("CREATE DATABASE app")
    query(app(first), "CREATE TABLE written (number int)")
    return first, second, third


def app(member):
    return member.url.removesuffix("postgres") + "app"


class Writer:
    """Writes as LangFlow does: it passes the gate, and tries the next member only if it has not begun."""

    def __init__(self, members):
        self.members, self.stop = members, threading.Event()
        self.acknowledged, self.interrupted = {}, []

    def _at_the_primary(self):
        urls, deadline = cycle(map(app, self.members)), time.monotonic() + PATIENCE
        while True:
            try:
                link = psycopg2.connect(next(urls), target_session_attrs="read-write")
                with link:
                    link.cursor().execute(PASS)
            except psycopg2.Error:
                assert time.monotonic() < deadline, "no primary"
                time.sleep(0.02)
            else:
                return link

    def write(self, numbers):
        while not self.stop.is_set():
            with closing(self._at_the_primary()) as link:
                number = next(numbers)
                try:
                    with link:
                        link.cursor().execute("INSERT INTO written VALUES (%s)", (number,))
                        time.sleep(0.15)
                except psycopg2.Error:
                    self.interrupted.append(number)
                else:
                    self.acknowledged[number] = time.monotonic()

    def wait_for_more(self):
        known = len(self.acknowledged)
        wait_for(lambda: len(self.acknowledged) > known + 9, "writes", PATIENCE)


def test_only_a_stock_switchover_interrupts_transactions(members, corrected):
    first, second, _ = members
    writer, numbers = Writer(members), count()
    with ThreadPoolExecutor() as pool:
        writing = [pool.submit(writer.write, numbers) for _ in range(3)]
        try:
            writer.wait_for_more()
            first.switch_over(second)
            second.wait_for_writes()
            writer.wait_for_more()
        finally:
            writer.stop.set()
    assert [each.exception() for each in writing] == [None] * 3
    times = sorted(writer.acknowledged.values())
    print(f"writes paused for {max(b - a for a, b in pairwise(times)):.2f} s")
    assert bool(writer.interrupted) != corrected
    assert {number for (number,) in query(app(second), "TABLE written")} >= set(writer.acknowledged)


@pytest.mark.parametrize("corrected", [True])
def test_the_third_member_succeeds_a_new_primary_with_all_its_writes(site, members):
    first, second, third = members
    first.switch_over(second)
    second.wait_for_writes()
    query(app(second), "INSERT INTO written VALUES (1)")
    began = time.monotonic()
    third.wait_until("sync")
    print(f"a successor {time.monotonic() - began:.2f} s after the first write")
    second.kill()
    site.etcd.revoke_leader()
    third.wait_for_writes()
    assert query(app(third), "TABLE written") == [(1,)]


@pytest.mark.parametrize("corrected", [True])
def test_a_primary_without_standbys_acknowledges_nothing_until_one_is_back(site, members):
    first, second, third = members
    second.kill()
    third.kill()
    wait_for(lambda: "No standbys available" in first.log.read_text(), "Patroni", PATIENCE)
    waiting = "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
    with ThreadPoolExecutor() as pool:
        write = pool.submit(query, app(first), "INSERT INTO written VALUES (1)")
        wait_for(lambda: write.done() or query(first.url, waiting), "the commit", PATIENCE)
        assert not write.done()
        site.start("n3", **SETTINGS)
        write.result(PATIENCE)
