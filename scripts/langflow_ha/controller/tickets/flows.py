"""`langflow-ha flows`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import OwnerOption
from langflow_ha.controller.tickets import deleted

app = typer.Typer(
    help="Find the users' flows, and restore deleted ones. `runs` pauses and isolates them.",
    no_args_is_help=True,
)


@app.command("list")
@targeted
def list_(
    target: Target,
    text: Annotated[str, typer.Argument(help="A part of its name, project, endpoint or ID.")] = "",
    owner: OwnerOption = "",
) -> None:
    """List the flows with their owners and IDs."""
    target.show("flows", target.ask("list-flows", text=text, owner=owner))


deleted.add_commands(app, "flow", "flow or project")
