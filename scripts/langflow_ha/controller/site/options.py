"""The command-line options that select a site."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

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


def site_or_exit(lab: str, inventory: Path | None, vault: Path | None) -> Site:
    """Return the site that the options select, or print the error and exit with code 2."""
    try:
        return load_site(lab=lab, inventory=inventory, vault_password_file=vault)
    except SiteError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
