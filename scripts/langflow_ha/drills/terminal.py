"""Options, terminal output and result files shared by the drill commands."""

from __future__ import annotations

import asyncio
import secrets
import time
from collections.abc import Callable, Coroutine, Iterable
from pathlib import Path
from typing import Annotated, Any, TypeVar

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.drills import capacity, record
from langflow_ha.drills.model import Outcome, Record
from langflow_ha.drills.report.publish import send_metrics, write_metrics, write_page
from langflow_ha.drills.runs.client import RunsError
from langflow_ha.drills.runs.count import total
from langflow_ha.drills.session import SessionError
from langflow_ha.node.cluster_status.words import figure

console = terminal.console()
TextfileOption = Annotated[
    Path | None,
    typer.Option(help="Directory of the node exporter's textfile collector: write metrics there."),
]
DirectoryOption = Annotated[
    Path | None, typer.Option(help="Directory of the records; default: the lab's drills/.")
]
SeedOption = Annotated[
    int, typer.Option(help="Seed for random durations and orders; 0 picks a new one.")
]
LoadOption = Annotated[
    float,
    typer.Option(
        parser=capacity.parse,
        metavar="FACTOR|auto",
        help="Multiplier for the client load, 0.1 to 10; auto measures the capacity and uses a third.",
    ),
]
CallbackPortOption = Annotated[
    int,
    typer.Option(
        "--witness-port",
        min=0,
        max=65535,
        help="Port on this machine that the drill's flows report to; 0 picks a free one.",
    ),
]

TABLE_HEAD = """| | took | failed requests | acknowledged writes lost | longest without a success | runs |
|---|---|---|---|---|---|
"""

Result = TypeVar("Result")


def carry_out(work: Coroutine[Any, Any, Result]) -> Result:
    """Run the coroutine and return its result.

    Exit with 2 if it cannot start, and with 130 on Ctrl-C or SIGTERM. Every undo has been attempted by then.
    """
    try:
        return asyncio.run(work)
    except (SessionError, RunsError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    except (KeyboardInterrupt, asyncio.CancelledError):
        typer.secho(
            "interrupted; every fault was reverted, except those named above", fg="yellow", err=True
        )
        raise typer.Exit(130) from None


def progress_printer() -> Callable[[str], None]:
    """Return a function that prints a line prefixed with the elapsed seconds."""
    started = time.monotonic()

    def say(text: str) -> None:
        console.print(f"[{time.monotonic() - started:6.0f} s] {text}", markup=False)

    return say


def fresh_seed() -> int:
    """Return a random seed that is short enough to retype."""
    return secrets.randbelow(10**6) + 1


def outcome_line(result: Record, count: int = 0) -> str:
    """Return a one-line result of a repetition; `count` is the total number of repetitions, if known."""
    number = f"{result.repetition}/{count}" if count else str(result.repetition)
    head = f"{result.drill} {number}: {result.outcome.upper()}"
    if result.outcome is Outcome.SKIPPED:
        return f"{head}, {result.reason}"
    kind = result.budget_kind
    shown = "nothing" if result.measured is None else figure(result.measured, kind)
    limit = figure(result.limit, kind) + record.NOT_JUDGED * result.safety_only
    if result.safety_only and not result.within_budget:
        limit += ", missed"
    text = (
        f"{head}, {kind} {shown} (budget {limit}), {result.lost}/{result.acknowledged} writes lost"
    )
    return "; ".join(
        filter(None, (text, record.rpo_text(result), record.runs_text(result), result.reason))
    )


def class_lines(result: Record) -> list[str]:
    """Return one line per request class with failures, including their reasons."""
    return [
        f"  {cls}: {stats.failed} of {stats.total} failed ("
        + ", ".join(f"{count} {note}" for note, count in stats.notes.items())
        + f"), sent from {_clock(stats.first_failed_at)} to {_clock(stats.last_failed_at)}"
        for cls, stats in result.classes.items()
        if stats.failed
    ]


def run_lines(result: Record) -> list[str]:
    """Return one line per kind of counted run."""
    return [f"  {kind} runs: {tally}" for kind, tally in result.tally.items()]


def failure_lines(results: Iterable[Record]) -> list[str]:
    """Return the details of failed runs, to repeat at the end of a long output."""
    failed = (result for result in results if result.outcome is Outcome.FAILED)
    return [line for result in failed for line in (outcome_line(result), *class_lines(result))]


def _clock(moment: float) -> str:
    """Format a time in the local zone, to match what Ansible prints above each task."""
    return time.strftime("%H:%M:%S", time.localtime(moment))


def _gaps(result: Record) -> str:
    return ", ".join(f"{cls} {stats.gap_s:.1f} s" for cls, stats in result.classes.items())


def span_line(result: Record) -> str:
    """Return the duration of planned work and each class's longest gap, which includes its request interval."""
    text = f"  took {result.undo_at - result.fault_at:.0f} s; longest without a success: {_gaps(result)}"
    return f"{text}; {capacity.Size(result.load, result.capacity)}" if result.load else text


def add_row(table: Path, result: Record) -> None:
    """Append the result of planned work to a Markdown table, creating the table if needed; ignore skipped runs."""
    if result.outcome is Outcome.SKIPPED:
        return
    title = result.title if result.outcome is Outcome.PASSED else f"FAILED: {result.title}"
    stats = result.classes.values()
    cells = [
        title.replace("|", "\\|"),
        f"{result.undo_at - result.fault_at:.0f} s",
        f"{sum(s.failed for s in stats)} of {sum(s.total for s in stats)}",
        f"{result.lost} of {result.acknowledged}",
        _gaps(result),
        str(total(result.tally.values())) if result.tally else "not counted",
    ]
    with table.open("a", encoding="utf-8") as stream:
        if not stream.tell():
            stream.write(TABLE_HEAD)
        stream.write(f"| {' | '.join(cells)} |\n")


def publish(site: Site, journal: record.Journal, textfile: Path | None) -> None:
    """Write the report and the metrics; errors are only warnings, so that a full disk does not hide the results."""
    console.print(f"records: {journal.file}", markup=False, soft_wrap=True)
    try:
        console.print(f"page: {write_page(journal, site.name)}", markup=False, soft_wrap=True)
        if textfile:
            write_metrics(journal, site.name, textfile)
    except OSError as error:
        typer.secho(
            f"warning: could not write the report or the metrics: {error}", fg="yellow", err=True
        )
    for node, why in asyncio.run(send_metrics(journal, site, SshRemote())).items():
        typer.secho(f"warning: could not copy the metrics to {node}: {why}", fg="yellow", err=True)
