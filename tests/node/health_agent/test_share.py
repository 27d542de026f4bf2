"""A worker process probes the share, so the agent never hangs. The number of hung workers is limited."""

from __future__ import annotations

import errno
import os
import sys
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import cast

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from langflow_ha.node.health_agent import gather, share
from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.probing.board import observe
from langflow_ha.node.lib.probing.model import Outcome

from tests.support.health_agent import make


@pytest.fixture
def directory(tmp_path: Path) -> Path:
    """The directory that the agents write to."""
    health = tmp_path / "health"
    health.mkdir()
    return health


@pytest.fixture(autouse=True)
def no_worker_is_left(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Kill every worker, because a hung one does not notice that its test has ended."""
    started: list[share.Worker] = []
    begin = share.Worker.__init__

    def remember(self: share.Worker, command: Sequence[str]) -> None:
        begin(self, command)
        started.append(self)

    monkeypatch.setattr(share.Worker, "__init__", remember)
    yield
    for worker in started:
        worker.give_up()
        worker.process.wait(60)


def written(file: Path) -> float:
    return float(file.read_text("ascii"))


def test_the_probe_writes_a_timestamp_that_other_nodes_can_read(directory: Path) -> None:
    writer = share.Writer(str(directory / "n1"))
    before = time.time()
    writer.write(60)
    first = written(directory / "n1")
    writer.write(60)
    assert before - 0.01 <= first < written(directory / "n1")
    assert (directory / "n1").stat().st_mode & 0o777 == 0o666


def test_one_worker_serves_many_probes(directory: Path) -> None:
    writer = share.Writer(str(directory / "n1"))
    processes = set()
    for _ in range(5):
        writer.write(60)
        assert writer._worker
        processes.add(writer._worker.process.pid)
    assert len(processes) == 1


def test_a_workers_answer_is_read_in_one_piece(
    directory: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A partial answer must not be mistaken for the next one, which would mark the share as dead."""
    monkeypatch.setenv("PYTHONUNBUFFERED", "1")  # as in the agent's unit
    monkeypatch.setattr(share, "_LONGEST_ANSWER", 1)  # simulates a read before the rest has arrived
    worker = share.Worker((sys.executable, "-m", share.__name__, str(directory / "n1")))
    for _ in range(5):
        worker.ask(0)
        assert worker.answer(60) == "0"
        time.sleep(0.02)
        worker.link.setblocking(False)
        with pytest.raises(BlockingIOError):
            worker.link.recv(100)
    worker.give_up()


def test_an_unmounted_share_is_an_error_and_nothing_is_created(
    tmp_path: Path, directory: Path
) -> None:
    directory.rmdir()
    with pytest.raises(ConnectionError, match="it is not mounted"):
        share.Writer(str(directory / "n1")).write(60)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("code", "words"),
    [
        (errno.ESTALE, "mount it again"),
        (errno.EROFS, "is read-only"),
        (errno.ENOSPC, "it is full"),
        (errno.EIO, "Input/output error"),
    ],
)
def test_an_errno_is_explained_in_words(code: int, words: str) -> None:
    assert words in share.explain(OSError(code, os.strerror(code)))


def test_etimedout_from_the_server_is_an_error_and_not_a_worker_timeout() -> None:
    """Python maps ETIMEDOUT to TimeoutError, which could be mistaken for a worker that does not answer."""
    script = ("/bin/sh", "-c", "read x; echo 110 timed out; read x")
    writer = share.Writer("/nowhere", lambda _command: share.Worker(script))
    with pytest.raises(ConnectionError, match="timed out"):
        writer.write(60)


def test_a_worker_that_dies_is_replaced(directory: Path) -> None:
    writer = share.Writer(str(directory / "n1"))
    writer.write(60)
    assert writer._worker
    writer._worker.process.kill()
    writer._worker.process.wait()
    writer.write(60)


def hung(directory: Path) -> Path:
    """A named pipe without a reader, so opening it for writing blocks forever."""
    pipe = directory / "n1"
    os.mkfifo(pipe)
    return pipe


def test_a_write_to_a_hung_share_times_out_and_succeeds_after_recovery(directory: Path) -> None:
    pipe = hung(directory)
    writer = share.Writer(str(pipe))
    for _ in range(3):
        begun = time.monotonic()
        with pytest.raises(TimeoutError):
            writer.write(0.3)
        assert time.monotonic() - begun < 30, "the write ignored its timeout"
    reader = os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)
    pipe.unlink()  # the next write finds an ordinary file
    writer.write(60)
    os.close(reader)


def test_the_probe_of_a_hung_share_times_out(directory: Path) -> None:
    hung(directory)
    settings = make(share={"directory": str(directory.parent)})
    (probe,) = [p for p in gather.probes_for(settings, gather.Network()) if p.check == "share"]
    begun = time.monotonic()
    observation = observe(probe, boottime)
    assert time.monotonic() - begun < probe.pace.timeout + 30, "the write ignored its timeout"
    assert observation.outcome is Outcome.TIMED_OUT


class Fake:
    """A worker whose reaction to a probe is scripted, and which may be unkillable."""

    def __init__(self, does: str, mortal: bool) -> None:
        self.does, self.mortal, self.ended = does, mortal, False
        self.asked_at: float | None = None

    def alive(self) -> bool:
        return not self.ended

    def ask(self, now: float) -> None:
        self.asked_at = now

    def answer(self, _left: float) -> str:
        if self.does == "silence":
            raise TimeoutError
        self.asked_at = None
        self.ended = self.ended or self.does == "dies"
        return {"ok": "0", "error": "30 read-only", "dies": ""}[self.does]

    def give_up(self) -> None:
        self.ended = self.ended or self.mortal


@given(
    st.lists(
        st.tuples(
            st.sampled_from(["ok", "error", "silence", "dies"]),
            st.booleans(),
            st.sampled_from([0.5, 5.0, 40.0]),
        ),
        max_size=30,
    )
)
@settings(deadline=None)
def test_workers_are_limited_to_three_and_every_result_is_accurate(
    history: list[tuple[str, bool, float]],
) -> None:
    """There are at most three workers, killable or not, and only a fresh answer gives OK."""
    now, workers = 0.0, list[Fake]()

    def start(_command: Sequence[str]) -> share.Worker:
        workers.append(Fake(*next_worker))
        return cast(share.Worker, workers[-1])

    writer = share.Writer("/share", start, clock=lambda: now)
    for does, mortal, pause in history:
        now += pause
        next_worker = does, mortal
        for worker in workers:
            worker.does = does
        result = "ok"
        try:
            writer.write(1.0)
        except TimeoutError:
            result = "silence"
        except ConnectionError as error:
            result = "dies" if "died" in str(error) else "error"
        assert result == does
        assert sum(worker.alive() for worker in workers) <= 3
