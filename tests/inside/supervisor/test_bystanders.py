"""What a frozen worker's scoreboard says of those who wait for it."""

import zlib

import pytest
from langflow_ha.inside.supervisor.accounting import Finding
from langflow_ha.inside.supervisor.bystanders import Notice, notices, waiting_runs
from langflow_ha.inside.supervisor.in_flight import InFlight
from langflow_ha.inside.supervisor.scoreboard import ENTRIES, REASON, Activity, Entry, Scoreboard

BUILD = Entry(is_run=True, flow="flow", job="job", build="build")


@pytest.mark.parametrize(
    ("other", "count"),
    [
        (Entry(reads="build"), 1),
        (Entry(reads="job"), 1),
        (Entry(client=7), 1),
        (Entry(reads="elsewhere"), 2),
        (Entry(is_run=True, flow="flow"), 2),
    ],
)
def test_a_run_and_the_reader_of_its_events_count_once(other, count):
    assert waiting_runs([BUILD, other]) == count


def test_only_the_run_to_blame_and_its_reader_learn_of_the_component():
    blamed = Finding(Activity("job", "flow", "", "If-Else"), "cpu", "computed")
    entries = [BUILD, Entry(reads="build"), BUILD._replace(job="next", build=""), Entry()]
    told = [notice.reason for notice in notices(entries, [blamed], "another run")]
    assert told == [blamed.message] * 2 + ["another run"] * 2


@pytest.mark.parametrize("first", [b"first", b""])
def test_a_compressed_stream_gets_an_error_that_its_client_can_read(first):
    packer = zlib.compressobj(wbits=31)
    sent = first and packer.compress(first) + packer.flush(zlib.Z_SYNC_FLUSH)
    entry = Entry(last_event=f'"{REASON}"', gzip=True, has_body=bool(first))
    answer = Notice(entry, 'a "name"').answer()
    size, _, rest = answer.partition(b"\r\n")
    assert rest[int(size, 16) :] == b"\r\n0\r\n\r\n"
    text = zlib.decompressobj(31).decompress(sent + rest[: int(size, 16)])
    assert text == first + b'"a \\"name\\""'


def test_an_entry_lasts_until_its_request_and_its_build_have_ended():
    in_flight = InFlight(scoreboard := Scoreboard())
    with in_flight.hold(new=True, is_run=True, flow="flow"):
        build = in_flight.take(build="build", job="job", flow="inner")
    assert scoreboard.entries() == [BUILD]
    build.release()
    assert scoreboard.entries() == []


def test_a_full_scoreboard_refuses_no_request():
    in_flight = InFlight(scoreboard := Scoreboard())
    for registration in [in_flight.take(is_run=True) for _ in range(ENTRIES + 1)]:
        registration.release()
    in_flight.take(job="job")
    assert scoreboard.entries() == [Entry(job="job")]
