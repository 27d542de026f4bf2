"""`langflow-ha runs`: find failed runs, retry and dismiss lost runs, and isolate, pause and release flows.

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
from langflow_ha.controller.runs import show
from langflow_ha.controller.runs.gather import ask
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.options import (
    check_tenant,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.site.ticket_options import LimitOption, SinceOption, note_limit
from langflow_ha.node.cluster_status.flows import parse

app = typer.Typer(
    help="Find failed runs, retry or dismiss lost ones, and isolate, pause or release flows.",
    no_args_is_help=True,
)
app.add_typer(show.app)
_DONE = {"retry": "queued again", "dismiss": "dismissed"}
_STATES = {
    "": "neither isolated nor paused",
    "isolated": "isolated",
    "paused": "paused until `runs release`",
}


@app.command("list")
@targeted
def list_(
    target: Target,
    failed: Annotated[bool, typer.Option("--failed", help="List the failed runs instead.")] = False,
    flow: Annotated[
        str, typer.Option(help="Only the failed runs of this flow, by name or ID.")
    ] = "",
    owner: Annotated[str, typer.Option(help="Only the failed runs of this user's flows.")] = "",
    since: SinceOption = "24h",
    limit: LimitOption = 100,
) -> None:
    """List the lost runs, and the isolated and paused flows. --since and --limit apply only to --failed. Exit code 2: no node answers."""
    if failed:
        runs = target.ask("failed-runs", flow=flow, owner=owner, since=since, limit=limit)
        target.show("failures", runs)
        note_limit(len(runs), limit)
        return
    if flow or owner:
        raise typer.BadParameter("--flow and --owner need --failed")
    answer = _ask(target, ["list"])
    if target.as_json:
        typer.echo(json.dumps(answer, indent=2))
        return
    if answer["lost"]:
        terminal.console(terminal.LOG_COLUMNS).print(_table(answer["lost"]))
    else:
        typer.echo("No lost runs.")
    for contained in map(parse, answer["contained_flows"]):
        typer.echo(f"{contained.state} flow {contained}")


@app.command(
    "dismiss", help="Take lost runs off the list for good. Exit code 1: a run was refused."
)
@app.command(
    "retry",
    help="Start lost runs again, which repeats their side effects. Exit code 1: a run was refused.",
)
@targeted
def change(
    target: Target,
    context: typer.Context,
    jobs: Annotated[list[UUID] | None, typer.Argument(help="Job IDs from `runs list`.")] = None,
    every: Annotated[bool, typer.Option("--all", help="All lost runs.")] = False,
) -> None:
    """Retry or dismiss lost runs, depending on the command's name."""
    if bool(jobs) == every:
        raise typer.BadParameter("give either job IDs or --all")
    verb = str(context.info_name)
    answer = _ask(target, [verb, *(map(str, jobs) if jobs else ["--all"])])
    if target.as_json:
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
@targeted
def change_flow(
    target: Target,
    context: typer.Context,
    flow: Annotated[str, typer.Argument(help="The flow's name or ID.")],
    owner: Annotated[
        str, typer.Option(help="Its owner, if several users have one of that name.")
    ] = "",
) -> None:
    """Change a flow's state or cancel its queued runs, depending on the command's name."""
    verb = str(context.info_name)
    try:
        flow_id = UUID(flow)
    except ValueError:
        flow_id = UUID(target.ask("find-flow", name=flow, owner=owner)[0]["id"])
    answer = _ask(target, [verb, str(flow_id)])
    if target.as_json:
        typer.echo(json.dumps(answer, indent=2))
    elif why := answer["refused"].get(str(flow_id)):
        where = (
            f"in the tenant {target.tenant}"
            if target.tenant
            else "in the default instance; a tenant's flow needs --tenant"
        )
        typer.echo(f"{flow_id}: refused, because {why} {where}")
    else:
        cancelled = f"{answer['cancelled']} queued runs cancelled; " if verb == "cancel" else ""
        typer.echo(f"{flow_id}: {cancelled}the flow is {_STATES[answer['state']]}")
    raise typer.Exit(1 if answer["refused"] else 0)


def _ask(target: Target, arguments: Sequence[str]) -> dict[str, Any]:
    check_tenant(target.tenant)
    try:
        return asyncio.run(ask(target.site, SshRemote(), arguments, target.tenant))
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
