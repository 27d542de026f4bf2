"""`langflow-ha teams`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated

import typer

from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.users import accounts

app = typer.Typer(help="Create teams, and change their members.", no_args_is_help=True)


def _team(text: str) -> str:
    try:
        return accounts.team(text)
    except accounts.BadInput as error:
        raise typer.BadParameter(str(error)) from None


@app.command("list")
@targeted
def list_(target: Target) -> None:
    """List the teams with their members."""
    target.show("teams", target.ask("list-teams"))


@app.command("delete", help="Delete teams, and withdraw what was shared with them.")
@app.command("create", help="Create teams. Those that exist stay as they are.")
@targeted
def change(
    target: Target,
    context: typer.Context,
    teams: Annotated[list[str], typer.Argument(help="Team names.")],
) -> None:
    """Create or delete teams, depending on the command's name."""
    target.show("teams", target.ask(f"{context.info_name}-teams", names=list(map(_team, teams))))


@app.command("remove", help="Remove users from a team, at once on every node.")
@app.command("add", help="Add users to a team.")
@targeted
def change_members(
    target: Target,
    context: typer.Context,
    team: Annotated[str, typer.Argument(help="The team's name.")],
    users: Annotated[list[str], typer.Argument(help="User names.")],
) -> None:
    """Add or remove members, depending on the command's name."""
    members, adding = [(_team(team), user) for user in users], context.info_name == "add"
    target.show("teams", target.ask("change-members", members=members, adding=adding))
