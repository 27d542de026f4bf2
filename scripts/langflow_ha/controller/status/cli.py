"""`langflow-ha status`: a one-page summary of a cluster.

Exit codes: 0 the cluster can fail over now; 1 it cannot; 2 the inventory is unusable or no node answers.
"""

from __future__ import annotations

import asyncio
import json
from dataclasses import asdict, replace
from typing import Annotated, Any

import typer

from langflow_ha.controller import terminal
from langflow_ha.controller.site import node_program
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.site.target import Target, targeted
from langflow_ha.controller.status import alerts, space
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.model import ClusterView, as_data

app = typer.Typer(help="Show the cluster status and whether it can fail over now.")


async def _gather(
    site: Site, *, counted: bool
) -> tuple[ClusterView, dict[str, Any], list[space.Disk]]:
    remote = SshRemote()
    view = await gather(site, remote, inventory_names=True)
    # Afterwards, so that these share its connections and wait for no dead node.
    up = {node.name for node in view.nodes if node.reachable}
    site = replace(site, nodes=tuple(n for n in site.nodes if (n.inventory_name or n.name) in up))
    alerting, disks = await asyncio.gather(
        alerts.gather(site, remote), space.gather(site, remote, counted=counted)
    )
    return view, alerting, disks


def _stored(target: Target) -> tuple[list[dict[str, Any]], list[tuple[str, str]]]:
    """Return LangFlow's largest data, also as lines. A full disk may have stopped its database."""
    try:
        answer = target.request("space", limit=space.LARGEST)
    except node_program.NoAnswer as error:
        answer = {"refused": str(error)}
    if "refused" in answer:
        return [], [(f"LangFlow's data: unknown ({answer['refused']})", "yellow")]
    rows = [f"{terminal.size(r['bytes']):>14}  {r['kind']} {r['name']}" for r in answer["rows"]]
    return answer["rows"], [(line, "") for line in ("LangFlow's data:", *rows)]


@app.callback(invoke_without_command=True)
@targeted
def status(
    target: Target,
    disk: Annotated[
        bool,
        typer.Option(
            "--disk",
            help="Also show what takes the disk space. --tenant selects whose tables and files.",
        ),
    ] = False,
) -> None:
    """Show the cluster status, the firing alerts and the free space. Exit code 0: can fail over now; 1: cannot; 2: no node answers."""
    site = target.site
    with terminal.progress("Counting the files" if disk else "Asking the nodes"):
        view, alerting, disks = asyncio.run(_gather(site, counted=disk))
    stored, stored_lines = _stored(target) if disk else ([], [])
    if target.as_json:
        more = {"alerting": alerting, "disks": list(map(asdict, disks)), "largest_data": stored}
        typer.echo(json.dumps(as_data(view) | more, indent=2))
    else:
        show(view, more=[*space.lines(disks), *stored_lines, *alerts.lines(alerting)])
    if not any(node.reachable for node in view.nodes):
        raise typer.Exit(2)
    raise typer.Exit(0 if view.verdict.can_fail_over else 1)
