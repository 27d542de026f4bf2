"""What `langflow-ha drill run` does for the drills of a pair of sites."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import typer

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import site_or_exit
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.drills import plan
from langflow_ha.drills.model import Drill, Record
from langflow_ha.drills.record import Journal
from langflow_ha.drills.sites import runner, state
from langflow_ha.drills.terminal import console, outcome_line, progress_printer

STEPS = {
    "switchover": "`langflow-ha sites switchover` to {other}",
    "loss": "power off all nodes of {writer}, `langflow-ha sites failover` to {other}, power on",
    "failback": "`langflow-ha sites rejoin` of {other}, then `langflow-ha sites switchover` to it",
}


def both(site: Site, vault: Path | None) -> tuple[Site, Site]:
    """Return the site and its peer, or print the error and exit with code 2."""
    if not site.peer_inventory:
        text = f"error: {site.inventory} has no peer_inventory, and these drills need two sites; see docs/sites.md"
        typer.secho(text, fg="red", err=True)
        raise typer.Exit(2)
    return site, site_or_exit("", site.peer_inventory, vault)


async def show_plans(sites: Sequence[Site], drills: Sequence[Drill]) -> int:
    """Print what the drills would do now; return 3 when the first would be skipped, else 0."""
    remote = SshRemote()
    writer, other = await state.read(sites, remote)
    # Each drill changes the writing site, so only the first can be checked now.
    refused = await runner.refusal(drills[0], (writer, other), remote)
    console.print(f"would be SKIPPED: {refused}" if refused else "would run", markup=False)
    for drill in drills:
        steps = STEPS[drill.fault].format(writer=writer.name, other=other.name)
        text = f"{drill.id}: {drill.title}\n  steps    {steps}\n  budget   {plan.limit(drill)}"
        console.print(text, markup=False, soft_wrap=True)
        writer, other = other, writer
    return 3 if refused else 0


async def run(
    sites: Sequence[Site],
    drills: Sequence[Drill],
    repeat: int,
    journal: Journal,
    records: list[Record],
    vault: Path | None,
    seed: int,
    load: float,
) -> None:
    """Run the drills in rounds, because a site loss needs a failback before it can be repeated."""
    say, count = progress_printer(), repeat or drills[0].repetitions
    async with runner.session(sites, say, vault, seed, load) as each:
        for repetition in range(1, count + 1):
            for drill in drills:
                result = await each.run(drill, repetition)
                journal.add(result)
                records.append(result)
                say(outcome_line(result, count))
