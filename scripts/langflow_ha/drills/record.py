"""Save and summarise drill results as JSON lines, a terminal table and Markdown."""

from __future__ import annotations

import json
import math
import time
from collections.abc import Iterable, Sequence
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import Any

from rich.table import Table

from langflow_ha.drills.measure import quantile
from langflow_ha.drills.model import (
    Check,
    ClassStats,
    Outcome,
    Queued,
    Record,
    Rpo,
    Tally,
)
from langflow_ha.drills.runs.count import total
from langflow_ha.drills.series import Series, TimedRecord, Timeline
from langflow_ha.node.cluster_status.words import figure

MANY = 10
"""With at least this many repetitions, the budget applies to the 95th percentile; with fewer, to the maximum."""
NOT_JUDGED = ", not enforced"


@dataclass(frozen=True, slots=True)
class Summary:
    """The combined result of all repetitions of one drill."""

    drill: str
    title: str
    kind: str
    limit: float
    runs: int
    passed: int
    skipped: int
    median: float
    p95: float
    maximum: float
    failed_requests: int
    requests: int
    acknowledged: int
    lost: int
    outcome: Outcome
    reasons: tuple[str, ...]
    safety_only: bool = False
    rpo: str = ""
    flow_runs: str = ""

    @property
    def budget(self) -> str:
        """The budget, formatted for display."""
        return f"{self.kind} {figure(self.limit, self.kind)}{NOT_JUDGED * self.safety_only}"


def summarise(records: Iterable[Record]) -> list[Summary]:
    """Return one summary per drill, in the order of first appearance.

    A drill fails if a check failed in any repetition, or if its measurement exceeds an enforced budget. The measurement is the p95 of ten
    or more repetitions, and otherwise the maximum. A drill passes only if at least one repetition ran and none was skipped.
    """
    groups: dict[str, list[Record]] = {}
    for record in records:
        groups.setdefault(record.drill, []).append(record)
    return [_summary(group) for group in groups.values()]


def _summary(group: Sequence[Record]) -> Summary:
    executed = [r for r in group if r.outcome is not Outcome.SKIPPED]
    measurements = [r.measured if r.measured is not None else math.inf for r in executed]
    p95 = quantile(measurements, 0.95) if math.inf not in measurements else math.inf
    maximum = max(measurements, default=math.nan)
    compared = p95 if len(measurements) >= MANY else maximum
    safety_only = all(r.safety_only for r in group)
    over_budget = executed and not safety_only and not compared <= group[0].limit
    if any(not r.safe for r in executed) or over_budget:
        outcome = Outcome.FAILED
    elif len(executed) < len(group):
        outcome = Outcome.SKIPPED
    else:
        outcome = Outcome.PASSED
    return Summary(
        drill=group[0].drill,
        title=group[0].title,
        kind=group[0].budget_kind,
        limit=group[0].limit,
        runs=len(executed),
        passed=sum(r.outcome is Outcome.PASSED for r in executed),
        skipped=len(group) - len(executed),
        median=quantile(measurements, 0.5) if math.inf not in measurements else math.inf,
        p95=p95,
        maximum=maximum,
        failed_requests=sum(stats.failed for r in executed for stats in r.classes.values()),
        requests=sum(stats.total for r in executed for stats in r.classes.values()),
        acknowledged=sum(r.acknowledged for r in executed),
        lost=sum(r.lost for r in executed),
        outcome=outcome,
        reasons=tuple(dict.fromkeys(r.reason for r in group if r.reason)),
        safety_only=safety_only,
        rpo=rpo_text(*executed),
        flow_runs=runs_text(*executed),
    )


def rpo_text(*records: Record) -> str:
    """Return the worst RPO of rows and of files among the records; "" if they have none."""
    found: dict[str, list[Rpo]] = {}
    for record in records:
        for what, rpo in record.rpo.items():
            found.setdefault(what, []).append(rpo)
    worst = {what: max(all_, key=lambda r: (r.seconds, r.lost)) for what, all_ in found.items()}
    return ", ".join(f"RPO of {what} {rpo}" for what, rpo in worst.items())


def tally_of(*records: Record) -> Tally:
    """Add up the counted runs of the records."""
    return total(tally for record in records for tally in record.tally.values())


def queued_of(*records: Record) -> Queued | None:
    """Add up the targets' queued runs, with the slowest first start; None if the records have none."""
    found = [record.queued for record in records if record.queued]
    if not found:
        return None
    slowest = max((q.first_start_s for q in found if q.first_start_s is not None), default=None)
    return Queued(sum(q.accepted for q in found), sum(q.finished for q in found), slowest)


def runs_text(*records: Record) -> str:
    """Return what became of the records' counted runs; "" if the drill has none."""
    parts = [f"runs: {tally_of(*records)}"] if any(r.tally for r in records) else []
    if queued := queued_of(*records):
        parts.append(str(queued))
    if any(r.uncounted for r in records):
        parts.append("runs NOT counted: no callback server")
    return "; ".join(parts)


def exit_code(summaries: Sequence[Summary]) -> int:
    """Return 1 when a drill failed, 3 when none failed but one was skipped, 0 when all passed."""
    outcomes = {summary.outcome for summary in summaries}
    if Outcome.FAILED in outcomes:
        return 1
    return 3 if Outcome.SKIPPED in outcomes or not outcomes else 0


def table(summaries: Sequence[Summary]) -> Table:
    """Return a terminal table that fits 80 columns; long values are wrapped, never truncated."""
    result = Table(box=None, pad_edge=False, padding=(0, 1, 0, 0))
    result.add_column("drill\nbudget", overflow="fold")
    for name in ("median", "p95", "max", "failed\n/total", "lost\n/acked", "passed\n/runs"):
        result.add_column(name, justify="right", overflow="fold")
    result.add_column("verdict", overflow="fold")
    for s in summaries:
        colour = {Outcome.PASSED: "green", Outcome.FAILED: "bold red"}.get(s.outcome, "yellow")
        verdict = {Outcome.PASSED: "PASS", Outcome.FAILED: "FAIL"}.get(s.outcome, "SKIPPED")
        drill, *measurements, budget, failed, lost, passed = _cells(s)
        cells = [f"{drill}\n  {budget}", *measurements, failed, lost, passed]
        result.add_row(*cells, f"[{colour}]{verdict}[/]")
    notes = [f"{s.drill}: {text}" for s in summaries for text in (s.rpo, s.flow_runs) if text]
    result.caption = "\n".join(notes) or None
    result.caption_justify, result.caption_style = "left", "none"
    return result


def _cells(s: Summary) -> list[str]:
    return [
        s.drill,
        figure(s.median, s.kind),
        figure(s.p95, s.kind),
        figure(s.maximum, s.kind),
        s.budget,
        f"{s.failed_requests}/{s.requests}",
        f"{s.lost}/{s.acknowledged}",
        f"{s.passed}/{s.runs}",
    ]


def markdown(summaries: Sequence[Summary], site: str) -> str:
    """Return the summary as a Markdown page."""
    lines = [
        f"# Drills of {site}",
        "",
        f"Generated {time.strftime('%Y-%m-%d %H:%M:%S %Z')}. The budget applies to the p95 of {MANY} or more runs, otherwise to the maximum.",
        "",
        "| drill | what breaks | median | p95 | max | budget | failed/total | lost/acknowledged | passed | verdict |",
        "|---|---|---|---|---|---|---|---|---|---|",
    ]
    for s in summaries:
        cells = _cells(s)
        cells.insert(1, s.title)
        lines.append(f"| {' | '.join(cells)} | {s.outcome.upper()} |")
    if rpos := [f"- {s.drill}: {s.rpo}" for s in summaries if s.rpo]:
        lines += ["", "## Worst RPO", "", *rpos]
    if counts := [f"- {s.drill}: {s.flow_runs}" for s in summaries if s.flow_runs]:
        lines += ["", "## Flow runs", "", *counts]
    notes = [f"- {s.drill}: {reason}" for s in summaries for reason in s.reasons]
    return "\n".join([*lines, *(["", "## Problems", "", *notes] if notes else []), ""])


class Journal:
    """Appends records to `<directory>/drills.jsonl`, one JSON object a line."""

    def __init__(self, directory: Path) -> None:
        self.file = directory / "drills.jsonl"

    def add(self, record: Record) -> None:
        """Append one record and flush it, so that it survives a later crash."""
        self.file.parent.mkdir(parents=True, exist_ok=True)
        with self.file.open("a+b") as stream:
            # A line that a crash left unfinished would swallow this record.
            stream.seek(max(0, stream.tell() - 1))
            start = "" if stream.read(1) in (b"", b"\n") else "\n"
            stream.write(f"{start}{json.dumps(asdict(record))}\n".encode())

    def read(self) -> list[TimedRecord]:
        """Return all records, oldest first; [] when there are none yet.

        Invalid lines, such as one truncated by a crash, are skipped so that the other records stay readable.
        """
        if not self.file.exists():
            return []
        found = (_record(line) for line in self.file.read_text("utf-8", "replace").splitlines())
        return [record for record in found if record is not None]


def _record(line: str) -> TimedRecord | None:
    try:
        data = json.loads(line)
        return TimedRecord(
            **_known(TimedRecord, data)
            | {
                "outcome": Outcome(data["outcome"]),
                "targets": tuple(data.get("targets", ())),
                "classes": {
                    cls: ClassStats(**_known(ClassStats, stats))
                    for cls, stats in data.get("classes", {}).items()
                },
                "checks": tuple(Check(**_known(Check, c)) for c in data.get("checks", ())),
                "owners": _holders(data.get("owners", ())),
                "writable": _holders(data.get("writable", ())),
                "masters": _holders(data.get("masters", ())),
                "rpo": {what: Rpo(**_known(Rpo, rpo)) for what, rpo in data.get("rpo", {}).items()},
                "tally": {
                    kind: Tally(**_known(Tally, tally))
                    for kind, tally in data.get("tally", {}).items()
                },
                "queued": Queued(**_known(Queued, data["queued"])) if data.get("queued") else None,
                "timeline": _timeline(data.get("timeline", {})),
            }
        )
    except (ValueError, TypeError, KeyError, AttributeError):
        return None


def _known(kind: type[Any], data: dict[str, Any]) -> dict[str, Any]:
    """Drop keys that this release has no field for, because another release may have written the record."""
    names = {f.name for f in fields(kind)}
    return {name: value for name, value in data.items() if name in names}


def _holders(line: Iterable[Any]) -> tuple[tuple[float, tuple[str, ...]], ...]:
    return tuple((float(at), tuple(names)) for at, names in line)


def _timeline(data: dict[str, Any]) -> Timeline:
    classes = {
        cls: Series(tuple(series["ok"]), tuple(series["failed"]))
        for cls, series in data.get("classes", {}).items()
    }
    return Timeline(**_known(Timeline, data) | {"classes": classes})


def runs(records: Iterable[TimedRecord]) -> dict[str, list[list[TimedRecord]]]:
    """Group the records by drill and by run, oldest first.

    Repetitions are numbered from 1, so a number that does not increase starts a new run.
    """
    found: dict[str, list[list[TimedRecord]]] = {}
    for record in records:
        drill_runs = found.setdefault(record.drill, [])
        if not drill_runs or record.repetition <= drill_runs[-1][-1].repetition:
            drill_runs.append([])
        drill_runs[-1].append(record)
    return found


def latest(records: Iterable[TimedRecord]) -> list[TimedRecord]:
    """Return the records of each drill's last run, oldest first."""
    return [record for each in runs(records).values() for record in each[-1]]
