"""`langflow-ha support-bundle`."""

from __future__ import annotations

import asyncio
import platform
import time
from importlib import metadata
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha import version
from langflow_ha.controller import terminal
from langflow_ha.controller.secrets.vault import write_private
from langflow_ha.controller.site.inventory import Site, SiteError
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.support_bundle import archive, variables
from langflow_ha.controller.support_bundle.nodes import Collected, collect
from langflow_ha.node.cluster_status.model import ClusterView

app = typer.Typer(add_completion=False)


async def _gather(site: Site, lines: int) -> tuple[ClusterView, dict[str, Collected]]:
    remote = SshRemote()
    view = await gather(site, remote, inventory_names=True)
    nodes = {n.inventory_name or n.name: n for n in (*site.nodes, site.witness) if n}
    collected = await asyncio.gather(*(collect(remote, node, lines) for node in nodes.values()))
    return view, dict(zip(nodes, collected, strict=True))


@app.command()
def support_bundle(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    output: Annotated[
        Path | None,
        typer.Option("--output", "-o", help="New file (default: support-SITE-TIME.tar.gz)."),
    ] = None,
    lines: Annotated[
        int, typer.Option(min=1, max=100_000, help="Last log lines of each service on each node.")
    ] = 1000,
) -> None:
    """Collect status, versions, configuration and logs into one archive, with secrets masked.

    Exit code 0: complete; 1: written without some nodes or parts; 2: not written.
    """
    site = site_or_exit(name, inventory, vault_password_file)
    stem = f"support-{site.name}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}"
    output = output or Path(f"{stem}.tar.gz")
    try:
        if output.exists() or not output.parent.is_dir():
            raise SiteError(f"--output {output}: name a new file in an existing directory")
        hosts, secrets = variables.read(site, vault_password_file)
        with terminal.progress("Collecting from the nodes"):
            view, nodes = asyncio.run(_gather(site, lines))
        files = archive.contents(view, hosts, secrets, nodes)
        files["controller.txt"] = (
            f"langflow-ha {version()}\nansible-core {metadata.version('ansible-core')}\n"
            f"Python {platform.python_version()} on {platform.platform()}\n"
        )
        write_private(output, archive.pack(files, stem, view.at))
    except (SiteError, OSError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    typer.echo(f"wrote {output}\nRead it before you share it: logs can contain users' data.")
    if missing := files.get(archive.MISSING):
        typer.secho(f"warning: incomplete\n{missing.rstrip()}", fg="yellow", err=True)
        raise typer.Exit(1)
