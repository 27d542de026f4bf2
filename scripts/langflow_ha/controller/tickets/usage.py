"""`langflow-ha usage`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated, Literal

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import SinceOption

app = typer.Typer(add_completion=False)


@app.command()
@targeted
def usage(
    target: Target,
    by: Annotated[
        Literal["user", "team", "flow", "model"], typer.Option(help="What to add up.")
    ] = "user",
    user: Annotated[str, typer.Option(help="Only the runs of this user.")] = "",
    since: SinceOption = "30d",
) -> None:
    """Show who uses the models, in calls and tokens. It counts whole days in UTC."""
    target.show("usage", target.ask("usage", by=by, user=user, since=since))
