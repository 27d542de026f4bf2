"""`langflow-ha shares`. Exit codes: 0 success; 1 refused; 2 wrong usage, or no node answers."""

from __future__ import annotations

from typing import Annotated, Literal
from uuid import UUID

import typer

from langflow_ha.controller.sharing.target import Target
from langflow_ha.controller.site.options import (
    InventoryOption,
    JsonOption,
    LabOption,
    TenantOption,
    VaultOption,
)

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
def list_(
    unconfirmed: Annotated[
        bool, typer.Option("--unconfirmed", help="Only those that have no effect yet.")
    ] = False,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """List the shares of all users."""
    target = Target(name, inventory, vault_password_file, tenant, as_json)
    target.show("shares", target.ask("list-shares", unconfirmed=unconfirmed))


@app.command()
def add(
    level: Annotated[Literal["view", "run", "edit"], typer.Option(help="What it allows.")],
    project: Annotated[str, typer.Option(help="The name or ID of a project to share.")] = "",
    flow: Annotated[str, typer.Option(help="The name or ID of a single flow.")] = "",
    owner: OwnerOption = "",
    user: Annotated[str, typer.Option(help="The user who gets it.")] = "",
    team: Annotated[str, typer.Option(help="The team that gets it.")] = "",
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Share a project or a flow, or change the level of that share."""
    (kind, what), (scope, who) = _one(project=project, flow=flow), _one(user=user, team=team)
    target = Target(name, inventory, vault_password_file, tenant, as_json)
    share = {"kind": kind, "name": what, "owner": owner, "scope": scope, "target": who}
    target.show("shares", target.ask("share", level=level, **share))


@app.command("remove", help="Withdraw shares, at once on every node.")
@app.command("confirm", help="Let shares take effect that were stored without one.")
def change(
    context: typer.Context,
    ids: Ids,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Confirm or withdraw shares, depending on the command's name."""
    target = Target(name, inventory, vault_password_file, tenant, as_json)
    verb = "withdraw" if context.info_name == "remove" else "confirm"
    target.show("shares", target.ask(verb, ids=list(map(str, ids))))


@app.command()
def approve(
    flow: Annotated[str, typer.Argument(help="The flow's name or ID.")],
    owner: OwnerOption = "",
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Give a flow that colleagues have changed its owner's variables again. Ask the owner to review it first."""
    target = Target(name, inventory, vault_password_file, tenant, as_json)
    target.show("flows", target.ask("approve", name=flow, owner=owner))
