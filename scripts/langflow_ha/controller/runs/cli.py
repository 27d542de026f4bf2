"""`langflow-ha runs`: retry and dismiss lost runs, and isolate, pause and release flows.

Exit codes: 0 success; 1 a run or a flow was refused; 2 wrong usage, or no node answers.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Annotated, Any
from uuid import UUID

import typer
from rich.table import Column, Table
from rich.text import Text

from langflow_ha.controller import terminal
from langflow_ha.controller.runs.gather import ask
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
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
from langflow_ha.node.cluster_status.flows import parse

app = typer.Typer(
    help="Retry or dismiss lost runs, and isolate, pause or release flows.", no_args_is_help=True
)
_DONE = {"retry": "queued again", "dismiss": "dismissed"}
_STATES = {
    "": "neither isolated nor paused",
    "isolated": "isolated",
    "paused": "paused until `runs release`",
}


@app.command("list")
def list_(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """List the lost runs, and the isolated and paused flows. Exit code 2: no node answers."""
    answer = _ask(site_or_exit(name, inventory, vault_password_file), ["list"], tenant)
    if as_json:
        typer.echo(json.dumps(answer, indent=2))
        return
    if answer["lost"]:
        terminal.console(terminal.LOG_COLUMNS).print(_table(answer["lost"]))
    else:
        typer.echo("No lost runs.")
    for flow in map(parse, answer["contained_flows"]):
        typer.echo(f"{flow.state} flow {flow}")


@app.command(
    "dismiss", help="Take lost runs off the list for good. Exit code 1: a run was refused."
)
@app.command(
    "retry",
    help="Start lost runs again, which repeats their side effects. Exit code 1: a run was refused.",
)
def change(
    context: typer.Context,
    jobs: Annotated[list[UUID] | None, typer.Argument(help="Job IDs from `runs list`.")] = None,
    every: Annotated[bool, typer.Option("--all", help="All lost runs.")] = False,
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Retry or dismiss lost runs, depending on the command's name."""
    if bool(jobs) == every:
        raise typer.BadParameter("give either job IDs or --all")
    verb, site = str(context.info_name), site_or_exit(name, inventory, vault_password_file)
    answer = _ask(site, [verb, *(map(str, jobs) if jobs else ["--all"])], tenant)
    if as_json:
        typer.echo(json.dumps(answer, indent=2))
    else:
        lines = [f"{job}: {_DONE[verb]}" for job in answer["done"]]
        lines += [f"{job}: refused, because {why}" for job, why in answer["refused"].items()]
        typer.echo("\n".join(lines) or "No lost runs.")
    raise typer.Exit(1 if answer["refused"] else 0)


@app.command("cancel", help="Cancel a flow's queued runs for good. Executing runs go on.")
@app.command("pause", help="Start no run of a flow: queued runs wait, and attached runs get 503.")
@app.command("release", help="End a flow's isolation and its pause.")
@app.command("isolate", help="Give each run of a flow its own process, until you release it.")
def change_flow(
    context: typer.Context,
    flow_id: Annotated[UUID, typer.Argument(help="From `runs list` or the editor's URL.")],
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    tenant: TenantOption = "",
    as_json: JsonOption = False,
) -> None:
    """Change a flow's state or cancel its queued runs, depending on the command's name."""
    verb, site = str(context.info_name), site_or_exit(name, inventory, vault_password_file)
    answer = _ask(site, [verb, str(flow_id)], tenant)
    if as_json:
        typer.echo(json.dumps(answer, indent=2))
    elif why := answer["refused"].get(str(flow_id)):
        where = (
            f"in the tenant {tenant}"
            if tenant
            else "in the default instance; a tenant's flow needs --tenant"
        )
        typer.echo(f"{flow_id}: refused, because {why} {where}")
    else:
        cancelled = f"{answer['cancelled']} queued runs cancelled; " if verb == "cancel" else ""
        typer.echo(f"{flow_id}: {cancelled}the flow is {_STATES[answer['state']]}")
    raise typer.Exit(1 if answer["refused"] else 0)


def _ask(site: Site, arguments: Sequence[str], tenant: str) -> dict[str, Any]:
    check_tenant(tenant)
    try:
        return asyncio.run(ask(site, SshRemote(), arguments, tenant))
    except NoAnswer as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error


def _table(runs: Sequence[Mapping[str, Any]]) -> Table:
    fixed = (Column(title, no_wrap=True) for title in ("job", "lost (UTC)", "kind"))
    table = Table(*fixed, "flow", "starts", "why", box=None, pad_edge=False)
    for run in runs:
        history = run["history"]
        last = history[-1] if history else {}
        why = [last["node"], last["why"]] if last.get("event") == "lost" else []
        why.append(run["reason"])
        if run["blocked"]:
            why.append(f"no retry, because {run['blocked']}")
        starts = 1 + sum(entry["event"] in ("repeated", "retried") for entry in history)
        lost_at = f"{datetime.fromisoformat(run['lost_at']).astimezone(UTC):%Y-%m-%d %H:%M}"
        cells = (
            run["job"],
            lost_at,
            run["kind"],
            run["flow_name"],
            starts,
            ": ".join(filter(None, why)),
        )
        # A flow's name is a user's text: neither markup nor escape sequences may take effect.
        table.add_row(*(Text(terminal.printable(str(cell))) for cell in cells))
    return table
