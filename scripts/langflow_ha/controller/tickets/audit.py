"""`langflow-ha audit`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import LimitOption, SinceOption, note_limit

app = typer.Typer(add_completion=False)


@app.command()
@targeted
def audit(
    target: Target,
    about: Annotated[
        str, typer.Argument(help="The name or ID of a flow, project or user that was changed.")
    ] = "",
    user: Annotated[str, typer.Option(help="Only the changes that this user made.")] = "",
    since: SinceOption = "90d",
    limit: LimitOption = 100,
) -> None:
    """Show who changed flows and projects, and what operators changed with this command."""
    events = target.ask("audit", about=about, user=user, since=since, limit=limit)
    target.show("events", events)
    note_limit(len(events), limit)
