"""The plots: their queries in Prometheus's engine, their rendering, and the cache in front of Prometheus."""

from __future__ import annotations

import asyncio
import contextlib
import http.server
import json
import subprocess
import threading
import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import pytest
from langflow_ha.node.status_page import prometheus, render
from langflow_ha.node.status_page.history import HOUR, WINDOWS, coverage, history, requests
from langflow_ha.node.status_page.model import Failover, History, Plots, Window
from langflow_ha.node.status_page.server import Server

from tests.support.promtool import PROMTOOL
from tests.support.status_page import AT, GROUPS, LIMITS, config, get, healthy, made, plots, results

END = int(AT)


def evaluate(
    directory: Path, series: dict[str, str], expected: dict[str, dict[str, float]]
) -> None:
    """Check what each query returns after 30 minutes of samples, one a minute."""
    checks = [
        {
            "expr": f"round({query}, 0.25)",
            "eval_time": "30m",
            "exp_samples": [{"labels": name, "value": value} for name, value in samples.items()],
        }
        for query, samples in expected.items()
    ]
    inputs = [{"series": name, "values": values} for name, values in series.items()]
    test = {"interval": "1m", "input_series": inputs, "promql_expr_test": checks}
    (directory / "test.yml").write_text(json.dumps({"tests": [test]}))
    command = [PROMTOOL, "test", "rules", str(directory / "test.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def queries(window: Window) -> dict[str, str]:
    return {name: str(one["query"]) for name, (_, one) in requests(window, END, 300).items()}


@pytest.mark.parametrize("window", WINDOWS, ids=lambda window: window.name)
def test_the_queries_count_each_run_once(tmp_path: Path, window: Window) -> None:
    series = {
        'haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}': "0+120x30",
        'haproxy_frontend_http_responses_total{proxy="edge",code="2xx"}': "0+6000x30",
        'haproxy_backend_connection_errors_total{job="haproxy",proxy="langflow_runs"}': "0+60x30",
        'langflow_ha_vip_held{node="n1"}': "0x30",
        'langflow_ha_vip_held{node="n2"}': "1x30",
        'patroni_primary{node="n1"}': "1x30",
        'up{job="agent"}': "1x30",
    }
    for exporter in ("n1", "n2"):
        steady, once = (f'node="{exporter}",flow_id="{id_}",flow="{id_}"' for id_ in "ab")
        series |= {
            f"langflow_throughput{{{steady}}}": "2x30",
            f"langflow_error_rate{{{steady}}}": "0.25x30",
            f'langflow_runs_total{{{steady},result="success"}}': "0+90x30",
            f'langflow_runs_total{{{steady},result="error"}}': "0+30x30",
            f'langflow_run_duration_seconds_bucket{{{steady},le="2"}}': "0+120x30",
            f'langflow_run_duration_seconds_bucket{{{steady},le="+Inf"}}': "0+120x30",
            # Flow b failed its only three runs, so its counter never increases.
            f"langflow_throughput{{{once}}}": "_x2 0.01x4 0x23",
            f"langflow_error_rate{{{once}}}": "_x2 1x4 stale",
            f'langflow_runs_total{{{once},result="error"}}': "_x2 3x28",
            f'langflow_failed_runs{{node="{exporter}",owner="ann",flow="b"}}': "3x30",
            f'langflow_model_usage{{node="{exporter}",user="ann",unit="calls"}}': "7x30",
        }
    a, b = '{flow_id="a",flow="a"}', '{flow_id="b",flow="b"}'
    lines = {"runs": 2, "failed_runs": 0.5, "errors": 2, "shed": 1, "median": 1, "p99": 2}
    expected: dict[str, dict[str, float]] = {name: {"{}": value} for name, value in lines.items()}
    expected |= {"vip": {'{node="n2"}': 1}, "database": {'{node="n1"}': 1}}
    expected |= {"busiest": {a: 3600, b: 3}, "failing": {a: 900, b: 3}}
    expected |= {"failures": {'{owner="ann",flow="b"}': 3}}
    expected |= {"usage": {'{user="ann",unit="calls"}': 7}}
    by_query = {query: expected[name] for name, query in queries(window).items()}
    evaluate(tmp_path, series, by_query | {str(coverage(window, END)[1]["query"]): {"{}": 31}})


def test_many_flows_give_five_rows_and_one_line(tmp_path: Path) -> None:
    series = {f'langflow_throughput{{flow_id="{n}",flow="f"}}': f"{n}x30" for n in range(101)}
    top = {f'{{flow_id="{n}",flow="f"}}': 300.0 * n for n in range(96, 101)}
    evaluate(tmp_path, series, {queries(HOUR)["busiest"]: top, queries(HOUR)["runs"]: {"{}": 5050}})


def test_only_a_change_of_owner_is_a_failover() -> None:
    owned = {"n1": [0, 15, 60, 75, 150], "n2": [60, 105, 120]}
    vip = [{"metric": {"node": n}, "values": [[at, "1"] for at in ats]} for n, ats in owned.items()]
    assert history(HOUR, END, results() | {"vip": vip}).failovers == (
        Failover(105, "vip", "n1", "n2"),
        Failover(150, "vip", "n2", "n1"),
    )


def shown(*windows: Plots) -> str:
    return render.html(made(healthy()), windows).decode()


def test_flow_names_are_escaped_and_failovers_are_marked() -> None:
    text = shown(*plots())
    assert "&lt;script&gt;alert(1)&lt;/script&gt; &quot;/var/lib/x&quot; &amp; WWW" in text
    assert "<script>alert" not in text and "W" * 80 not in text
    assert text.index("<b>1,200</b>") < text.index("All other flows")
    assert text.count('class="mark vip"') == text.count('role="img"') == 6
    assert "Virtual IP: n1 → <b>lf2.corp.example.org</b>" in text


def test_missing_samples_leave_a_gap_and_empty_plots_say_so() -> None:
    values = [[END - 180, "1"], [END - 120, "1"], [END - 60, "NaN"], [END, "+Inf"]]
    found: dict[str, Any] = {name: [] for name in results()}
    found["runs"] = [{"values": [[END - 600, "0.004"], *values]}]
    text = shown(Plots(HOUR, history(HOUR, END, found)))
    assert text.count('class="line blue"') == 2
    assert ">No data<" in text and ">No runs<" in text and "no failovers" in text


def test_a_flapping_vip_keeps_the_page_small() -> None:
    flaps = tuple(Failover(END - 15 * n, "vip", "n1", "n2") for n in range(5760))
    text = shown(*(replace(p, history=replace(p.history, failovers=flaps)) for p in plots()))  # type: ignore[type-var]
    assert "5760 failovers" in text and len(text) < 80_000


def test_without_prometheus_the_page_says_that_plots_need_it() -> None:
    assert "Plots need Prometheus" in shown()


class Prometheus(http.server.ThreadingHTTPServer):
    """A stub that reports `samples` as its coverage, and answers only while `running` is set."""

    def __init__(self, samples: int) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.samples, self.broken = samples, False
        self.received: list[str] = []
        self.logins: set[str] = set()
        self.running = threading.Event()
        self.running.set()
        self.url = f"http://127.0.0.1:{self.server_port}"


class Handler(http.server.BaseHTTPRequestHandler):
    server: Prometheus

    def do_GET(self) -> None:
        query = dict(parse_qsl(urlsplit(self.path).query))["query"]
        self.server.received.append(query)
        self.server.logins.add(self.headers.get("Authorization", ""))
        self.server.running.wait()
        result: Any = [{"value": [0, str(self.server.samples)]}]
        for window in WINDOWS:
            for name in (name for name, text in queries(window).items() if text == query):
                result = [None] if self.server.broken else results(window, int(time.time()))[name]
        body = json.dumps({"data": {"result": result}}).encode()
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + body)


@contextlib.contextmanager
def stub(samples: int = 1) -> Iterator[Prometheus]:
    with Prometheus(samples) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.running.set()
            server.shutdown()


def test_the_most_complete_prometheus_is_used_and_then_the_next(tmp_path: Path) -> None:
    (tmp_path / "login").write_text("operator:pw\n")
    with stub() as gone:
        pass
    with stub(samples=10) as gaps, stub(samples=720) as complete:
        settings = config(
            prometheus_urls=[gone.url, gaps.url, complete.url],
            alertmanager_credentials=str(tmp_path / "login"),
            limits=LIMITS,
        )
        assert isinstance(asyncio.run(prometheus.fetch(settings, HOUR, END)), History)
        assert len(gaps.received) == 1 < len(complete.received)
        assert complete.logins == {"Basic b3BlcmF0b3I6cHc="}
        complete.broken = True
        assert isinstance(asyncio.run(prometheus.fetch(settings, HOUR, END)), History)
        gaps.broken = True
        error = asyncio.run(prometheus.fetch(settings, HOUR, END))
    assert isinstance(error, str) and f"{gone.server_port}: connection refused" in error


@contextlib.contextmanager
def serving(url: str, directory: Path) -> Iterator[Server]:
    nodes = [{"name": "n2", "address": "127.0.0.1", "groups": GROUPS}]
    socket = str(directory / "none")
    server = Server(config(nodes=nodes, limits=LIMITS, prometheus_urls=[url], report_socket=socket))
    server.start()
    yield server
    server.stop()


def page_without(server: Server, text: bytes) -> bytes:
    deadline = time.monotonic() + 60
    while text in (body := get(server.port, "/ha/")[2]):
        assert time.monotonic() < deadline
        time.sleep(0.02)
    return body


def test_the_page_never_waits_and_viewers_share_the_queries(tmp_path: Path) -> None:
    with stub() as source, serving(source.url, tmp_path) as server:
        for path in ("/metrics", "/ha/status.json", "/alive"):
            assert get(server.port, path)[0] == 200
        assert source.received == []
        source.running.clear()
        for _ in range(3):
            assert get(server.port, "/ha/")[2].count(b"loading") == len(WINDOWS)
        source.running.set()
        assert b"All other flows" in page_without(server, b"loading")
        for _ in range(3):
            get(server.port, "/ha/")
        assert len(source.received) == len(WINDOWS) * (1 + len(queries(HOUR)))


def test_the_page_says_when_prometheus_is_unavailable(tmp_path: Path) -> None:
    with stub() as gone:
        pass
    with serving(gone.url, tmp_path) as server:
        body = page_without(server, b"loading")
    assert b"Prometheus is unavailable" in body and b"connection refused" in body


def test_cached_plots_survive_only_a_short_prometheus_outage(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def views(*answers: History | str) -> Plots:
        cache = prometheus.Cache(config(), replace(HOUR, fresh=0))
        for answer in answers:
            monkeypatch.setattr(prometheus, "fetch", lambda *_, a=answer: asyncio.sleep(0, a))
            cache.refresh()
            await asyncio.gather(*(asyncio.all_tasks() - {asyncio.current_task()}))
        return cache.plots()

    recent = history(HOUR, int(time.time()), results())
    kept = asyncio.run(views(recent, "down"))
    assert (kept.history, kept.error) == (recent, "down")
    assert asyncio.run(views(replace(recent, end=recent.end - 3600), "down")).history is None
