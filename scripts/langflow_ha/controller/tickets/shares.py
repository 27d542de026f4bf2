"""`langflow-ha shares`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated, Literal
from uuid import UUID

import typer

from langflow_ha.controller.site.target import Target, targeted

app = typer.Typer(help="Share projects and flows with users and teams.", no_args_is_help=True)
Ids = Annotated[list[UUID], typer.Argument(help="IDs from `shares list`.")]
OwnerOption = Annotated[
    str, typer.Option(help="Its owner, if several users have one of that name.")
]


def _one(**given: str) -> tuple[str, str]:
    chosen = [(option, value) for option, value in given.items() if value]
    if len(chosen) != 1:
        raise typer.BadParameter("give either --" + " or --".join(given))
    return chosen[0]


@app.command("list")
@targeted
def list_(
    target: Target,
    unconfirmed: Annotated[
        bool, typer.Option("--unconfirmed", help="Only those that have no effect yet.")
    ] = False,
) -> None:
    """List the shares of all users."""
    target.show("shares", target.ask("list-shares", unconfirmed=unconfirmed))


@app.command()
@targeted
def add(
    target: Target,
    level: Annotated[Literal["view", "run", "edit"], typer.Option(help="What it allows.")],
    project: Annotated[str, typer.Option(help="The name or ID of a project to share.")] = "",
    flow: Annotated[str, typer.Option(help="The name or ID of a single flow.")] = "",
    owner: OwnerOption = "",
    user: Annotated[str, typer.Option(help="The user who gets it.")] = "",
    team: Annotated[str, typer.Option(help="The team that gets it.")] = "",
) -> None:
    """Share a project or a flow, or change the level of that share."""
    (kind, what), (scope, who) = _one(project=project, flow=flow), _one(user=user, team=team)
    share = {"kind": kind, "name": what, "owner": owner, "scope": scope, "target": who}
    target.show("shares", target.ask("share", level=level, **share))


@app.command("remove", help="Withdraw shares, at once on every node.")
@app.command("confirm", help="Let shares take effect that were stored without one.")
@targeted
def change(
    target: Target,
    context: typer.Context,
    ids: Ids,
) -> None:
    """Confirm or withdraw shares, depending on the command's name."""
    verb = "withdraw" if context.info_name == "remove" else "confirm"
    target.show("shares", target.ask(verb, ids=list(map(str, ids))))


@app.command()
@targeted
def approve(
    target: Target,
    flow: Annotated[str, typer.Argument(help="The flow's name or ID.")],
    owner: OwnerOption = "",
) -> None:
    """Give a flow that colleagues have changed its owner's variables again. Ask the owner to review it first."""
    target.show("flows", target.ask("approve", name=flow, owner=owner))
