"""`langflow-ha status`: a one-page summary of a cluster.

Exit codes: 0 the cluster can fail over now; 1 it cannot; 2 the inventory is unusable or no node answers.
"""

from __future__ import annotations

import asyncio
import json
from typing import Annotated

import typer

from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.model import as_data

app = typer.Typer(help="Show the cluster status and whether it can fail over now.")


@app.callback(invoke_without_command=True)
def status(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON.")] = False,
) -> None:
    """Show the cluster status. Exit code 0: can fail over now; 1: cannot; 2: no node answers."""
    site = site_or_exit(name, inventory, vault_password_file)
    view = asyncio.run(gather(site, SshRemote(), inventory_names=True))
    if as_json:
        typer.echo(json.dumps(as_data(view), indent=2))
    else:
        show(view)
    if not any(node.reachable for node in view.nodes):
        raise typer.Exit(2)
    raise typer.Exit(0 if view.verdict.can_fail_over else 1)
