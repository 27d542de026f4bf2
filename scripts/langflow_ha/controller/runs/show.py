"""`langflow-ha runs show`: one run, with its components and its lines in the journals of all nodes."""

from __future__ import annotations

import asyncio
import json
import shlex
from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote
from langflow_ha.controller.site.target import Target, targeted

app = typer.Typer()
MARGIN_S = 60
"""For the nodes' clocks, and for lines that follow a run's end."""
MOST_LINES = 200


def journal_command(run: Mapping[str, Any], tenant: str) -> str:
    """Return the command that prints a run's lines, the newest first. The times keep it from reading the whole journal."""
    limits = [
        f"--{option}=@{datetime.fromisoformat(time).timestamp() + margin:.0f}"
        for option, time, margin in (
            ("since", run["started"], -MARGIN_S),
            ("until", run["ended"], MARGIN_S),
        )
        if time
    ]
    instance = f"@{tenant}" if tenant else ""
    units = [f"--unit={name}{instance}.service" for name in ("langflow", "langflow-ha-runs")]
    output = [
        "--quiet",
        "--output=json",
        "--all",
        "--reverse",
        "--output-fields=MESSAGE",
        f"--lines={MOST_LINES}",
    ]
    return shlex.join(["journalctl", *units, *limits, f"--grep={run['id']}", *output])


async def _lines(remote: Remote, node: Node, command: str) -> list[dict[str, Any]]:
    try:
        done = await remote.run(node, command)
        # Without a match, journalctl exits with 1 and says nothing.
        if done.code and (reason := done.stderr.strip()):
            raise RemoteError(reason.rpartition("\n")[2])
    except (RemoteError, OSError) as error:
        typer.secho(f"warning: no log lines of {node.name}: {error}", fg="yellow", err=True)
        return []
    entries = [json.loads(line) for line in done.stdout.split("\n") if line.startswith("{")]
    return [
        {"at": int(e["__REALTIME_TIMESTAMP"]) / 1e6, "node": node.name, "line": str(e["MESSAGE"])}
        for e in reversed(entries)
    ]


async def _log(target: Target, run: Mapping[str, Any]) -> list[dict[str, Any]]:
    remote, command = SshRemote(), journal_command(run, target.tenant)
    nodes = (node for node in target.site.nodes if "langflow" in node.groups)
    found = await asyncio.gather(*(_lines(remote, node, command) for node in nodes))
    return sorted((line for lines in found for line in lines), key=lambda line: line["at"])


@app.command()
@targeted
def show(
    target: Target, run: Annotated[UUID, typer.Argument(help="An ID from `runs list`.")]
) -> None:
    """Show a run's owner, times and reason, each component's duration, and its log lines from all nodes."""
    (found,) = target.ask("show-run", run=str(run))
    log = asyncio.run(_log(target, found))
    if target.as_json:
        typer.echo(json.dumps({"run": found | {"log": log}}, indent=2))
        return
    components = found.pop("components")
    terminal.print_fields(found)
    typer.echo()
    target.show("components", components)
    typer.echo()
    if log:
        terminal.print_columns([(line["node"], line["line"]) for line in log])
    else:
        typer.echo("No log lines.")
