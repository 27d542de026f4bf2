"""Send a request to `node/tickets/cli.py`, and print its answer."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, wraps
from inspect import Signature, signature
from typing import Any

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site import node_program
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    JsonOption,
    LabOption,
    TenantOption,
    VaultOption,
    check_tenant,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote

PROGRAM = ("/usr/local/bin/langflow-ha-node", "tickets")


@dataclass(frozen=True)
class Target:
    """The LangFlow that a command is for, and how to print."""

    lab: LabOption = ""
    inventory: InventoryOption = None
    vault_password_file: VaultOption = None
    tenant: TenantOption = ""
    as_json: JsonOption = False

    @cached_property
    def site(self) -> Site:
        return site_or_exit(self.lab, self.inventory, self.vault_password_file)

    def request(
        self, verb: str, timeout: float = node_program.TIMEOUT_S, **arguments: object
    ) -> dict[str, Any]:
        """Return a node's answer, or raise NoAnswer."""
        check_tenant(self.tenant)
        request = json.dumps({"verb": verb, "operator": node_program.operator(), **arguments})
        script, site = node_program.as_langflow(PROGRAM, self.tenant, request), self.site
        with terminal.progress("Waiting for a node"):
            return dict(asyncio.run(node_program.first_answer(site, SshRemote(), script, timeout)))

    def ask(self, verb: str, **arguments: Any) -> list[dict[str, Any]]:
        """Return the rows. Exits with 1 if the request was refused, and with 2 if no node answers."""
        try:
            answer = self.request(verb, **arguments)
        except node_program.NoAnswer as error:
            typer.secho(f"error: {error}", fg="red", err=True)
            raise typer.Exit(2) from None
        if refused := answer.get("refused"):
            for line in refused.splitlines():
                typer.secho(f"error: {terminal.printable(line)}", fg="red", err=True)
            typer.echo("Nothing was changed.", err=True)
            raise typer.Exit(1)
        return list(answer["rows"])

    def show(self, what: str, rows: Sequence[Mapping[str, Any]]) -> None:
        """Print the rows as a table, or as a JSON list under the key `what`."""
        if self.as_json:
            typer.echo(json.dumps({what: rows}, indent=2))
        elif rows:
            columns = list(dict.fromkeys(column for row in rows for column in row))
            cells = [[terminal.cell(row.get(column)) for column in columns] for row in rows]
            terminal.print_columns([[c.replace("_", " ") for c in columns], *cells])
        else:
            typer.echo(f"No {what}.")


def targeted(command: Callable[..., None]) -> Callable[..., None]:
    """Give a command the options of `Target`, in place of its parameter `target`."""
    own = dict(signature(command, eval_str=True).parameters)
    shared = signature(Target, eval_str=True).parameters
    del own["target"]

    @wraps(command)
    def with_options(**values: Any) -> None:
        command(target=Target(**{name: values.pop(name) for name in shared}), **values)

    parameters = [*own.values(), *shared.values()]
    # Typer reads both.
    vars(with_options)["__signature__"] = Signature(parameters)
    with_options.__annotations__ = {each.name: each.annotation for each in parameters}
    return with_options
