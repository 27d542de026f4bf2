"""The main loop with a fake network and LangFlow, the API client, and the configuration."""

from __future__ import annotations

import json
import threading
import time
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any, ClassVar

import pytest
from langflow_ha.node.background_runs import config, gather
from langflow_ha.node.background_runs.daemon import Daemon
from langflow_ha.node.background_runs.decide import CLOSE, QUEUE
from langflow_ha.node.background_runs.langflow import Closer
from langflow_ha.node.background_runs.model import Closing
from langflow_ha.node.background_runs.snapshot import metrics_text, status_json
from langflow_ha.node.probing.board import Board
from langflow_ha.node.probing.hosts import Suspects
from langflow_ha.node.probing.model import Observation, Outcome
from langflow_ha.node.runtime.strict import ConfigError

from tests.support.background_runs import RAW, make, queued, raw, start
from tests.support.node import check_by_command, with_value

LIMITS = make().limits
CLOSING = Closing("job-1", "user-1", "n2", "LangFlow was restarted")


class FakeCloser:
    """Closes every requested run at the next poll."""

    def __init__(self) -> None:
        self.orders: list[str] = []
        self.done: list[Observation] = []

    def order(self, closings: Iterable[Closing]) -> None:
        self.orders = [closing.job for closing in closings]
        self.done = [Observation(CLOSE, 1.0, Outcome.OK, "ok", found=c) for c in closings]

    def results(self) -> list[Observation]:
        done, self.done = self.done, []
        return done


def test_a_langflow_restart_closes_its_queued_run_and_reports_it(tmp_path: Path) -> None:
    link = tmp_path / "invocation"
    link.symlink_to(start(1))
    settings = make(journal=str(tmp_path / "events"), invocation=str(link))
    now, suspects, closer = 100.0, Suspects(), FakeCloser()
    probes = gather.probes_for(settings, tuple, suspects)
    board = Board(probes, lambda: now)
    daemon = Daemon(settings, board, suspects, closer)

    def step() -> Any:
        nonlocal now
        now += 0.7
        here = str(link.readlink())
        runs = [queued("job-1", "n2", 1), queued("job-2", "n2", accepted_by=f"langflow/{here}/n2")]
        board.post(Observation(QUEUE, now, Outcome.OK, found=tuple(runs)))
        return daemon.step(lambda: now)

    assert step().decision.verdict.close == () and closer.orders == []
    link.unlink()
    link.symlink_to(start(2))
    shown = [step() for _ in range(2)][-1]
    assert closer.orders == ["job-1"] and shown.closed == 1
    assert json.loads(status_json(shown, now))["closed"] == 1
    assert b"langflow_ha_runs_closed_total 1\n" in metrics_text(shown, now)
    daemon.journal.flush(2.0)
    events = [json.loads(line) for line in (tmp_path / "events").read_text().splitlines()]
    (event,) = [event for event in events if event["event"] == "run_closed"]
    assert '"job": "job-1"' in event["detail"] and "was restarted" in event["detail"]


def test_the_invocation_id_is_read_from_systemds_link(tmp_path: Path) -> None:
    link = tmp_path / "invocation:langflow.service"
    assert gather.running_start(link) == ""
    link.symlink_to(start(3))
    assert gather.running_start(link) == start(3)
    link.unlink()
    link.symlink_to("something else")
    assert gather.running_start(link) is None
    link.unlink()
    link.touch()
    assert gather.running_start(link) is None
    assert gather.running_start(tmp_path / "nowhere" / "link") is None, (
        "without systemd's directory, the invocation is unknown"
    )


class Langflow(BaseHTTPRequestHandler):
    """A fake LangFlow that responds with the statuses in `answers` and records the requests."""

    answers: ClassVar[list[int]] = []
    requests: ClassVar[list[tuple[str, str, Any]]] = []

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.requests.append((self.path, self.headers["Authorization"], body))
        self.send_response(self.answers.pop(0) if self.answers else 200)
        self.end_headers()
        self.wfile.write(b'{"message": "Job cancelled"}')

    def log_message(self, *_: Any) -> None:
        """Log nothing."""


@pytest.fixture
def port() -> Iterator[int]:
    Langflow.answers, Langflow.requests = [], []
    server = HTTPServer(("127.0.0.1", 0), Langflow)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield server.server_port
    server.shutdown()
    server.server_close()


def test_a_run_is_stopped_as_its_user_through_the_first_reachable_langflow(
    port: int,
) -> None:
    # 127.0.0.2 has no listener: the first LangFlow is down.
    closer = Closer(["127.0.0.2", "127.0.0.1"], port, lambda u: f"for-{u}", LIMITS, lambda: 5.0)
    result = closer.close(CLOSING)
    assert result.ok and result.found == CLOSING and "127.0.0.1" in result.detail
    assert Langflow.requests == [
        ("/api/v2/workflows/stop", "Bearer for-user-1", {"job_id": "job-1"})
    ]


def test_an_http_error_fails_the_close(port: int) -> None:
    Langflow.answers = [503, 503]
    closer = Closer(["127.0.0.1"], port, str, LIMITS, lambda: 5.0)
    result = closer.close(CLOSING)
    assert not result.ok and "HTTP 503" in result.detail and result.found == CLOSING


def test_only_the_latest_close_requests_are_sent_once_per_retry_interval(port: int) -> None:
    now, called, answer = [5.0], threading.Event(), threading.Event()

    def sign(user: str) -> str:
        called.set()
        assert answer.wait(60)
        return user

    closer = Closer(["127.0.0.1"], port, sign, LIMITS, lambda: now[0])

    def closed(*jobs: str) -> list[str]:
        """Request that these runs be closed, wait for the last, and return all closed runs."""
        closer.order([replace(CLOSING, job=job) for job in jobs])
        done: list[str] = []
        for _ in range(3000):
            found = [result.found for result in closer.results()]
            done += [closing.job for closing in found if isinstance(closing, Closing)]
            if jobs[-1] in done:
                break
            time.sleep(0.01)
        return done

    # While LangFlow hangs on the first run, the reason to close the second goes away.
    for _ in range(3):
        closer.order([CLOSING, replace(CLOSING, job="job-2")])
    assert called.wait(60)
    closer.order([CLOSING])
    answer.set()
    assert closed("job-1", "job-3") == ["job-1", "job-3"]
    now[0] += LIMITS.retry
    assert closed("job-3", "job-1") == ["job-3", "job-1"], (
        "runs that are still queued must be closed again"
    )


changed = partial(with_value, RAW)


@pytest.mark.parametrize(
    ("bad", "message"),
    [
        (changed("node", "n9"), "must be one of the LangFlow nodes"),
        (changed("members.1.name", "n1"), "every name must be unique"),
        (changed("members.2.address", "n3.example"), "must be an IP address"),
        (changed("langflows.0.name", "n9"), "must be one of the members"),
        (changed("langflows.0.ports", []), "needs an address and a port"),
        (changed("langflows.0.addresses", ["x"]), "must be an IP address"),
        (changed("limits.stagger", 0), "must be above 0"),
        (changed("limits.fresh", 1.7), "must be above poll plus timeout"),
        (changed("limits.stall", 8.5), "must be below silent_for"),
        (changed("limits.retry", 2.5), "must not be below limits.call"),
        (changed("limits.silentfor", 2.5), "unknown key"),
    ],
)
def test_an_invalid_configuration_is_rejected(bad: object, message: str) -> None:
    with pytest.raises(ConfigError) as refusal:
        config.parse(bad)
    assert message in str(refusal.value)


@pytest.mark.parametrize(("text", "code"), [(json.dumps(raw()), 0), ("{", 2)])
def test_the_command_validates_a_config_file_with_only_the_standard_library(
    tmp_path: Path, text: str, code: int
) -> None:
    assert check_by_command("runs", tmp_path, text) == code
