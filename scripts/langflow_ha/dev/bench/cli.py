"""`langflow-ha bench`: measure a lab's cluster and compare it with the targets.

Exit codes: 0 every target is met; 1 one is missed; 2 none is missed, but a row could not be measured.
"""

from __future__ import annotations

import asyncio
import os
import platform
import re
import subprocess
import time
from pathlib import Path
from typing import Annotated

import httpx
import typer
from rich.table import Table
from rich.text import Text

from langflow_ha import ROOT, version
from langflow_ha.controller import terminal
from langflow_ha.controller.containers.model import LabError
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.inventory import SiteError
from langflow_ha.controller.site.options import LabOption
from langflow_ha.controller.site.remote import RemoteError
from langflow_ha.dev.bench import page
from langflow_ha.dev.bench.rows import ROWS, WITH_DETAILS, NotMeasuredError, Options, Report
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.demo.steps import StepError
from langflow_ha.dev.local_haproxy import HaproxyError
from langflow_ha.drills.api.http import ApiError
from langflow_ha.drills.runs.client import RunsError
from langflow_ha.drills.session import SessionError
from langflow_ha.drills.terminal import LoadOption

app = typer.Typer(help="Measure a lab's cluster and compare the results with the targets.")
CANNOT_MEASURE = (
    *(NotMeasuredError, SiteError, LabError, StepError, ModelError),
    *(SessionError, RemoteError, ApiError, HaproxyError, RunsError, httpx.HTTPError),
)


@app.callback(invoke_without_command=True)
def bench(
    name: LabOption = "demo",
    row: Annotated[
        list[str] | None,
        typer.Option("--row", "-r", help=f"Only this row (repeatable): {', '.join(ROWS)}."),
    ] = None,
    repeat: Annotated[
        int,
        typer.Option(
            min=0,
            help="Repetitions; 0 uses each row's 10 or 3. Only site, demo, growth and the drills repeat.",
        ),
    ] = 0,
    recorded: Annotated[
        bool,
        typer.Option("--recorded", help="Inject no fault: use the lab's newest drill records."),
    ] = False,
    plain: Annotated[
        bool, typer.Option(help="Also inject the faults into the tutorial setup or stock Patroni.")
    ] = True,
    load: LoadOption = 1.0,
    write: Annotated[
        Path | None,
        typer.Option(exists=True, dir_okay=False, writable=True, help="Update this page's tables."),
    ] = None,
) -> None:
    """Measure idle cost, overload, the run queue, deployment and failovers. All rows take hours and power nodes off."""
    if unknown := [each for each in row or () if each not in ROWS]:
        raise typer.BadParameter(f"{unknown[0]!r}: {', '.join(ROWS)}", param_hint="--row")
    names = [each for each in ROWS if not row or each in row]
    if write:
        _check_markers(write, names)
    options = Options(name, repeat, recorded, plain, load)
    console = terminal.console()
    results: list[tuple[str, Target]] = []
    try:
        for each in names:
            console.print(f"[bold]{each}[/]")
            try:
                report = ROWS[each](options)
            except CANNOT_MEASURE as error:
                reason = str(error) or type(error).__name__
                typer.secho(f"error: {reason}", fg="red", err=True)
                results.append((each, Target("-", reason, None)))
                continue
            results += [(each, target) for target in report.targets]
            if report.details:
                console.print(_table(report.details))
            if write:
                _write(write, each, report, _run_note(options, report))
    except (KeyboardInterrupt, asyncio.CancelledError):
        raise typer.Exit(130) from None
    finally:
        options.cleanup.close()
        lines = [(each, t.name, t.measured, t.baseline, t.verdict) for each, t in results]
        console.print(_table([page.HEAD, *lines]))
    verdicts = {target.met for _, target in results}
    raise typer.Exit(1 if False in verdicts else 2 if None in verdicts else 0)


def _check_markers(file: Path, names: list[str]) -> None:
    try:
        for block in (page.TARGETS, *(each for each in names if each in WITH_DETAILS)):
            page.split(file.read_text("utf-8"), block)
    except (page.PageError, UnicodeError) as error:
        raise typer.BadParameter(f"{file}: {error}", param_hint="--write") from error


def _write(file: Path, row: str, report: Report, run: str) -> None:
    text = page.with_targets(file.read_text("utf-8"), row, report.targets, run, list(ROWS))
    if report.details:
        text = page.with_table(text, row, report.details)
    file.write_text(text, "utf-8")


def _run_note(options: Options, report: Report) -> str:
    """Return what the table does not show. Rows of one commit, day, host and lab share this note."""
    lab = f", in the lab `{options.lab}`" * (options.lab != "demo")
    note = f"{_revision()} on {time.strftime('%Y-%m-%d')}{lab}; {_hardware()}. {report.source}"
    return note.strip()


def _revision() -> str:
    """Name the last commit that changed more than Markdown, so that committing the page starts no new run."""

    def git(*words: str) -> str:
        command = ["git", "-C", str(ROOT), *words, "--", ".", ":!*.md"]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()

    if not (ROOT / ".git").exists() or not (commit := git("log", "-1", "--format=%H")):
        return f"Version {version()}"
    return f"Commit `{commit[:8]}`" + " with changes" * bool(git("status", "--porcelain", "-uno"))


def _hardware() -> str:
    info = Path("/proc/cpuinfo")
    model = re.search(r"^model name\s*: (.+)", info.read_text() if info.exists() else "", re.M)
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return f"{os.cpu_count()} CPUs ({model[1] if model else platform.machine()}), {memory:.0f} GiB"


def _table(cells: page.Cells) -> Table:
    table = Table(*cells[0], pad_edge=False)
    for line in cells[1:]:
        table.add_row(*(Text(cell, "bold red" if cell == "MISSED" else "") for cell in line))
    return table
