"""The command-line options that select a site."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller.filters.tenants import NAME_RULE, is_name
from langflow_ha.controller.site.inventory import Site, SiteError, load_site

LabOption = Annotated[
    str, typer.Option("--name", "--lab", "-n", help="Name of a lab (default: demo).")
]
InventoryOption = Annotated[
    Path | None,
    typer.Option(
        "--inventory", "-i", envvar="ANSIBLE_INVENTORY", help="Inventory directory of a real site."
    ),
]
VaultOption = Annotated[
    Path | None, typer.Option("--vault-password-file", envvar="ANSIBLE_VAULT_PASSWORD_FILE")
]
TenantOption = Annotated[str, typer.Option(help="A tenant, instead of the default instance.")]
JsonOption = Annotated[bool, typer.Option("--json", help="Print JSON.")]


def check_tenant(tenant: str) -> None:
    """A tenant's name becomes part of a path on the nodes."""
    if tenant and not is_name(tenant):
        raise typer.BadParameter(f"{tenant!r} is not {NAME_RULE}", param_hint="--tenant")


def site_or_exit(lab: str, inventory: Path | None, vault: Path | None) -> Site:
    """Return the site that the options select, or print the error and exit with code 2."""
    try:
        return load_site(lab=lab, inventory=inventory, vault_password_file=vault)
    except SiteError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
