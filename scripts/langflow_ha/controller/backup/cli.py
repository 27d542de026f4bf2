"""`langflow-ha backup`: list the contents of the backup target.

Exit codes: 0 every kind has a recent backup and there are no problems; 1 there is a problem; 2 no node answers, or the site has no backups
configured.
"""

from __future__ import annotations

import asyncio
import json
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.backup import staging
from langflow_ha.controller.backup.gather import NoAnswer, ask
from langflow_ha.controller.backup.render import page, wrong
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote

FEWEST_COLUMNS = 120

app = typer.Typer(help="Inspect the backup target.", no_args_is_help=True)


@app.callback()
def _root() -> None:
    """Inspect the backup target."""


@app.command("list")
def list_(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False,
) -> None:
    """List all backups. Exit code 0: healthy; 1: a backup is missing, too old or damaged; 2: no node answers."""
    site = site_or_exit(name, inventory, vault_password_file)
    try:
        with terminal.progress("Listing the backups"):
            node, report = asyncio.run(ask(site, SshRemote()))
    except NoAnswer as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    if as_json:
        typer.echo(json.dumps({"node": node, **report}, indent=2))
    else:
        # Let a narrow terminal wrap lines, because a truncated label is useless.
        terminal.console(FEWEST_COLUMNS).print(page(report, node))
    raise typer.Exit(1 if wrong(report) else 0)


@app.command(hidden=True)
def copy(
    source: Annotated[Path, typer.Argument(help="Production's inventory.")],
    receiver: Annotated[str, typer.Argument(help="The staging site's primary.")],
    inventory: InventoryOption = None,
    source_vault_password_file: Path | None = None,
    plan: Annotated[bool, typer.Option("--plan", help="Only check that it is possible.")] = False,
) -> None:
    """Stage production's newest backup at this site. playbooks/staging_copy.yml runs this, and swaps it in."""
    site = site_or_exit("", inventory, None)
    production = site_or_exit("", source, source_vault_password_file)
    try:
        chosen = asyncio.run(staging.plan(production, site, site.node(receiver), SshRemote()))
        stopped = {} if plan else staging.carry(chosen, production, site)
    except staging.CopyError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(1) from error
    report = {"site": production.name, "sender": chosen.sender.name, "stopped": stopped}
    typer.echo(json.dumps(report | {"tenants": chosen.tenants, "skipped": chosen.skipped}))
