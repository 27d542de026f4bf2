"""The `langflow-ha` command on the controller, which only registers the sub-commands.

A sub-command's module is imported on demand, so that `langflow-ha lab info` does not wait for the imports of the drills.
"""

from __future__ import annotations

import configparser
import os
from getpass import getpass
from importlib import import_module
from typing import Annotated, Any

import typer
from typer.core import TyperGroup
from typer.main import get_command

from langflow_ha import INSTALLED, ROOT, version
from langflow_ha.controller.init import directory
from langflow_ha.controller.site import sudo

SUBCOMMANDS = {
    "init": "langflow_ha.controller.init.cli",
    "lab": "langflow_ha.dev.lab.cli",
    "bundle": "langflow_ha.controller.bundle.cli",
    "secrets": "langflow_ha.controller.secrets.cli",
    "status": "langflow_ha.controller.status.cli",
    "support-bundle": "langflow_ha.controller.support_bundle.cli",
    "runs": "langflow_ha.controller.runs.cli",
    "users": "langflow_ha.controller.users.cli",
    "teams": "langflow_ha.controller.users.teams",
    "shares": "langflow_ha.controller.tickets.shares",
    "sites": "langflow_ha.controller.sites.cli",
    "backup": "langflow_ha.controller.backup.cli",
    "drill": "langflow_ha.drills.cli",
    "demo": "langflow_ha.dev.demo.cli",
    "bench": "langflow_ha.dev.bench.cli",
    "canary": "langflow_ha.controller.canary.cli",
    "cost": "langflow_ha.controller.cost.cli",
    "compare": "langflow_ha.dev.compare.cli",
    "overload": "langflow_ha.controller.overload.cli",
    "browser": "langflow_ha.drills.browser_cli",
    "reference": "langflow_ha.dev.reference.cli",
}
"""Name of the sub-command -> module that has its Typer application as `app`."""
if INSTALLED:
    # It writes the manual's generated pages into the kit.
    del SUBCOMMANDS["reference"]


class LazyGroup(TyperGroup):
    """A command group that imports a member only when it is used or listed."""

    def list_commands(self, ctx: Any) -> list[str]:
        """Return the names in the order of the table."""
        return list(SUBCOMMANDS)

    def get_command(self, ctx: Any, cmd_name: str) -> Any:
        """Return the sub-command, or None when there is none of that name."""
        if cmd_name not in SUBCOMMANDS:
            return None
        command = get_command(import_module(SUBCOMMANDS[cmd_name]).app)
        command.name = cmd_name
        return command


app = typer.Typer(
    cls=LazyGroup,
    help="LangFlow in high availability: lab, artefacts, secrets, status and drills.",
    no_args_is_help=True,
    add_completion=False,
)


def _print_version(wanted: bool) -> None:
    if wanted:
        typer.echo(f"langflow-ha {version()}")
        raise typer.Exit


@app.callback()
def _root(
    _version: Annotated[
        bool,
        typer.Option(
            "--version", callback=_print_version, is_eager=True, help="Show the kit's version."
        ),
    ] = False,
    ask_become_pass: Annotated[
        bool, typer.Option("--ask-become-pass", "-K", help="Ask for the nodes' sudo password.")
    ] = False,
) -> None:
    """LangFlow in high availability: lab, artefacts, secrets, status and drills."""
    if ask_become_pass:
        os.environ[sudo.VARIABLE] = getpass("sudo password: ")


def _use_site_directory() -> None:
    """In a site directory or another project, default to the inventory and vault password file that `ansible-playbook` uses."""
    if not (config := directory.config_in_use()):
        return
    site = config.parent
    try:
        for name, value in directory.environment(config).items():
            os.environ.setdefault(name, value)
    except (OSError, UnicodeError, configparser.Error) as error:
        typer.secho(f"error: cannot read the ansible.cfg of {site}: {error}", fg="red", err=True)
        raise SystemExit(2) from error
    if directory.is_site(site) and directory.foreign(site, ROOT):
        typer.secho(
            f"warning: the playbooks of {site} are not those of this command; `langflow-ha init .` shows the fix",
            fg="yellow",
            err=True,
        )


def main() -> None:
    """Entry point of the console script."""
    _use_site_directory()
    app()
