"""`langflow-ha reference`: write the manual's generated pages, or check that they are up to date."""

from __future__ import annotations

import asyncio
from pathlib import Path

import typer

from langflow_ha import ROOT
from langflow_ha.controller.preflight.specs import load_specs, wiring
from langflow_ha.controller.preflight.variables import Variables
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import Remote, RemoteError, SshRemote
from langflow_ha.dev.reference import metrics
from langflow_ha.dev.reference.ports import ports
from langflow_ha.dev.reference.render import reference

FILE = ROOT / "docs" / "reference.md"
PORTS_FILE = ROOT / "docs" / "ports.md"
METRICS_FILE = ROOT / "docs" / "metrics.md"
KNOWN = Path(__file__).with_name("known.py")

app = typer.Typer(
    help="The generated pages: every variable, every open port, every metric.",
    no_args_is_help=True,
)


def pages() -> dict[Path, str]:
    """Return the expected content of the generated pages."""
    rules = wiring()["__firewall_map"]
    return {FILE: reference(Variables(load_specs(), wiring())), PORTS_FILE: ports(rules)}


def _is(file: Path, text: str) -> bool:
    return file.exists() and file.read_text("utf-8") == text


@app.command()
def write() -> None:
    """Write docs/reference.md from the roles' argument specs, and docs/ports.md from the firewall map."""
    for file, text in pages().items():
        name = file.relative_to(ROOT)
        if _is(file, text):
            typer.echo(f"{name} is up to date")
            continue
        file.write_text(text, "utf-8")
        typer.echo(f"wrote {name}")


@app.command()
def check() -> None:
    """Exit with 1 if docs/reference.md or docs/ports.md is out of date."""
    stale = [str(file.relative_to(ROOT)) for file, text in pages().items() if not _is(file, text)]
    if stale:
        typer.secho(f"{', '.join(stale)}: stale; run: langflow-ha reference write", err=True)
        raise typer.Exit(1)


@app.command("metrics")
def write_metrics(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
) -> None:
    """Write docs/metrics.md from a running site's Prometheus; exit with 2 if the query fails."""
    site = site_or_exit(name, inventory, vault_password_file)
    try:
        text = metrics.metrics(asyncio.run(known(site, SshRemote())))
    except (RemoteError, ValueError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    METRICS_FILE.write_text(text, "utf-8")
    typer.echo(f"wrote {METRICS_FILE.relative_to(ROOT)}")


async def known(site: Site, remote: Remote) -> str:
    """Return what `known.py` prints on a monitoring node. Raises RemoteError."""
    node = next((node for node in site.nodes if "monitoring" in node.groups), None)
    if node is None:
        raise RemoteError(f"{site.inventory}: no host is in the group monitoring")
    script = KNOWN.read_text("utf-8")
    command = f"python3 - {node.cluster_address} <<'END_OF_KNOWN'\n{script}\nEND_OF_KNOWN\n"
    done = await remote.run(node, command, timeout=90)
    if done.code:
        raise RemoteError(f"{node.name}: {done.stderr.strip()}")
    return done.stdout
