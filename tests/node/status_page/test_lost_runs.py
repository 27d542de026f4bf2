"""Lost runs, from the daemons' status to the page."""

import json

from langflow_ha.node.lib import lost_runs
from langflow_ha.node.status_page.model import Chip, Level

from tests.support.status_page import made, report


def test_each_instance_with_lost_runs_is_shown_once(tmp_path, monkeypatch):
    bodies = {}
    for port, (tenant, lost) in enumerate({"": 2, "acme": 1, "beta": 0, "stale": None}.items()):
        (tmp_path / f"runs@{tenant}.json").write_text(
            json.dumps({"tenant": tenant, "http_port": port})
        )
        bodies[f"http://127.0.0.1:{port}/status"] = json.dumps({"lost": lost})
    monkeypatch.setattr(lost_runs, "request", lambda _method, url, _timeout: (200, bodies[url]))
    sections = {"n1": lost_runs.gather(tmp_path), "n2": {"": 1}, "n3": {"error": "no answer"}}
    page = made({name: report(name, lost_runs=section) for name, section in sections.items()})
    (layer,) = [layer for layer in page.layers if layer.title == "Lost runs"]
    assert layer.chips == (
        Chip("LangFlow", "2 to retry or dismiss", Level.WARN),
        Chip("acme", "1 to retry or dismiss", Level.WARN),
    )
