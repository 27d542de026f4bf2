"""The last outputs of components, between processes and on a real PostgreSQL."""

import pickle
import threading
import time
from asyncio import run
from types import SimpleNamespace
from uuid import uuid4

import pytest
from langflow_ha.inside.database.connection import Connection
from langflow_ha.inside.queue import outputs
from langflow_ha.inside.queue.outputs import Outputs, Place
from langflow_ha.inside.state import outputs as sql

from tests.support.real_postgresql import migrate, query
from tests.support.run_queue import FLOW, eventually

PLACE = Place.of(FLOW, "alice", "Prompt-1")
COUNT = "SELECT count(*) FROM langflow_ha_output"


@pytest.fixture
def url(job_database):
    migrate(job_database)
    query(job_database, "INSERT INTO flow VALUES (%s, 'flow')", (FLOW,))
    return job_database


def process(url, secret="secret"):
    return Outputs(Connection(url), secret)


def keep(url, output, place=PLACE, frozen=False):
    (store := process(url)).keep(place, output, frozen=frozen)
    return run(store.find(place))


def test_an_output_reaches_another_process_and_is_encrypted(url):
    process(url).keep(PLACE, {"text": "MARKER"}, frozen=False)
    run(eventually(lambda: query(url, COUNT) == [(1,)]))
    assert run(process(url).find(PLACE)) == {"text": "MARKER"}
    assert b"MARKER" not in bytes(query(url, "SELECT value FROM langflow_ha_output")[0][0])


def test_only_what_was_signed_for_its_place_is_unpickled(url):
    keep(url, "mine")
    assert run(process(url, "another secret").find(PLACE)) is None
    other = Place.of(FLOW, "bob", "Prompt-1")
    query(url, "UPDATE langflow_ha_output SET key = %s", (other.key,))
    assert run(process(url).find(other)) is None
    query(url, "UPDATE langflow_ha_output SET value = %s", (pickle.dumps("planted"),))
    assert run(process(url).find(other)) is None


@pytest.mark.parametrize(
    "output", [threading.Lock(), PLACE, "x" * outputs.MAX_BYTES], ids=["lock", "object", "large"]
)
def test_an_output_that_is_not_stored_leaves_no_older_one(url, output):
    assert (keep(url, "older"), keep(url, {"result": output})) == ("older", None)


def test_a_frozen_output_may_be_larger(url):
    large = "x" * 2 * outputs.MAX_BYTES
    assert keep(url, large, frozen=True) == large


def a_minute_ago():
    """Only for the test's thread. Outputs are ordered by their age, which is exact only to the delay of a statement."""
    return time.monotonic() - 60 * (threading.current_thread() is threading.main_thread())


def test_an_output_is_stored_after_an_outage_unless_there_is_a_newer_one(url, monkeypatch):
    other, late = Place.of(FLOW, "other"), process(url)
    query(url, "ALTER TABLE langflow_ha_output ADD CONSTRAINT away CHECK (length(value) < 200)")
    with monkeypatch.context() as patch:
        patch.setattr(outputs, "time", SimpleNamespace(monotonic=a_minute_ago))
        late.keep(PLACE, "older" * 100, frozen=False)
    late.keep(other, "other" * 100, frozen=False)
    keep(url, "newer")
    query(url, "ALTER TABLE langflow_ha_output DROP CONSTRAINT away")
    run(eventually(lambda: query(url, COUNT) == [(2,)]))
    assert run(process(url).find(PLACE)) == "newer"


def test_an_output_goes_with_its_flow_or_after_an_hour_without_use(url):
    keep(url, "kept")
    keep(url, "of no flow", Place.of(uuid4(), "alice"))
    keep(url, "unused", unused := Place.of(FLOW, "unused"))
    age = "UPDATE langflow_ha_output SET used = used - interval '40 min'"
    query(url, age)
    assert run(process(url).find(PLACE)) == "kept"
    query(url, f"{age} WHERE flow_id = %s", (FLOW,))
    assert run(process(url).find(unused)) is None
    assert len(query(url, sql.FORGET)) == 2
    assert run(process(url).find(PLACE)) == "kept"


def test_above_the_total_the_largest_flow_loses_its_oldest_outputs(url):
    query(url, "INSERT INTO flow VALUES (%s, 'large')", (large := str(uuid4()),))
    places = [PLACE, *(Place.of(large, number) for number in range(4))]
    for place in places:
        keep(url, "x" * 10_000, place)
    query(url, sql.FORGET.replace(str(sql.TOTAL_BYTES), "35000"))
    found = [bool(run(process(url).find(place))) for place in places]
    assert found == [True, False, False, True, True]
