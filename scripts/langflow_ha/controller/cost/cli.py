"""`langflow-ha cost`: measure the CPU and memory use of the kit's daemons on each node.

Exit codes: 0 monitoring is within its limits on every node; 1 it is not; 2 a node did not answer, or the inventory is unusable.
"""

from __future__ import annotations

import asyncio
from typing import Annotated

import typer
from rich.table import Table

from langflow_ha.controller import terminal
from langflow_ha.controller.cost.decide import (
    MAX_CORE_PERCENT,
    MAX_MIB,
    Cost,
    Sample,
    costs,
    parsed,
    total,
    watching,
)
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote

app = typer.Typer(help="Measure the CPU and memory use of the kit's daemons.")
SAMPLE = "/usr/local/bin/langflow-ha-node cost"
SECONDS = 600.0


@app.callback(invoke_without_command=True)
def cost(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    seconds: Annotated[
        float,
        typer.Option(
            min=1,
            help="Duration; 600 covers every timer that fires more often than hourly.",
        ),
    ] = SECONDS,
    most_core: Annotated[
        float, typer.Option(min=0, help="CPU limit for monitoring, in percent of one core.")
    ] = MAX_CORE_PERCENT,
    most_megabytes: Annotated[
        float, typer.Option(min=0, help="Memory limit for monitoring, in MiB.")
    ] = MAX_MIB,
) -> None:
    """Sample every node twice and show the resources used in between. Changes nothing."""
    site = site_or_exit(name, inventory, vault_password_file)
    console = terminal.console()
    try:
        found = asyncio.run(measured(site, SshRemote(), seconds))
    except (RemoteError, ValueError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    console.print(table(found, seconds))
    over_limit = []
    for node, of_node in found.items():
        groups = watching(of_node)
        core, megabytes = total(of_node)
        console.print(f"{node}: monitoring uses {core:.1%} of a core and {megabytes:.0f} MiB:")
        each = (f"{name} {of_core:.1%}, {mib:.0f} MiB" for name, (of_core, mib) in groups.items())
        console.print(f"    {'; '.join(each)}")
        if core * 100 > most_core or megabytes > most_megabytes:
            over_limit.append(node)
    if over_limit:
        console.print(
            f"[bold red]over[/] {most_core:g} % or {most_megabytes:g} MiB: {', '.join(over_limit)}"
        )
    raise typer.Exit(1 if over_limit else 0)


async def measured(
    site: Site, remote: Remote, seconds: float, *, every_unit: bool = False
) -> dict[str, list[Cost]]:
    """Sample, wait and sample again. Raises RemoteError if a node does not answer, and ValueError for invalid output."""
    before = await _samples(site, remote)
    await asyncio.sleep(seconds)
    after = await _samples(site, remote)
    return {node: costs(node, before[node], after[node], every_unit=every_unit) for node in before}


async def _samples(site: Site, remote: Remote) -> dict[str, Sample]:
    async def one(node: Node) -> Sample:
        done = await remote.run(node, SAMPLE)
        if done.code:
            raise RemoteError(f"{node.name}: {done.stderr.strip()}")
        return parsed(done.stdout)

    found = await asyncio.gather(*(one(node) for node in site.nodes))
    return {node.name: sample for node, sample in zip(site.nodes, found, strict=True)}


def table(found: dict[str, list[Cost]], seconds: float) -> Table:
    """Return one row per unit, with its highest CPU and memory use on any node."""
    shown = Table(
        title=f"Highest use on any node over {seconds:g} s",
        title_justify="left",
        pad_edge=False,
    )
    shown.add_column("group")
    shown.add_column("unit", no_wrap=True)
    for column in ("core", "MiB"):
        shown.add_column(column, justify="right")
    units: dict[tuple[str, str], list[Cost]] = {}
    for of_node in found.values():
        for one in of_node:
            units.setdefault((one.group, one.unit), []).append(one)
    for (group, unit), all_nodes in units.items():
        core, megabytes = max(c.core for c in all_nodes), max(c.megabytes for c in all_nodes)
        shown.add_row(group, unit, f"{core:.2%}", f"{megabytes:.1f}")
    return shown
