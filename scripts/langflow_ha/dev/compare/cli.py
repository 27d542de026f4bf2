"""`langflow-ha compare`: run the same drills against a typical tutorial setup and against the kit.

Exit codes: 0 both were measured; 1 some drills were skipped; 2 the run could not start or the kit could not be restored.
"""

from __future__ import annotations

import asyncio
from typing import Annotated

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote
from langflow_ha.dev.compare.result import rows, table
from langflow_ha.dev.compare.runs import (
    KIT,
    PLAIN,
    everywhere,
    plain_recipe,
    repeated,
    restore_patroni,
)
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.guard import ProductionOption, confirm_production
from langflow_ha.drills.model import Outcome, Record
from langflow_ha.drills.session import SessionError, session
from langflow_ha.drills.terminal import progress_printer

app = typer.Typer(
    help="Run the same fault drills against a typical tutorial setup and against the kit."
)
DRILLS = ("vip-power", "haproxy-kill", "haproxy-freeze", "langflow-kill", "langflow-freeze")
console = terminal.console()


@app.callback(invoke_without_command=True)
def compare(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    drill: Annotated[
        list[str] | None, typer.Option("--drill", "-d", help="Only these drills.")
    ] = None,
    repeat: Annotated[int, typer.Option(help="Repetitions of each drill on each setup.")] = 1,
    restore: Annotated[
        bool,
        typer.Option("--restore", help="Only restore the kit's setup after an interrupted run."),
    ] = False,
    yes_production: ProductionOption = "",
) -> None:
    """Measure the kit, install the tutorial setup, measure again, and restore the kit."""
    site = site_or_exit(name, inventory, vault_password_file)
    confirm_production(site, yes_production)
    remote = SshRemote()
    try:
        if restore:
            asyncio.run(everywhere(site, remote, {}))
            asyncio.run(restore_patroni(site, remote))
            return
        ids = drill or list(DRILLS)
        kit, plain = asyncio.run(_compare(site, remote, ids, repeat))
    except (SessionError, RemoteError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    except KeyError as error:
        raise typer.BadParameter(f"unknown drill {error}", param_hint="--drill") from error
    console.print(table(rows(plain, kit)))
    missing = [r for r in (*kit, *plain) if r.outcome is Outcome.SKIPPED]
    raise typer.Exit(1 if missing else 0)


async def _compare(
    site: Site, remote: Remote, ids: list[str], repeat: int
) -> tuple[list[Record], list[Record]]:
    drills = chosen(ids, "full")
    async with session(site, progress_printer(), remote) as engine:
        kit = await repeated(engine, drills, repeat, KIT)
        async with plain_recipe(engine):
            plain = await repeated(engine, drills, repeat, PLAIN)
    return kit, plain
