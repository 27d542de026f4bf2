"""`langflow-ha init`: create the directory of a site."""

from __future__ import annotations

import configparser
import shlex
from pathlib import Path
from typing import Annotated, NoReturn

import typer

from langflow_ha import ROOT
from langflow_ha.controller.init import directory
from langflow_ha.controller.init.layout import CONFIG, INVENTORY, PEER_INVENTORY, Shape

app = typer.Typer(add_completion=False)

NEXT_STEPS = """
Next steps:
  cd {site}
  $EDITOR inventory/hosts.yml inventory/group_vars/all/main.yml   # replace every CHANGE_ME
  langflow-ha secrets init --create-vault-password-file           # keep a copy of that file
  langflow-ha bundle build                                        # takes about ten minutes
  ssh root@NODE true                                              # for each node: accept the host key
  ansible-playbook playbooks/preflight.yml                        # changes nothing
  ansible-playbook playbooks/site.yml
  langflow-ha status

The manual is in docs/; start with docs/first-day.md."""


def _fail(message: str) -> NoReturn:
    typer.secho(f"error: {message}", fg="red", err=True)
    raise typer.Exit(1)


@app.command()
def init(
    site: Annotated[Path, typer.Argument(help="Directory of the site; created if missing.")],
    shape: Annotated[
        Shape,
        typer.Option(
            help="standard: three machines that each run everything; minimal: two and a witness; scale: machines for each tier; "
            "external: three machines that use your load balancer and your PostgreSQL; "
            "multisite: two sites, in inventory and inventory-south."
        ),
    ] = Shape.STANDARD,
) -> None:
    """Create a site directory with a commented inventory and an ansible.cfg. Never overwrites a file."""
    try:
        if site.resolve() == ROOT:
            _fail(f"{site} is the kit itself; name a new directory")
        for name in directory.foreign(site, ROOT):
            _fail(
                f"{site / name} exists and does not lead to this kit ({ROOT}); "
                "remove or rename it and run this command again, or name another directory"
            )
        created = list(directory.create(site, ROOT, shape))
        outdated = directory.outdated(site, ROOT)
    except (OSError, UnicodeError, configparser.Error) as error:
        _fail(f"cannot prepare {site}: {error}")
    typer.echo(f"{site}: created {', '.join(created) or 'nothing'}")
    if outdated:
        typer.echo(f"{site / CONFIG} was kept. It lacks or changes these settings of the kit:")
        typer.echo("\n".join(f"  {line}" for line in outdated))
    if INVENTORY in created:
        typer.echo(NEXT_STEPS.format(site=shlex.quote(str(site))))
    else:
        typer.echo(f"{site / INVENTORY} was kept.")
    if PEER_INVENTORY in created:
        typer.echo(
            f"For the second site, give each command -i {PEER_INVENTORY}; see docs/sites.md."
        )
