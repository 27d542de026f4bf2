"""`langflow-ha drill alerts`: test whether alerts are delivered, and how fast.

Exit codes: 0 all firing and resolved notifications arrived in time; 1 one did not, or the cluster did not recover; 2 the drill could not
start; 3 none failed, but one could not be tested on this site. Alerts that the catalogue leaves out by default do not affect the exit code.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.drills.alerts import judge, show
from langflow_ha.drills.alerts.alarms import Alarms
from langflow_ha.drills.alerts.catalogue import alerts_of, chosen
from langflow_ha.drills.alerts.model import Cause, Group, Result
from langflow_ha.drills.alerts.plan import planned
from langflow_ha.drills.guard import ProductionOption, confirm_production
from langflow_ha.drills.model import Outcome
from langflow_ha.drills.session import session
from langflow_ha.drills.terminal import (
    DirectoryOption,
    carry_out,
    console,
    progress_printer,
)


def alerts(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    alert: Annotated[
        list[str] | None,
        typer.Option(
            "--alert", help="Name of an alert (repeatable); default: all but the slowest."
        ),
    ] = None,
    group: Annotated[
        list[Group] | None, typer.Option("--group", help="A group of alerts (repeatable).")
    ] = None,
    everything: Annotated[
        bool, typer.Option("--all", help="Include the slowest alerts; takes over an hour.")
    ] = False,
    only_plan: Annotated[
        bool, typer.Option("--plan", help="Print the plan without changing anything.")
    ] = False,
    report: Annotated[Path | None, typer.Option(help="Write the table as Markdown here.")] = None,
    directory: DirectoryOption = None,
    yes_production: ProductionOption = "",
) -> None:
    """Trigger alerts and verify that their notifications arrive. The site's own receivers are notified too."""
    rules = judge.rules()
    names = [*(alert or []), *alerts_of(group or [])]
    try:
        causes, left_out = chosen(rules if everything else names)
    except KeyError as error:
        raise typer.BadParameter(f"no alert is called {error}", param_hint="--alert") from error
    site = site_or_exit(name, inventory, vault_password_file)
    if only_plan:
        for line in asyncio.run(planned(site, SshRemote(), causes, commands=bool(alert))):
            console.print(line, markup=False, soft_wrap=True)
        return
    confirm_production(site, yes_production)
    results = [
        judge.left_out(cause, expected.name, rules[expected.name], cause.left_out)
        for cause in left_out
        for expected in cause.alerts
    ]
    tried: list[Result] = []

    def note(result: Result) -> None:
        show.keep(directory or site.state_directory, site.name, result)
        tried.append(result)

    health_problem = ""
    try:
        health_problem = carry_out(_run(site, causes, note))
    finally:
        if tried:
            console.print(show.table([*tried, *results]))
            console.print(show.summary([*tried, *results]))
            if report:
                report.parent.mkdir(parents=True, exist_ok=True)
                report.write_text(show.markdown([*tried, *results]), "utf-8")
    if health_problem:
        typer.secho(f"error: after the drill {health_problem}", fg="red", err=True)
        raise typer.Exit(1)
    outcomes = {result.outcome for result in tried}
    raise typer.Exit(1 if Outcome.FAILED in outcomes else 3 if Outcome.SKIPPED in outcomes else 0)


async def _run(site: Site, causes: Sequence[Cause], note: Callable[[Result], None]) -> str:
    async with session(site, progress_printer()) as engine:
        return await Alarms(engine, note).run_causes(causes)
