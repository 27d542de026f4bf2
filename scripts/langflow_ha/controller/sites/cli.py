"""`langflow-ha sites`: move the writing role between two sites.

Exit codes: 0 done, 1 refused or failed, 2 usage error.
"""

from __future__ import annotations

import asyncio
import json
import sys
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Annotated

import typer

from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.sites import plan
from langflow_ha.controller.sites.act import Steps
from langflow_ha.controller.sites.pair import Side, StepError
from langflow_ha.controller.sites.plan import Plan, RefusedError
from langflow_ha.controller.sites.view import SiteView

app = typer.Typer(help="Switch over, fail over or rejoin one of two sites.", no_args_is_help=True)

Planner = Callable[[Side, Side], Awaitable[Plan]]
_HEARTBEAT_SECONDS = 6.0
"""Long enough for a round of a guard that waits for a timeout."""


def _as_planner(decide: Callable[[SiteView, SiteView], Plan]) -> Planner:
    async def planner(here: Side, there: Side) -> Plan:
        return decide(here.view, there.view)

    return planner


async def _failover(here: Side, there: Side) -> Plan:
    def heartbeat() -> int:
        return max((r.witness_heartbeat for r in here.view.reports.values()), default=0)

    if first := heartbeat():
        await asyncio.sleep(_HEARTBEAT_SECONDS)
        await here.look(beyond=True)
    return plan.failover(here.view, there.view, witness_hears_it=heartbeat() > first)


def _confirm(given: str, name: str, question: str) -> None:
    if not given and sys.stdin.isatty():
        given = typer.prompt(f"{question} Type {name} to continue")
    if given != name:
        raise RefusedError(f"confirm with --confirm {name}" + (f", not {given!r}" if given else ""))


async def _execute(
    here: Side,
    there: Side,
    planner: Planner,
    question: str,
    confirm: str,
    *,
    check: bool,
    as_json: bool,
) -> None:
    await asyncio.gather(here.look(beyond=True), there.look(beyond=True))
    todo = await planner(here, there)
    names = {"here": here.name, "there": there.name}
    texts = [step.value.format(**names) for step in todo.steps]
    named = there.name if planner is _failover else here.name
    question = question.format(**names)
    if as_json:
        typer.echo(
            json.dumps(
                {"notes": todo.notes, "steps": texts, "question": question, "confirm": named}
            )
        )
        return
    for line in [*todo.notes, *(f"Would do: {text}" for text in texts if check)]:
        typer.echo(line)
    if check or not texts:
        return
    if question:
        _confirm(confirm, named, question)
        if not confirm:  # the operator may have taken minutes to answer
            await _execute(here, there, planner, question, named, check=False, as_json=False)
            return
    started, steps = (
        time.monotonic(),
        Steps(here, there, lambda line: typer.echo(f"        {line}")),
    )
    for step, text in zip(todo.steps, texts, strict=True):
        typer.echo(f"{time.monotonic() - started:5.0f} s {text}")
        await steps.run(step)
    typer.echo(f"{time.monotonic() - started:5.0f} s Done")


def _register(name: str, planner: Planner, summary: str, question: str = "") -> None:
    @app.command(name, help=summary)
    def command(
        lab: LabOption = "",
        inventory: InventoryOption = None,
        vault_password_file: VaultOption = None,
        check: Annotated[
            bool, typer.Option("--check", help="Show the steps and change nothing.")
        ] = False,
        as_json: Annotated[bool, typer.Option("--json", help="Like --check, as JSON.")] = False,
        confirm: Annotated[str, typer.Option(help="The site name that the prompt asks for.")] = "",
    ) -> None:
        site = site_or_exit(lab, inventory, vault_password_file)
        peer: Path | None = site.peer_inventory
        if peer is None:
            typer.secho(f"error: {site.inventory} does not set peer_inventory", fg="red", err=True)
            raise typer.Exit(2)
        remote = SshRemote()
        sides = Side(site, remote), Side(site_or_exit("", peer, vault_password_file), remote)
        try:
            asyncio.run(_execute(*sides, planner, question, confirm, check=check, as_json=as_json))
        except RefusedError as error:
            typer.secho(f"refused: {error}. Nothing was changed.", fg="red", err=True)
            raise typer.Exit(1) from error
        except StepError as error:
            typer.secho(f"error: {error}. Run the command again to resume.", fg="red", err=True)
            raise typer.Exit(1) from error


_register(
    "switchover",
    _as_planner(plan.switchover),
    "Make the inventory's site the writer. Nothing is lost.",
    "LangFlow is unavailable until it has started at {here}.",
)
_register(
    "failover",
    _failover,
    "Make the inventory's site the writer, because the other one is lost.",
    "Confirm that {there} is powered off or destroyed. If it is only cut off, both sites will write.",
)
_register(
    "rejoin",
    _as_planner(plan.rejoin),
    "Make the inventory's site a standby again, and keep a copy of what only it has.",
    "The database at {here} will be replaced by that of {there}.",
)
_register("arm", _as_planner(plan.arm), "Turn automatic failover on. This needs a witness.")
_register("disarm", _as_planner(plan.disarm), "Turn automatic failover off.")
