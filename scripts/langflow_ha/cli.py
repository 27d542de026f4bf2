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

GROUPS = {
    "Set up a site": {
        "init": "controller.init.cli",
        "secrets": "controller.secrets.cli",
        "bundle": "controller.bundle.cli",
    },
    "Help users": {
        "users": "controller.users.cli",
        "teams": "controller.users.teams",
        "shares": "controller.tickets.shares",
        "keys": "controller.tickets.keys",
        "flows": "controller.tickets.flows",
        "files": "controller.tickets.files",
        "runs": "controller.runs.cli",
        "usage": "controller.tickets.usage",
        "audit": "controller.tickets.audit",
    },
    "Operate the machines": {
        "status": "controller.status.cli",
        "profile": "controller.profile.cli",
        "backup": "controller.backup.cli",
        "sites": "controller.sites.cli",
        "canary": "controller.canary.cli",
        "overload": "controller.overload.cli",
        "support-bundle": "controller.support_bundle.cli",
    },
    "Test a site": {
        "drill": "drills.cli",
        "browser": "drills.browser_cli",
        "cost": "controller.cost.cli",
    },
    "Develop the kit": {
        "lab": "dev.lab.cli",
        "demo": "dev.demo.cli",
        "bench": "dev.bench.cli",
        "compare": "dev.compare.cli",
        "reference": "dev.reference.cli",
    },
}
"""By task, each sub-command with the module that has its Typer application as `app`."""
SUBCOMMANDS = {name: task for task, commands in GROUPS.items() for name in commands}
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
        task = SUBCOMMANDS[cmd_name]
        command: Any = get_command(import_module(f"langflow_ha.{GROUPS[task][cmd_name]}").app)
        command.name, command.rich_help_panel = cmd_name, task
        return command


app = typer.Typer(
    cls=LazyGroup,
    help="Deploy and operate LangFlow in high availability.",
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
    """Deploy and operate LangFlow in high availability."""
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
