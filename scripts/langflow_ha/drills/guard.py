"""Require the operator to confirm a production site by name or address before a drill."""

from __future__ import annotations

import sys
from typing import Annotated

import typer

from langflow_ha.controller.site.inventory import Site

ProductionOption = Annotated[
    str,
    typer.Option(
        "--yes-production",
        metavar="SITE",
        help="Confirm a production site by its name or virtual IPv4 address, without a prompt.",
    ),
]
SHIPPED_NAME = "langflow"
"""The default `site_name` of every new inventory, which therefore identifies no site."""


def proof(site: Site) -> tuple[str, str]:
    """Return what the prompt asks for, and the expected answer."""
    if site.name == SHIPPED_NAME:
        return "virtual IP (vip_ipv4)", site.vip4
    return "name", site.name


def refusal_reason(site: Site, given: str, *, terminal: bool) -> str:
    """Return why drills must not run on the site, or "" if they may or a prompt is still possible.

    `given` is the name or address from the command line. Unlike a plain yes, it identifies the site, so a reused command line does not
    confirm the wrong inventory.
    """
    what, answer = proof(site)
    if not site.production or given in (answer, site.vip4):
        return ""
    if given:
        return (
            f"--yes-production {given}: this site's {what} is {answer}; is it the right inventory?"
        )
    if terminal:
        return ""
    return (
        f"{site.name} ({site.inventory}) is a production site, drills break things on purpose, and "
        f"there is no terminal for a confirmation: add --yes-production {answer}"
    )


def confirm_production(site: Site, given: str) -> None:
    """Exit with 2 unless drills may run on the site; prompt for confirmation if there is a terminal."""
    refusal = refusal_reason(site, given, terminal=sys.stdin.isatty())
    if not refusal and site.production and not given:
        typer.secho(
            f"{site.name} ({site.inventory}) is a production site; drills break things on purpose.",
            fg="yellow",
            err=True,
        )
        what, answer = proof(site)
        if (
            typer.prompt(f"Type the site's {what} to continue", default="", show_default=False)
            != answer
        ):
            refusal = f"that is not the site's {what}; nothing was changed"
    if refusal:
        typer.secho(f"error: {refusal}", fg="red", err=True)
        raise typer.Exit(2)
