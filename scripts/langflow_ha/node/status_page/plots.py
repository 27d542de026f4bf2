"""Render the plots as inline SVG. Pure.

The Content-Security-Policy forbids style attributes, so classes set all colours. Lines and markers also differ in shape.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from html import escape

from langflow_ha.node.status_page.model import Failover, FlowCount, History, Plots, Points, Window

_WIDTH, _HEIGHT = 300, 128
_LEFT, _RIGHT, _TOP, _BOTTOM = 38, 294, 14, 110
_MOST_MARKED, _MOST_LISTED = 40, 6
_ROLES = {"vip": ("▼", "Virtual IP"), "database": ("◆", "Database primary")}


@dataclass(frozen=True, slots=True)
class _Chart:
    title: str
    lines: tuple[tuple[str, str, str], ...]
    """Each line's name in the history, its label and its CSS class."""
    empty: str = "No data"
    unit: str = ""


_CHARTS = (
    _Chart("Runs per second", (("runs", "all", "blue"), ("failed_runs", "failed", "red dashed"))),
    _Chart(
        "Failed and shed requests per second",
        (("errors", "failed (5xx)", "red"), ("shed", "of these, shed", "amber dashed")),
    ),
    _Chart(
        "Run latency",
        (("median", "median", "blue"), ("p99", "99th percentile", "amber dashed")),
        empty="No runs",
        unit=" s",
    ),
)


def section(windows: Sequence[Plots]) -> Iterator[str]:
    """Yield the section with the plots. Only the first window is expanded."""
    yield '<section aria-labelledby="traffic"><h2 id="traffic">Traffic (UTC)</h2>'
    if not windows:
        yield '<p class="dim">Plots need Prometheus. Add a node to the inventory group <code>monitoring</code>.</p>'
    if error := next((plots.error for plots in windows if plots.error), ""):
        yield f'<p class="note warn">Prometheus is unavailable, so the plots are not updated. <small>{escape(error)}</small></p>'
    for plots in windows:
        window, known = plots.window, plots.history
        if known is None and plots.error:
            continue
        yield f'<details id="plots-{window.name}"{" open" * (plots is windows[0])}>'
        yield f'<summary id="show-{window.name}">{window.title} <span class="dim">{_summary(known)}</span></summary>'
        if known:
            yield '<div class="plots">'
            yield from (_chart(chart, window, known) for chart in _CHARTS)
            yield bars("Busiest flows, by runs", known.busiest, "blue", "No runs")
            yield bars("Most failing flows", known.failing, "red", "No failed runs")
            yield _failovers(known.failovers)
            yield "</div>"
        yield "</details>"
    yield "</section>"


def _summary(known: History | None) -> str:
    if known is None:
        return "loading…"
    count = len(known.failovers)
    return f"until {_clock(known.end)} · {count or 'no'} failover{'s' * (count != 1)}"


def _clock(at: float) -> str:
    return f"{datetime.fromtimestamp(at, UTC):%H:%M}"


def _number(value: float) -> str:
    """Format a value with two significant digits, or as an integer from 10 on."""
    return f"{value:.0f}" if value >= 10 else f"{float(f'{value:.2g}'):.4f}".rstrip("0").rstrip(".")


def _ceiling(peak: float) -> float:
    """Return the top of the axis: a round number whose half is round too."""
    if peak <= 0:
        return 1.0
    magnitude = 10.0 ** math.floor(math.log10(max(peak, 0.01)))
    return next(
        magnitude * factor for factor in (1, 2, 4, 6, 8, 10, 20) if magnitude * factor >= peak
    )


def _chart(chart: _Chart, window: Window, known: History) -> str:
    start = known.end - window.seconds
    lines = [(known.lines[name], label, style) for name, label, style in chart.lines]
    values = [value for points, _, _ in lines for _, value in points]
    top = _ceiling(max(values, default=0))

    def x(at: float) -> float:
        return _LEFT + (at - start) / window.seconds * (_RIGHT - _LEFT)

    def y(value: float) -> float:
        return _BOTTOM - value / top * (_BOTTOM - _TOP)

    parts = []
    for value in (0, top / 2, top):
        parts.append(f'<path class="grid" d="M{_LEFT} {y(value):.0f}H{_RIGHT}"/>')
        if values:
            parts.append(_text(_LEFT - 4, y(value) + 4, _number(value) + chart.unit, "end"))
    for at in range(start + -start % window.tick, known.end + 1, window.tick):
        parts.append(f'<path class="grid" d="M{x(at):.0f} {_BOTTOM}v4"/>')
        parts.append(_text(min(x(at), _WIDTH - 16), _HEIGHT - 2, _clock(at), "middle"))
    parts += [_marker(failover, x(failover.at)) for failover in known.failovers[-_MOST_MARKED:]]
    for points, _, style in lines:
        for segment in _segments(points, window.step):
            # "h0" with a round cap draws a single sample as a dot.
            path = "M" + " ".join(f"{x(at):.1f},{y(value):.1f}" for at, value in segment)
            if style in ("blue", "red") and len(segment) > 1:
                area = f"{path}V{_BOTTOM}H{x(segment[0][0]):.1f}z"
                parts.append(f'<path class="area {style}" d="{area}"/>')
            parts.append(f'<path class="line {style}" d="{path}h0"/>')
    if not values:
        parts.append(_text((_LEFT + _RIGHT) / 2, 44, chart.empty, "middle"))
    peaks = ", ".join(
        f"{label} at most {_number(max(value for _, value in points))}{chart.unit}"
        for points, label, _ in lines
        if points
    )
    legend = " ".join(
        f'<span><i class="key {style}"></i>{label}{_latest(points, known.end, chart.unit)}</span>'
        for points, label, style in lines
    )
    return (
        f'<figure><figcaption>{chart.title}</figcaption><p class="legend">{legend}</p>'
        f'<svg viewBox="0 0 {_WIDTH} {_HEIGHT}" role="img" aria-label="{chart.title}: {peaks or chart.empty}">'
        f"{''.join(parts)}</svg></figure>"
    )


def _latest(points: Points, end: int, unit: str) -> str:
    return f" <b>{_number(points[-1][1])}{unit}</b>" if points and points[-1][0] >= end else ""


def _segments(points: Points, step: int) -> list[list[tuple[float, float]]]:
    """Split the points where samples are missing, so that a gap stays visible."""
    found: list[list[tuple[float, float]]] = []
    for point in points:
        if not found or point[0] - found[-1][-1][0] > step:
            found.append([])
        found[-1].append(point)
    return found


def _text(x: float, y: float, text: str, anchor: str) -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{text}</text>'


def _marker(failover: Failover, x: float) -> str:
    # The shapes are at different heights, because one lost node often moves both roles.
    shape = "0l4.5 0-4.5 7-4.5-7z" if failover.role == "vip" else "7l4 4-4 4-4-4z"
    return f'<path class="mark {failover.role}" d="M{x:.1f} {shape}M{x:.1f} 7V{_BOTTOM}"/>'


def bars(title: str, flows: Sequence[FlowCount], colour: str, empty: str) -> str:
    """Return a bar chart. The first bar is the longest."""
    rows = "".join(
        f'<li><bdi title="{escape(flow.name)}">{escape(flow.name)}</bdi> <b>{flow.runs:,.0f}</b>'
        f'<svg class="bar {colour}" aria-hidden="true"><rect width="{max(flow.runs / max(flows[0].runs, 1), 0.01):.0%}" height="4" rx="2"/></svg></li>'
        for flow in flows
    )
    return _list(title, "flows", rows, empty)


def _failovers(failovers: Sequence[Failover]) -> str:
    rows = ""
    for failover in reversed(failovers[-_MOST_LISTED:]):
        sign, role = _ROLES[failover.role]
        rows += (
            f'<li><span class="{failover.role}" aria-hidden="true">{sign}</span> <time class="dim">{_clock(failover.at)}</time> '
            f"{role}: {escape(failover.old)} → <b>{escape(failover.new)}</b></li>"
        )
    if earlier := len(failovers[:-_MOST_LISTED]):
        rows += f'<li class="dim">and {earlier} earlier</li>'
    return _list("Failovers and switchovers", "moves", rows, "None")


def _list(title: str, kind: str, rows: str, empty: str) -> str:
    body = f'<ol class="{kind}">{rows}</ol>' if rows else f'<p class="dim">{empty}</p>'
    return f"<figure><figcaption>{title}</figcaption>{body}</figure>"
