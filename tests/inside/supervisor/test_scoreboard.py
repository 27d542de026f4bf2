"""What the master and a worker tell each other, and how the master sees that the event loop runs."""

import re
import subprocess
import sys

import pytest
from langflow_ha.inside.archive import PACKAGE
from langflow_ha.inside.supervisor.scoreboard import Activity, FromMaster, FromWorker, Scoreboard

# In a process of its own, because the tracker changes asyncio and a signal's handler.
TRACK = """
import asyncio
from langflow_ha.inside.supervisor.scoreboard import Scoreboard
from langflow_ha.inside.supervisor.tracking import Tracker

class OwnHandle(asyncio.Handle):
    _run = asyncio.Handle._run

class OtherLoop(asyncio.SelectorEventLoop):
    def _call_soon(self, callback, args, context):
        self._ready.append(handle := OwnHandle(callback, args, self, context))
        return handle

{}().run_until_complete(Tracker(Scoreboard(), print).install())
"""


def fields(group):
    return [name for name, _ in group._fields_]


@pytest.mark.parametrize(
    ("group", "writers"),
    [(FromMaster, {"supervisor"}), (FromWorker, {"worker", "tracking"})],
    ids=["master", "worker"],
)
def test_each_field_is_written_by_one_process(group, writers):
    owner = r"\b(?:from_master|from_worker|master|own)"
    write = re.compile(rf"{owner}\.(?:{'|'.join(fields(group))})(?:, [\w.]+)* [+|]?= ")
    assert {f.stem for f in PACKAGE.rglob("*.py") if write.search(f.read_text("utf-8"))} == writers


def test_no_field_overlaps_another_part():
    scoreboard = Scoreboard()
    groups = (scoreboard.from_master, scoreboard.from_worker)
    for group in groups:
        for name in fields(group):
            assert not getattr(group, name)
            setattr(group, name, -1)
    assert (scoreboard.abort_request(), list(scoreboard.activities())) == (("", "", False), [])
    scoreboard.request_abort("run", "why", final=True)
    scoreboard.enter(0, 1, Activity("run", "flow", "graph").packed())
    assert {getattr(group, name) for group in groups for name in fields(group)} == {-1, True}


def test_a_worker_does_not_start_on_an_event_loop_whose_progress_is_invisible():
    stock, other = (
        subprocess.run([sys.executable, "-c", TRACK.format(loop)], capture_output=True, text=True)
        for loop in ("asyncio.SelectorEventLoop", "OtherLoop")
    )
    assert (stock.returncode, stock.stderr) == (0, "")
    assert "OtherLoop does not call asyncio.Handle._run" in other.stderr
