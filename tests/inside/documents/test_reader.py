"""The child process and the cache, between processes and on a real PostgreSQL."""

import threading
from datetime import datetime

import pytest
from langflow_ha.controller.bundle.langflow import READERS
from langflow_ha.dev.rig.documents import SCAN, Shown, pdf, workbook
from langflow_ha.inside.database.connection import Connection, statement
from langflow_ha.inside.documents import cache, child, model
from langflow_ha.inside.documents.cache import Cache
from langflow_ha.inside.documents.model import NotReadError, Owner, Request, UnreadableError
from langflow_ha.inside.documents.reader import Reader
from langflow_ha.inside.state import documents as sql

from tests.support.real_postgresql import migrate, query

ALICE, BOB = Owner("alice", "a.pdf"), Owner("bob", "a.pdf")
SECRET = pdf("MARKER")
ROWS = "SELECT owner, file FROM langflow_ha_document ORDER BY 1, 2"


@pytest.fixture
def url(job_database, monkeypatch):
    monkeypatch.setattr(cache, "WAIT_SECONDS", 60)
    migrate(job_database)
    return job_database


@pytest.fixture
def parsed(monkeypatch):
    """The contents for which a process was started."""
    contents, parse = [], child.parse
    monkeypatch.setattr(child, "parse", lambda *job: contents.append(job[0]) or parse(*job))
    return contents


def process(url):
    connection = Connection(url)
    return Reader(Cache(lambda *work: connection.submit(statement(*work))))


def read(reader, content=SECRET, owner=ALICE):
    return reader.text(content, "a.pdf", owner).result().whole


def test_a_document_is_parsed_once_for_each_owner(url, parsed):
    one = process(url)
    together = [one.text(SECRET, "a.pdf", ALICE) for _ in range(5)]
    assert {each.result().whole for each in together} == {"MARKER"}
    assert (read(process(url), owner=Owner("alice", "copy.pdf")), len(parsed)) == ("MARKER", 1)
    assert (read(one, owner=BOB), len(parsed)) == ("MARKER", 2)
    assert read(one, pdf("changed")) == "changed"


def test_a_row_is_useless_without_its_file_and_goes_with_it(url, parsed):
    reader = process(url)
    for owner in (Owner("alice"), ALICE, BOB, Owner()):
        read(reader, owner=owner)
    assert query(url, ROWS) == [("alice", "a.pdf"), ("bob", "a.pdf")]
    read(reader, pdf("other"), Owner("alice", "b.pdf"))
    query(url, "UPDATE langflow_ha_document SET value = (SELECT value FROM langflow_ha_document WHERE file = 'b.pdf')")  # fmt: skip
    assert read(reader) == "MARKER"
    reader.cache.forget(ALICE)
    assert query(url, ROWS) == [("alice", "b.pdf"), ("bob", "a.pdf")]
    reader.cache.forget(Owner("bob"))
    assert query(url, ROWS) == [("alice", "b.pdf")]


def test_a_refusal_is_kept_but_a_timeout_is_not(url, parsed, monkeypatch):
    reader = process(url)
    for _ in range(2):
        with pytest.raises(UnreadableError, match="only pictures"):
            read(reader, pdf(SCAN))
    assert len(parsed) == 1
    with monkeypatch.context() as patch:
        patch.setattr(model, "CLOCK_SECONDS", 0)
        with pytest.raises(NotReadError, match="longer than the limit of 0 s"):
            read(reader)
    assert read(reader) == "MARKER"


def test_a_document_is_read_without_the_database(job_database):
    assert read(process(f"{job_database}_missing")) == "MARKER"


def test_one_owners_documents_leave_a_process_to_the_others(url, monkeypatch):
    go_on, parse = threading.Event(), child.parse
    monkeypatch.setattr(child, "parse", lambda *job: (job[0] == SECRET or go_on.wait()) and parse(*job))  # fmt: skip
    reader = process(url)
    held = [reader.text(pdf(str(number)), "a.pdf", BOB) for number in range(3)]
    try:
        assert reader.text(SECRET, "a.pdf", ALICE).result(60).whole == "MARKER"
    finally:
        go_on.set()
    assert [each.result().whole for each in held] == ["0", "1", "2"]


def test_old_rows_and_those_of_the_largest_owner_are_deleted(url):
    rows = [("a", "", "2 hours"), ("a", "old", "8 days"), ("b", "kept", "6 days")]
    rows += [("c", str(age), f"{age} min") for age in range(3)]
    for number, (owner, file, age) in enumerate(rows):
        insert = "INSERT INTO langflow_ha_document VALUES (%s, %s, %s, '', now() - %s::interval)"
        query(url, insert, (owner, bytes([number]), file, age))
    query(url, sql.FORGET)
    assert len(query(url, ROWS)) == 4
    query(url, sql.FORGET.replace(str(sql.TOTAL_BYTES), "2048"))
    assert query(url, ROWS) == [("b", "kept"), ("c", "0")]


def test_dates_come_back_from_the_process():
    book = workbook({"A": [["day"], [Shown(45322, "d.m.yy")]]})
    found = child.result(child.parse(book, Request("xlsx", table=True)))
    assert found["columns"] == {"day": [datetime(2024, 1, 31)]}


def test_the_process_has_a_memory_limit(monkeypatch):
    lower = "from langflow_ha.inside.documents import model; model.MEMORY_BYTES = 100 * 2**20; from"
    monkeypatch.setattr(child, "_START", child._START.replace("from", lower))
    sparse = workbook({"A": [[1], *[[]] * 300_000, [*[None] * 25, 1]]})
    with pytest.raises(UnreadableError, match="MiB of memory"):
        child.result(child.parse(sparse, Request("xlsx")))


def test_a_new_version_of_any_library_empties_the_cache():
    assert set(READERS) <= set(cache.LIBRARIES.split())
