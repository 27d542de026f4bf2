"""`langflow-ha browser`: test the cluster in a real browser. Exit codes: 0 the flow answered; 1 it did not."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller.browser.visit import QUESTION, BrowserError, opened
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.drills.session import SessionError, logged_in

app = typer.Typer(help="Log in with a browser, run a flow in the playground, take a screenshot.")
FLOW = "Echo"


async def _flow(site: Site, name: str) -> tuple[str, dict[str, str]]:
    """Return the flow's ID and its owner's login."""
    api = await logged_in(site, administrator=True)
    try:
        if not name:
            return await api.import_flow(FLOW, replace=True), api.credentials
        flows = await api.flow_names()
        matching = [name] if name in flows else [flow for flow in flows if flow.startswith(name)]
        if len(matching) != 1:
            raise BrowserError(
                f"--flow {name!r} matches {len(matching)} flows; use one of {sorted(matching or flows)}"
            )
        return flows[matching[0]], api.credentials
    finally:
        await api.close()


@app.callback(invoke_without_command=True)
def browser(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    screenshot: Annotated[Path, typer.Option(help="Path of the screenshot file (PNG).")] = Path(
        "playground.png"
    ),
    flow: Annotated[
        str, typer.Option(help="Name or name prefix of a chat flow; default: an echo flow.")
    ] = "",
    question: Annotated[str, typer.Option(help="What to type into the playground.")] = QUESTION,
) -> None:
    """Log in through the VIP, open a flow, run it in the playground and take a screenshot."""
    site = site_or_exit(name, inventory, vault_password_file)
    try:
        flow_id, login = asyncio.run(_flow(site, flow))
        with opened(site.url, screenshot, typer.echo) as window:
            window.log_in(login["username"], login["password"])
            window.ask(flow_id, question)
    except (BrowserError, SessionError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(1) from error
    typer.echo(f"the flow answered in the playground; picture: {screenshot}")
