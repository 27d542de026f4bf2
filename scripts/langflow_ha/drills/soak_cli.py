"""`langflow-ha drill soak`: run random drills for a set time. Exit codes are those of `drill run`."""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated

import typer

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.drills import record
from langflow_ha.drills.guard import ProductionOption, confirm_production
from langflow_ha.drills.model import Outcome, Record
from langflow_ha.drills.session import session
from langflow_ha.drills.soak import planned, verdict
from langflow_ha.drills.soak import soak as run_soak
from langflow_ha.drills.terminal import (
    DirectoryOption,
    SeedOption,
    TextfileOption,
    carry_out,
    console,
    fresh_seed,
    outcome_line,
    progress_printer,
    publish,
)

CODES = {Outcome.PASSED: 0, Outcome.FAILED: 1, Outcome.SKIPPED: 3}


def soak(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    minutes: Annotated[
        float, typer.Option(min=0.1, help="Start no new drill after this many minutes.")
    ] = 30.0,
    seed: SeedOption = 0,
    only_plan: Annotated[
        bool, typer.Option("--plan", help="Print the drill order for the seed and run nothing.")
    ] = False,
    textfile: TextfileOption = None,
    directory: DirectoryOption = None,
    yes_production: ProductionOption = "",
) -> None:
    """Run drills in random order, followed by the control run."""
    seed = seed or fresh_seed()
    if only_plan:
        console.print(f"seed {seed}; a drill without a suitable target is skipped")
        for number, step in enumerate(planned(seed, minutes), 1):
            hold = f", held {step.drill.hold_s:g} s" if step.drill.hold_drawn else ""
            console.print(
                f"{number:4} {step.drill.id}: {step.drill.title}{hold}",
                markup=False,
                soft_wrap=True,
            )
        return
    site = site_or_exit(name, inventory, vault_password_file)
    confirm_production(site, yes_production)
    journal = record.Journal(directory or site.state_directory)
    records: list[Record] = []
    say = progress_printer()

    def note(result: Record) -> None:
        journal.add(result)
        records.append(result)
        say(outcome_line(result))

    try:
        carry_out(_soak(site, minutes, seed, say, note))
    finally:
        if records:
            console.print(record.table(record.summarise(records)))
            publish(site, journal, textfile)
    outcome, lines = verdict(records)
    for line in (*lines, f"soak of {minutes:g} min, seed {seed}: {outcome.upper()}"):
        console.print(line, markup=False, soft_wrap=True)
    raise typer.Exit(CODES[outcome])


async def _soak(
    site: Site,
    minutes: float,
    seed: int,
    say: Callable[[str], None],
    note: Callable[[Record], None],
) -> None:
    say(f"seed {seed}: --seed {seed} gives the same order again")
    async with session(site, say, seed=seed) as engine:
        await run_soak(engine, minutes, seed, note)
