"""`langflow-ha bench`: measure a cluster under overload and compare it with the targets.

Exit codes: 0 every target is met; 1 one is missed; 2 the benchmark could not run.
"""

from __future__ import annotations

import asyncio

import httpx
import typer
from rich.table import Table

from langflow_ha.controller import terminal
from langflow_ha.controller.containers.model import LabError
from langflow_ha.controller.drill.clients.http import ApiError
from langflow_ha.controller.drill.session import SessionError
from langflow_ha.controller.models import lab_servers
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.options import LabOption, site_or_exit
from langflow_ha.controller.site.remote import RemoteError, SshRemote
from langflow_ha.dev.bench.overload import measure
from langflow_ha.dev.bench.targets import Measurement, Target, failed, judge, latency
from langflow_ha.dev.lab import service

app = typer.Typer(help="Overload a lab's cluster and compare the result with the targets.")


@app.callback(invoke_without_command=True)
def bench(name: LabOption = "demo") -> None:
    """Offer up to three times the cluster's capacity through the virtual IP. Takes five minutes."""
    site = site_or_exit(name, None, None)
    console = terminal.console()
    try:
        lab = service.load(name)
        server = lab_servers.start_scripted(lab.directory, lab.gateway)
        measurement = asyncio.run(measure(site, server, SshRemote(), console.print))
    except (LabError, ModelError, SessionError, RemoteError, ApiError, httpx.HTTPError) as error:
        typer.secho(f"error: {str(error) or type(error).__name__}", fg="red", err=True)
        raise typer.Exit(2) from error
    targets = judge(measurement)
    console.print(_steps_table(measurement), _targets_table(targets))
    raise typer.Exit(0 if all(target.met for target in targets) else 1)


def _steps_table(measurement: Measurement) -> Table:
    table = Table(
        "load", "offered/s", "goodput/s", "shed", "lost", "run p50", "page p99", "API p99", "others failed",
        title="Echo runs, open loop", title_justify="left", pad_edge=False,
    )  # fmt: skip
    for step in (*measurement.steps, measurement.after):
        others = [*step.pages, *step.api, *step.logins]
        table.add_row(
            step.name,
            f"{step.rate:.1f}",
            f"{step.goodput:.1f}",
            str(step.shed),
            str(step.lost),
            f"{latency([run for run in step.runs if run.ok], 0.5):.2f} s",
            f"{latency(step.pages, 0.99):.2f} s",
            f"{latency(step.api, 0.99):.2f} s",
            f"{failed(others)} of {len(others)}",
        )
    return table


def _targets_table(targets: list[Target]) -> Table:
    table = Table(
        "target",
        "measured",
        "",
        title="At three times capacity",
        title_justify="left",
        pad_edge=False,
    )
    for target in targets:
        table.add_row(target.name, target.measured, "met" if target.met else "[bold red]MISSED[/]")
    return table
