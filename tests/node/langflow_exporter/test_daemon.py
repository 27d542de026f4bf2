"""The exporter's interfaces: configuration, database and metrics."""

from __future__ import annotations

import re
import subprocess
import sys
import time
import types
from itertools import count
from typing import Any

import pytest
from langflow_ha.node.langflow_exporter import config
from langflow_ha.node.langflow_exporter.daemon import Reader
from langflow_ha.node.langflow_exporter.database import Database
from langflow_ha.node.langflow_exporter.model import Pending, Poll, Question
from langflow_ha.node.langflow_exporter.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.lib.strict import ConfigError

from tests.support.langflow_exporter import Server, make, raw, run
from tests.support.promtool import PROMTOOL


@pytest.mark.parametrize(
    ("change", "words"),
    [
        ({"limits": {"share": 2.0}}, "limits.share"),
        ({"limits": {"window": 5.0}}, "limits.window"),
        ({"limits": {"runs": 0}}, "limits.runs"),
        ({"listen_addresses": ["localhost"]}, "listen_addresses"),
        ({"listen_addresses": []}, "listen_addresses"),
        ({"surprise": 1}, "unknown key"),
    ],
)
def test_bad_configurations_are_refused(change: dict[str, Any], words: str) -> None:
    bad = raw(**change.pop("limits", {})) | change
    with pytest.raises(ConfigError, match=words):
        config.parse(bad)


def rendered(server: Server) -> str:
    return metrics_text(Snapshot(server.config, server.state), 60.0).decode()


@pytest.fixture
def busy() -> Server:
    server = Server(make())
    server.add(
        run(1, 20, seconds=0.2), run(2, 21, seconds=4.0), run(3, 22, ok=False, seconds=999.0)
    )
    server.add(run(4, 23, "f2", name='say "hi"\\\n'))
    server.pending = (
        Pending("f1", "Flow f1", "queued", 3, 40.0),
        Pending("f1", "Flow f1", "running", 1, 90.0),
    )
    server.live(0, 60)
    return server


def test_metrics_have_the_expected_values_and_escaped_labels(busy: Server) -> None:
    lines = rendered(busy).splitlines()
    flow = 'flow_id="f1",flow="Flow f1"'
    for line in (
        f'langflow_runs_total{{{flow},result="success"}} 2',
        f'langflow_runs_total{{{flow},result="error"}} 1',
        f"langflow_run_tokens_total{{{flow}}} 30",
        f"langflow_throughput{{{flow}}} 0.01",
        f"langflow_error_rate{{{flow}}} {1 / 3:.15g}",
        f"langflow_success_rate{{{flow}}} {2 / 3:.15g}",
        f'langflow_run_duration_seconds_bucket{{{flow},le="0.15"}} 0',
        f'langflow_run_duration_seconds_bucket{{{flow},le="0.2"}} 1',
        f'langflow_run_duration_seconds_bucket{{{flow},le="300"}} 2',
        f'langflow_run_duration_seconds_bucket{{{flow},le="+Inf"}} 3',
        f"langflow_run_duration_seconds_sum{{{flow}}} 1003.2",
        f"langflow_run_duration_seconds_count{{{flow}}} 3",
        f'langflow_runs_pending{{{flow},state="queued"}} 3',
        "langflow_oldest_queued_run_seconds 40",
        "langflow_exporter_up 1",
        "langflow_exporter_flows 2",
    ):
        assert line in lines
    assert r'flow="say \"hi\"\\\n"' in rendered(busy)


def test_promtool_accepts_the_metrics(busy: Server) -> None:
    done = subprocess.run(
        [PROMTOOL, "check", "metrics"],
        input=rendered(busy),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_without_recent_runs_throughput_is_zero_and_rates_are_omitted(busy: Server) -> None:
    busy.live(60, 600)
    text = rendered(busy)
    assert re.search(r"^langflow_throughput\{.*\} 0$", text, re.M)
    assert not re.search(r"^langflow_(error|success)_rate\{", text, re.M)


def test_a_database_error_shows_in_the_metrics_and_the_status() -> None:
    server = Server(make())
    server.error = "no route"
    server.live(0, 5)
    assert "langflow_exporter_up 0" in rendered(server).splitlines()
    assert "langflow_exporter_look_age_seconds inf" in rendered(server).splitlines()
    assert b"no route" in status_json(Snapshot(server.config, server.state), 1.0)


def test_gauges_are_omitted_after_a_failed_poll_but_counters_stay(busy: Server) -> None:
    """Another exporter may have current values, and queries take the maximum."""
    present = ("runs_pending{", "oldest_queued_run_seconds ", "throughput{", "error_rate{")
    assert all(f"\nlangflow_{name}" in rendered(busy) for name in present)
    busy.error = "no route"
    busy.live(60, 80)
    assert not any(f"\nlangflow_{name}" in rendered(busy) for name in present)
    assert 'langflow_runs_total{flow_id="f1",flow="Flow f1",result="success"} 2' in rendered(busy)
    busy.error = ""
    busy.live(80, 100)
    assert all(f"\nlangflow_{name}" in rendered(busy) for name in present)


def test_the_exporter_is_down_before_the_first_poll() -> None:
    lines = rendered(Server(make())).splitlines()
    assert "langflow_exporter_up 0" in lines
    assert "langflow_oldest_queued_run_seconds 0" not in lines


class Driver:
    """A fake PostgreSQL driver that records its queries."""

    def __init__(self) -> None:
        self.has_tables = True
        self.size = 0
        self.broken = False
        self.queries: list[tuple[str, tuple[object, ...]]] = []
        self.connections = self.closed = 0
        self.options = ""

    def connect(self, _url: str, *, options: str) -> Driver:
        self.options = options
        self.connections += 1
        return self

    def cursor(self) -> Driver:
        return self

    def __enter__(self) -> Driver:
        return self

    def __exit__(self, *_: object) -> None:
        return None

    def execute(self, statement: str, values: tuple[object, ...] = ()) -> None:
        if self.broken:
            raise sys.modules["psycopg2"].Error("the server\n closed the connection")
        self.queries.append((statement, values))

    def fetchone(self) -> tuple[bool, float, int]:
        return self.has_tables, 1000.0, self.size

    def fetchall(self) -> list[tuple[object, ...]]:
        if "FROM trace" in self.queries[-1][0]:
            return [("r1", "f1", "Flow", 990.0, 0.4, True, 3)]
        return [("f1", "Flow", "queued", 2, 7.0)]

    def close(self) -> None:
        self.closed += 1


@pytest.fixture
def driver(monkeypatch: pytest.MonkeyPatch) -> Driver:
    found = Driver()
    module: Any = types.ModuleType("psycopg2")
    module.connect, module.Error = found.connect, type("Error", (Exception,), {})
    monkeypatch.setitem(sys.modules, "psycopg2", module)
    return found


def database() -> Database:
    return Database("postgresql://u:p@h/d", 2.0, 1, lambda: 5.0)


def test_a_poll_is_read_only_with_a_timeout_and_row_limits(driver: Driver) -> None:
    look = database().look(Question(900.0))
    assert (look.error, look.now, look.full) == ("", 1000.0, True)
    assert look.runs[0].flow == "f1" and look.pending[0].count == 2
    assert "statement_timeout=2000" in driver.options
    assert "read_only" not in driver.options
    assert driver.queries[0] == ("SET default_transaction_read_only = on", ())
    assert [values for statement, values in driver.queries if "FROM trace" in statement] == [
        ("1970-01-01T00:15:00+00:00", 1)
    ]
    assert all("LIMIT" in s for s, _ in driver.queries if "FROM trace" in s or "FROM job" in s)


@pytest.mark.parametrize(("mebibytes", "milliseconds"), [(0, 2000), (160, 22000)])
def test_the_timeout_grows_with_the_table(
    driver: Driver, mebibytes: int, milliseconds: int
) -> None:
    driver.size = mebibytes * 2**20
    database().look(Question(900.0))
    assert driver.queries[2] == ("SET statement_timeout = %s", (milliseconds,))


def test_no_runs_are_read_on_the_first_poll_or_without_tables(
    driver: Driver,
) -> None:
    assert database().look(Question(None)).runs == ()
    driver.has_tables = False
    look = database().look(Question(900.0))
    assert (look.error, look.runs, look.pending) == ("", (), ())


def test_the_client_reconnects_after_an_error(driver: Driver) -> None:
    reads = database()
    reads.look(Question(None))
    driver.broken = True
    assert reads.look(Question(None)).error == "the server closed the connection"
    driver.broken = False
    assert reads.look(Question(None)).error == ""
    assert (driver.connections, driver.closed) == (2, 1)


def test_time_spent_on_a_lost_connection_does_not_count_as_query_time(driver: Driver) -> None:
    """Otherwise a two-second wait would delay the next poll by minutes, and hide the queue after a failover."""
    seconds = count()
    reads = Database("postgresql://u:p@h/d", 2.0, 1, lambda: float(next(seconds)))
    driver.broken = True
    assert reads.look(Question(None)).took == 1, (
        "a failed statement on a live connection counts as query time"
    )
    driver.closed = 2
    look = reads.look(Question(None))
    assert (look.took, look.error) == (0, "the server closed the connection")


def test_a_slow_poll_does_not_block_the_caller() -> None:
    def slow(_question: Question) -> Poll:
        time.sleep(0.2)
        return Poll(0.0, 0.2)

    reader = Reader(slow)
    reader.ask(Question(None))
    assert reader.results(0.01) == []
    assert reader.results(5.0) == [Poll(0.0, 0.2)]
