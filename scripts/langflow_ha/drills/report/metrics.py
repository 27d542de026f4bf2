"""The last run of each drill as Prometheus metrics, for the node exporter's textfile collector. Pure."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence

from langflow_ha.drills.model import Outcome
from langflow_ha.drills.record import (
    MANY,
    Summary,
    latest,
    queued_of,
    runs,
    summarise,
    tally_of,
)
from langflow_ha.drills.series import TimedRecord
from langflow_ha.node.cluster_status.words import UNITS
from langflow_ha.node.lib.drills import PREFIX


def file_name(site: str) -> str:
    """Return the name of the site's file; the collector reads only names that end in `.prom`."""
    return f"{PREFIX}{''.join(c if c.isalnum() or c in '-_' else '_' for c in site)}.prom"


def escaped(value: str) -> str:
    """Escape a label value for the Prometheus text format."""
    return value.replace("\\", r"\\").replace('"', r"\"").replace("\n", r"\n")


def number(value: float) -> str:
    """Format a value for the Prometheus text format."""
    if math.isnan(value):
        return "NaN"
    if math.isinf(value):
        return "+Inf" if value > 0 else "-Inf"
    return f"{value:.3f}".rstrip("0").rstrip(".")


def judged(summary: Summary) -> float:
    """Return the value that is compared with the budget; NaN if nothing ran."""
    return summary.p95 if summary.runs >= MANY else summary.maximum


def exposition(records: Sequence[TimedRecord], site: str) -> str:
    """Return the metrics of every recorded drill of the site in text format 0.0.4.

    A skipped drill has `success` 0, so an alert on `success != 1` catches it too. Drills whose budget is a count have `_requests` instead
    of `_seconds`.
    """
    summaries = summarise(latest(records))
    timed = [s for s in summaries if s.kind not in UNITS]
    counted = [s for s in summaries if s.kind in UNITS]
    last_started = {drill: past[-1][0].started for drill, past in runs(records).items()}
    good = {
        drill: max((run[0].started for run in past if _passed(run)), default=0.0)
        for drill, past in runs(records).items()
    }

    def family(
        name: str, text: str, of: Sequence[Summary], value: Callable[[Summary], float]
    ) -> Iterator[str]:
        if not of:
            return
        yield f"# HELP {PREFIX}{name} {text}"
        yield f"# TYPE {PREFIX}{name} gauge"
        for s in of:
            labels = f'site="{escaped(site)}",drill="{escaped(s.drill)}",kind="{escaped(s.kind)}"'
            yield f"{PREFIX}{name}{{{labels}}} {number(value(s))}"

    def rpo(what: str) -> Callable[[Summary], float]:
        return lambda s: max(r.rpo[what].seconds for r in runs(records)[s.drill][-1] if r.rpo)

    last = {drill: past[-1] for drill, past in runs(records).items()}

    def flow_runs(what: str) -> Callable[[Summary], float]:
        return lambda s: float(getattr(tally_of(*last[s.drill]), what))

    def first_start(s: Summary) -> float:
        queued = queued_of(*last[s.drill])
        return queued.first_start_s if queued and queued.first_start_s is not None else math.inf

    counted_runs = [s for s in summaries if tally_of(*last[s.drill]).sent]
    paired = [s for s in summaries if s.rpo]
    executed = [s for s in timed if s.runs], [s for s in counted if s.runs]
    lines = [
        *family("measured_seconds", "Judged figure of the last run.", executed[0], judged),
        *family("budget_seconds", "Most that the drill may measure.", timed, lambda s: s.limit),
        *family("measured_requests", "Judged count of the last run.", executed[1], judged),
        *family("budget_requests", "Most that the drill may count.", counted, lambda s: s.limit),
        *family(
            "success",
            "1 when the last run passed; 0 when it failed or was skipped.",
            summaries,
            lambda s: float(s.outcome is Outcome.PASSED),
        ),
        *family(
            "failed",
            "1 when the last run failed; a skipped one has not.",
            summaries,
            lambda s: float(s.outcome is Outcome.FAILED),
        ),
        *family(
            "skipped",
            "1 when a repetition of the last run was skipped.",
            summaries,
            lambda s: float(s.skipped > 0),
        ),
        *family(
            "lost_writes",
            "Acknowledged writes that the last run lost.",
            summaries,
            lambda s: float(s.lost),
        ),
        *family(
            "accepted_runs",
            "Flow runs that were accepted.",
            counted_runs,
            flow_runs("accepted"),
        ),
        *family(
            "finished_runs",
            "Accepted flow runs that finished.",
            counted_runs,
            flow_runs("finished"),
        ),
        *family(
            "lost_runs", "Accepted flow runs that never finished.", counted_runs, flow_runs("lost")
        ),
        *family(
            "repeated_runs",
            "Flow runs that executed more than once.",
            counted_runs,
            flow_runs("twice"),
        ),
        *family(
            "queued_start_seconds",
            "Time from the fault until the first of the target's queued runs started.",
            [s for s in summaries if queued_of(*last[s.drill])],
            first_start,
        ),
        *family("rpo_rows_seconds", "Worst RPO of rows in the last run.", paired, rpo("rows")),
        *family("rpo_files_seconds", "Worst RPO of files in the last run.", paired, rpo("files")),
        *family(
            "last_run_timestamp_seconds",
            "When the last run began.",
            summaries,
            lambda s: last_started[s.drill],
        ),
        *family(
            "last_success_timestamp_seconds",
            "When the last run that passed began; 0: never.",
            summaries,
            lambda s: good[s.drill],
        ),
    ]
    return "".join(f"{line}\n" for line in lines)


def _passed(run: Sequence[TimedRecord]) -> bool:
    return all(summary.outcome is Outcome.PASSED for summary in summarise(run))
