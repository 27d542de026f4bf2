"""Render whose runs fail and who uses the models, as charts and tables. Pure. It shows names, and none of the users' content."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from html import escape

from langflow_ha.node.status_page.model import FlowCount, Plots
from langflow_ha.node.status_page.plots import bars

_MOST_BARS = 5


def _ranked(counts: Iterable[tuple[str, float]]) -> list[FlowCount]:
    sums: dict[str, float] = defaultdict(float)
    for name, count in counts:
        sums[name] += count
    return sorted(map(FlowCount, sums, sums.values()), key=lambda bar: -bar.runs)[:_MOST_BARS]


def _cell(value: str | float) -> str:
    if isinstance(value, str):
        return f"<td><bdi>{escape(value)}</bdi></td>"
    return f'<td class="number">{value:,.0f}</td>'


def _table(
    name: str, title: str, columns: Sequence[str], rows: Sequence[Sequence[str | float]]
) -> Iterator[str]:
    if rows:
        kinds = ("" if isinstance(value, str) else ' class="number"' for value in rows[0])
        head = "".join(f"<th{kind}>{text}</th>" for kind, text in zip(kinds, columns, strict=True))
        yield f'<details id="table-{name}"><summary id="show-{name}">{title}</summary>'
        yield f'<table class="figures"><thead><tr>{head}</tr></thead><tbody>'
        yield from (f"<tr>{''.join(map(_cell, row))}</tr>" for row in rows)
        yield "</tbody></table></details>"


def section(windows: Sequence[Plots]) -> Iterator[str]:
    """Yield nothing until Prometheus has answered."""
    if not (known := next((plots.history for plots in windows if plots.history), None)):
        return
    failures = [
        (f.owner or "(deleted)", f.flow or "(deleted)", f.component or "(none)", f.runs)
        for f in known.failures
    ]
    by_owner = _ranked((owner, runs) for owner, _, _, runs in failures)
    by_component = _ranked((component, runs) for _, _, component, runs in failures)
    tokens = _ranked((usage.user, usage.input + usage.output) for usage in known.usage)
    yield '<section aria-labelledby="users"><h2 id="users">Users</h2><div class="plots">'
    yield bars("Failed runs in 24 hours, by owner", by_owner, "red", "None")
    yield bars("Failed runs in 24 hours, by component", by_component, "red", "None")
    yield bars("Model tokens in 30 days, by user", tokens, "blue", "None")
    yield "</div>"
    yield from _table(
        "failures", "Failed runs, as a table", ("Owner", "Flow", "Component", "Runs"), failures
    )
    usage = [(each.user, each.calls, each.input, each.output) for each in known.usage]
    columns = ("User", "Calls", "Input tokens", "Output tokens")
    yield from _table("usage", "Model usage, as a table", columns, usage)
    yield '<p class="dim">For reasons and other periods, run <code>langflow-ha runs list --failed</code> or '
    yield "<code>langflow-ha usage</code> on the controller.</p></section>"
