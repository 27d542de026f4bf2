"""langflow-ha-trace shows one trace as a tree and the newest as a list, from files in the collector's format."""

from __future__ import annotations

import importlib.util
import json
from pathlib import Path
from types import ModuleType
from typing import Any
from urllib.parse import parse_qs, unquote, urlsplit

import pytest
from jinja2 import Template
from langflow_ha import ROOT

A, B = "a" * 32, "b" * 32
START = 1_780_000_000_000_000_000


@pytest.fixture(scope="module")
def reader() -> ModuleType:
    file = ROOT / "scripts/langflow_ha/node/trace_collector/reader.py"
    spec = importlib.util.spec_from_file_location("langflow_ha_trace", file)
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def span(trace: str, number: int, parent: str, begin: float, took: float, **more: Any) -> Any:
    return {
        "traceId": trace,
        "spanId": f"{number:016x}",
        "parentSpanId": parent,
        "name": f"span {number}",
        "startTimeUnixNano": str(START + int(begin * 1e6)),
        "endTimeUnixNano": str(START + int((begin + took) * 1e6)),
        **more,
    }


def batch(node: str, *spans: Any) -> str:
    name = {"key": "service.instance.id", "value": {"stringValue": node}}
    resource = {
        "resource": {"attributes": [name]},
        "scopeSpans": [{"scope": {}, "spans": list(spans)}],
    }
    return json.dumps({"resourceSpans": [resource]}) + "\n"


@pytest.fixture
def kept(tmp_path: Path) -> Path:
    failed = {
        "status": {"code": 2},
        "attributes": [{"key": "flow_id", "value": {"stringValue": "my-flow"}}],
    }
    # The child span arrived first, in an older file, and the balancer's span is missing.
    (tmp_path / "spans-2026-11-28T07-00-00.000.json").write_text(
        batch("n1", span(A, 2, f"{1:016x}", 3, 10, **failed), span(B, 3, "", 60_000, 7000))
    )
    (tmp_path / "spans.json").write_text(
        batch("n1", span(A, 1, "f" * 16, 0, 20)) + batch("n2", span(A, 4, f"{2:016x}", 5, 1))[:-30]
    )
    return tmp_path


def run(reader: ModuleType, kept: Path, *arguments: str) -> int:
    code: int = reader.main([*arguments, "--directory", str(kept)])
    return code


def test_trace_is_printed_as_a_tree(
    reader: ModuleType, kept: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(reader, kept, A.upper()) == 0
    assert capsys.readouterr().out.splitlines()[2:] == [
        "      0.0 ms       20.0 ms  span 1  [n1]",
        "      3.0 ms       10.0 ms    span 2  [n1]  flow_id=my-flow  ERROR",
    ]


def test_trace_links_to_the_log_lines_of_its_request(
    reader: ModuleType,
    kept: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    stores = [{"name": "n1", "url": "https://198.18.79.11:9428"}]
    (kept / "ship.json").write_text(json.dumps({"stores": stores}))
    monkeypatch.setattr(reader, "LOGS", kept / "ship.json")
    assert run(reader, kept, B) == 0
    store, log_query = capsys.readouterr().out.splitlines()[-1].split("/select/vmui/#/?query=")
    assert store == "log lines: https://198.18.79.11:9428"
    # It began a minute after START and took 7 s; lines may be a minute off.
    assert unquote(log_query) == f"trace_id:{B} _time:[2026-05-28T20:26:40Z,2026-05-28T20:28:47Z]"


def test_trace_links_to_the_metrics_of_its_nodes(
    reader: ModuleType,
    kept: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    template = Template((ROOT / "roles/prometheus/templates/prometheus.j2").read_text("utf-8"))
    options = template.render(__prometheus_host="[fd00::1]", prometheus_port=9090)
    (kept / "prometheus").write_text(options)
    monkeypatch.setattr(reader, "METRICS", kept / "prometheus")
    assert run(reader, kept, B) == 0
    name, link = capsys.readouterr().out.splitlines()[-1].split(": ", 1)
    assert name == "node metrics"
    assert link.startswith("https://[fd00::1]:9090/graph?")
    assert parse_qs(urlsplit(link).query) == {
        "g0.expr": ['{__name__=~"node:.+",node=~"n1"}'],
        "g0.tab": ["0"],
        "g0.range_input": ["30m"],
        "g0.end_input": ["2026-05-28 20:42"],
    }


def test_trace_list_can_be_limited_to_the_newest_or_the_slow(
    reader: ModuleType, kept: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(reader, kept) == 0
    assert [line.split()[1] for line in capsys.readouterr().out.splitlines()] == [A, B]
    assert run(reader, kept, "--count", "1") == 0
    assert [line.split()[1] for line in capsys.readouterr().out.splitlines()] == [B]
    assert run(reader, kept, "--slower", "5") == 0
    assert [line.split()[1] for line in capsys.readouterr().out.splitlines()] == [B]


def test_json_option_prints_the_raw_spans(
    reader: ModuleType, kept: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(reader, kept, B, "--json") == 0
    (line,) = capsys.readouterr().out.splitlines()
    assert json.loads(line)["spanId"] == f"{3:016x}"


def test_unknown_trace_or_missing_directory_is_an_error(
    reader: ModuleType, kept: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(reader, kept, "c" * 32) == 1
    assert run(reader, tmp_path / "none") == 1
    assert "no such trace" in capsys.readouterr().err
