"""The commands of `langflow-ha users` for somebody who has left."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import COPYING_S, PreviewOption, note_preview

app = typer.Typer()


@app.command()
@targeted
def transfer(
    target: Target,
    giver: Annotated[str, typer.Argument(metavar="FROM", help="User name or ID.")],
    taker: Annotated[str, typer.Argument(metavar="TO", help="User name or ID.")],
    preview: PreviewOption = False,
) -> None:
    """Give a user's projects, flows, files, knowledge bases and triggers to another, and name the credentials that stay. Exit code 1: refused."""
    done = target.ask("transfer", timeout=COPYING_S, giver=giver, taker=taker, preview=preview)
    target.show("changes", done)
    note_preview(preview)


@app.command()
@targeted
def remove(
    target: Target,
    user: Annotated[str, typer.Argument(help="User name or ID.")],
    erase: Annotated[
        bool, typer.Option("--erase", help="Also if it has flows, files or knowledge bases.")
    ] = False,
    preview: PreviewOption = False,
) -> None:
    """Erase an account for good. Exit code 1: refused."""
    target.show("users", target.ask("remove-user", name=user, erase=erase, preview=preview))
    note_preview(preview)
