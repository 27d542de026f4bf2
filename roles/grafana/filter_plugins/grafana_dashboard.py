"""Expand a short dashboard description into Grafana's JSON model, adding layout, IDs and boilerplate."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any
from urllib.parse import quote

WIDTH = 24
"""Columns of Grafana's grid."""
HEIGHT = {"stat": 4, "timeseries": 8, "table": 9}
SOURCE = {"type": "prometheus", "uid": "${source}"}
AROUND = "_time:[${__value.time},2100Z] offset 5m _time:[1970Z,${__value.time}] offset -5m"
"""Log store query for the five minutes before and after a data point. Grafana fills in the time in milliseconds. The log store
accepts that format only in a range, so the query uses two ranges with offsets.
"""


def grafana_dashboard(described: dict[str, Any], logs_url: str = "") -> dict[str, Any]:
    """Return the dashboard's JSON model. With `logs_url`, each data point of a graph links to the log store.

    `described` has `uid`, `title`, `rows` (each with a `title` and `panels` that share its width) and optionally `choices`,
    which maps a variable name to the PromQL for its values. A panel has `title`, `queries` (legend → PromQL) and optionally
    `kind` (timeseries, stat, table), `unit`, `max`, and `empty`, the text shown when an empty result is normal.
    """
    return {
        "uid": described["uid"],
        "title": described["title"],
        "tags": ["langflow-ha"],
        "schemaVersion": 39,
        "editable": False,
        "refresh": "30s",
        "time": {"from": described.get("since", "now-6h"), "to": "now"},
        "links": [
            {"type": "dashboards", "tags": ["langflow-ha"], "title": "LangFlow", "asDropdown": True}
        ],
        "templating": {"list": list(_variables(described.get("choices", {})))},
        "panels": list(_panels(described["rows"], logs_url)),
    }


def _variables(choices: dict[str, str]) -> Iterator[dict[str, Any]]:
    yield {"name": "source", "label": "Prometheus", "type": "datasource", "query": "prometheus"}
    for name, query in choices.items():
        yield {
            "name": name,
            "type": "query",
            "datasource": SOURCE,
            "query": {"query": query, "refId": name},
            "refresh": 2,
            "multi": True,
            "includeAll": True,
            "allValue": ".*",
            "current": {"text": "All", "value": "$__all"},
        }


def _panels(rows: list[dict[str, Any]], logs_url: str) -> Iterator[dict[str, Any]]:
    number, top = 0, 0
    for row in rows:
        number += 1
        place = {"x": 0, "y": top, "w": WIDTH, "h": 1}
        yield {"id": number, "type": "row", "title": row["title"], "gridPos": place, "panels": []}
        width = WIDTH // len(row["panels"])
        height = max(HEIGHT[panel.get("kind", "timeseries")] for panel in row["panels"])
        for column, panel in enumerate(row["panels"]):
            number += 1
            place = {"x": column * width, "y": top + 1, "w": width, "h": height}
            yield {"id": number, "gridPos": place, **_panel(panel, logs_url)}
        top += 1 + height


def _logs(logs_url: str, legends: Iterable[str]) -> dict[str, Any]:
    """Return a link to the logs around a data point: of its node, or of all nodes if the series are not per node."""
    of_nodes = all("{{node}}" in legend for legend in legends)
    question = f'{{node="${{__field.labels.node}}"}} {AROUND}' if of_nodes else AROUND
    return {
        "title": f"Logs of {'the node' if of_nodes else 'all nodes'} around this time",
        "url": f"{logs_url}/select/vmui/#/?query={quote(question, safe='${}')}",
        "targetBlank": True,
    }


def _panel(panel: dict[str, Any], logs_url: str) -> dict[str, Any]:
    kind = panel.get("kind", "timeseries")
    defaults = {"unit": panel.get("unit", "short"), "noValue": panel.get("empty", "no data")}
    if kind == "timeseries":
        defaults["min"] = 0
        if logs_url:
            defaults["links"] = [_logs(logs_url, panel["queries"])]
    if "max" in panel:
        defaults["max"] = panel["max"]
    return {
        "type": kind,
        "title": panel["title"],
        "datasource": SOURCE,
        "fieldConfig": {"defaults": defaults, "overrides": []},
        "options": {"legend": {"displayMode": "list", "placement": "bottom"}}
        if kind == "timeseries"
        else {},
        "targets": [
            {
                "refId": chr(ord("A") + index),
                "datasource": SOURCE,
                "expr": expression,
                "legendFormat": legend,
                "instant": kind != "timeseries",
                "range": kind == "timeseries",
                "format": "table" if kind == "table" else "time_series",
            }
            for index, (legend, expression) in enumerate(panel["queries"].items())
        ],
    }


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[..., dict[str, Any]]]:
        return {"grafana_dashboard": grafana_dashboard}
