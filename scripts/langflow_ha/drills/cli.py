"""`langflow-ha drill`: list and run drills, write reports and measure throughput.

Exit codes of `run`: 0 all passed; 1 a drill failed; 2 the run could not start; 3 none failed, but one was skipped. With `--plan`: 0 all
would run now; 2 the site cannot be used; 3 one would be skipped.
"""

from __future__ import annotations

import asyncio
import time
from dataclasses import replace
from pathlib import Path
from typing import Annotated

import httpx
import typer
from rich.table import Table

from langflow_ha.controller.site.inventory import Site, SiteError, load_site
from langflow_ha.controller.site.options import (
    InventoryOption,
    LabOption,
    VaultOption,
    site_or_exit,
)
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.drills import capacity, during, plan, record, soak_cli, window
from langflow_ha.drills.alerts.cli import alerts
from langflow_ha.drills.api.http import ApiError
from langflow_ha.drills.benchmarks import file_rates, throughput
from langflow_ha.drills.catalogue import KNOWN, PROFILES, chosen, two_sites
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.engine import for_safety_only
from langflow_ha.drills.guard import ProductionOption, confirm_production, proof
from langflow_ha.drills.model import Drill, Record
from langflow_ha.drills.report.publish import write_metrics, write_page
from langflow_ha.drills.runs import lost
from langflow_ha.drills.runs.client import SECONDS
from langflow_ha.drills.runs.flow import MAX_SECONDS
from langflow_ha.drills.session import SessionError, logged_in, only_one, session
from langflow_ha.drills.sites import cli as sites_cli
from langflow_ha.drills.sites import state
from langflow_ha.drills.terminal import (
    CallbackPortOption,
    DirectoryOption,
    LoadOption,
    SeedOption,
    TextfileOption,
    add_row,
    carry_out,
    class_lines,
    console,
    failure_lines,
    fresh_seed,
    outcome_line,
    progress_printer,
    publish,
    run_lines,
    span_line,
)

app = typer.Typer(
    help="Inject one fault at a time and measure what clients see.", no_args_is_help=True
)
app.command("soak")(soak_cli.soak)
app.command("alerts")(alerts)


def _drills(ids: list[str] | None, profile: str) -> tuple[Drill, ...]:
    if profile not in PROFILES:
        raise typer.BadParameter(f"{profile!r}: {', '.join(PROFILES)}", param_hint="--profile")
    try:
        return chosen(ids or [], profile)
    except KeyError as error:
        raise typer.BadParameter(
            f"{error.args[0]!r} is not a drill: see `langflow-ha drill list`", param_hint="--drill"
        ) from error


def _with_queued_runs(drill: Drill) -> Drill:
    if "background" in drill.classes or drill.profile == two_sites.PROFILE:
        raise typer.BadParameter(
            f"{drill.id!r} needs free background slots or switches sites: choose other drills with --drill",
            param_hint="--queued-runs",
        )
    return replace(drill, backlog=True)


SafetyOnlyOption = Annotated[
    bool,
    typer.Option(
        "--safety-only",
        help="Check only safety and recovery, with longer timeouts; ignore timings and failure rates.",
    ),
]


@app.command("list")
def list_drills() -> None:
    """Print the drills, their budgets and repetitions."""
    table = Table(pad_edge=False)
    for name in ("drill", "what breaks", "budget"):
        table.add_column(name)
    for name in ("runs", "profile"):
        table.add_column(name, no_wrap=True)
    for drill in KNOWN:
        table.add_row(
            drill.id, drill.title, plan.limit(drill), str(drill.repetitions), drill.profile
        )
    console.print(table)


@app.command()
def run(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    drill: Annotated[
        list[str] | None,
        typer.Option("--drill", "-d", help="Id of a drill (repeatable); default: the profile."),
    ] = None,
    repeat: Annotated[int, typer.Option(help="Repetitions; 0 uses the catalogue's.")] = 1,
    profile: Annotated[
        str, typer.Option(help="short, full (includes short), kernel or sites.")
    ] = "short",
    every: Annotated[
        bool, typer.Option("--all", help="The full profile, with the repetitions of the catalogue.")
    ] = False,
    only_plan: Annotated[
        bool, typer.Option("--plan", help="Print the plan without changing anything.")
    ] = False,
    report: Annotated[Path | None, typer.Option(help="Write the Markdown summary here.")] = None,
    textfile: TextfileOption = None,
    directory: DirectoryOption = None,
    integrity: Annotated[
        str,
        typer.Option(
            help="When to run langflow check-integrity (20 s of one core): each, last or never."
        ),
    ] = "last",
    seed: SeedOption = 0,
    load: LoadOption = 1.0,
    safety_only: SafetyOnlyOption = False,
    queued_runs: Annotated[
        bool,
        typer.Option(
            "--queued-runs", help="Have background runs executing and queued at the fault."
        ),
    ] = False,
    callback_port: CallbackPortOption = 0,
    yes_production: ProductionOption = "",
) -> None:
    """Run drills one after another."""
    if every:
        profile, repeat = "full", 0
    drills = _drills(drill, profile)
    if queued_runs:
        drills = tuple(map(_with_queued_runs, drills))
    if safety_only:
        drills = tuple(map(for_safety_only, drills))
    if integrity not in ("each", "last", "never"):
        raise typer.BadParameter(f"{integrity!r}: each, last or never", param_hint="--integrity")
    paired = [d.id for d in drills if d.profile == two_sites.PROFILE]
    if 0 < len(paired) < len(drills):
        raise typer.BadParameter(
            f"{paired[0]!r} changes the writing site: run the other drills separately",
            param_hint="--drill",
        )
    site = site_or_exit(name, inventory, vault_password_file)
    sites = sites_cli.both(site, vault_password_file) if paired else (site,)
    journal = record.Journal(directory or site.state_directory)
    if only_plan and paired:
        raise typer.Exit(asyncio.run(sites_cli.show_plans(sites, drills)))
    if only_plan:
        raise typer.Exit(_show_plans(site, [(d, repeat or d.repetitions) for d in drills], journal))
    confirm_production(max(sites, key=lambda each: each.production), yes_production)
    records: list[Record] = []
    try:
        seed = seed or fresh_seed()
        carry_out(
            sites_cli.run(sites, drills, repeat, journal, records, vault_password_file, seed, load)
            if paired
            else _run(site, drills, repeat, integrity, journal, records, seed, load, callback_port)
        )
    finally:
        if records:
            summaries = record.summarise(records)
            console.print(record.table(summaries))
            for line in failure_lines(records):
                console.print(line, markup=False, soft_wrap=True)
            if report:
                report.parent.mkdir(parents=True, exist_ok=True)
                report.write_text(record.markdown(summaries, site.name), "utf-8")
            publish(site, journal, textfile)
    raise typer.Exit(record.exit_code(record.summarise(records)))


def _show_plans(site: Site, drills: list[tuple[Drill, int]], journal: record.Journal) -> int:
    """Print the plans; return 3 when a drill would be skipped, else 0."""
    plans = asyncio.run(plan.gathered(site, SshRemote(), drills, journal.read()))
    for one in plans:
        console.print(plan.text(one), markup=False, soft_wrap=True)
    if site.production:
        what, answer = proof(site)
        console.print(
            f"a real run asks for the {what} of this production site: {answer}", markup=False
        )
    return 3 if any(one.refused for one in plans) else 0


async def _run(
    site: Site,
    drills: tuple[Drill, ...],
    repeat: int,
    integrity: str,
    journal: record.Journal,
    records: list[Record],
    seed: int,
    load: float,
    callback_port: int,
) -> None:
    say = progress_printer()
    if any(drill.hold_drawn for drill in drills):
        say(f"seed {seed}: --seed {seed} repeats the same durations")
    if load not in (1, capacity.AUTO):
        say(f"{load:g} of the usual client load")
    async with session(site, say, seed=seed, load=load, callback_port=callback_port) as engine:
        for drill in drills:
            count = repeat or drill.repetitions
            for repetition in range(1, count + 1):
                check = integrity == "each" or (integrity == "last" and repetition == count)
                result = await engine.run(drill, repetition, integrity=check)
                journal.add(result)
                records.append(result)
                say(outcome_line(result, count))


@app.command("report")
def write_report(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    output: Annotated[
        Path | None, typer.Option(help="Output file; default: report.html next to the records.")
    ] = None,
    textfile: TextfileOption = None,
    directory: DirectoryOption = None,
) -> None:
    """Write the HTML report of all recorded drills of the site."""
    site = site_or_exit(name, inventory, vault_password_file)
    journal = record.Journal(directory or site.state_directory)
    try:
        path = write_page(journal, site.name, output)
        if textfile:
            write_metrics(journal, site.name, textfile)
    except OSError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    typer.echo(path)


@app.command("window")
def maintenance_window(
    calendar: Annotated[str, typer.Option(help="Window start, in systemd's OnCalendar format.")],
    minutes: Annotated[int, typer.Option(min=1, help="Window length in minutes.")],
    needs: Annotated[int, typer.Option(min=0, help="Minutes that must remain.")] = 0,
    skip_standby: Annotated[
        Path | None,
        typer.Option(help="Inventory of one of two sites: exit with 1 unless it is the writer."),
    ] = None,
    vault_password_file: VaultOption = None,
) -> None:
    """Check whether the maintenance window is open. Exit codes: 0 open; 1 closed, too little time left, or a standby site; 255 invalid input.

    The codes match systemd's ExecCondition: 1 skips the unit, 255 fails it.
    """
    now = time.time()
    try:
        opened = window.first_opening(calendar, now - 60 * minutes)
    except window.WindowError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(255) from error
    left = window.remaining(opened, 60 * minutes, now)
    typer.echo(f"{left / 60:.0f} minutes of the maintenance window are left, {needs} are needed")
    if left <= 0 or left < 60 * needs:
        raise typer.Exit(1)
    if skip_standby:
        _exit_if_standby(skip_standby, vault_password_file)


def _exit_if_standby(inventory: Path, vault_password_file: Path | None) -> None:
    try:
        site = load_site(lab="", inventory=inventory, vault_password_file=vault_password_file)
    except SiteError as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(255) from error
    (found,) = asyncio.run(state.read([site], SshRemote()))
    # If no guard answers, the drill starts and reports that: a broken site must not look like a standby.
    if found.mode not in ("writing", "unknown"):
        typer.echo(
            f"drill skipped: {found.name} is not the writing site (mode {found.mode}), "
            "and drills need its own LangFlow and a writable database"
        )
        raise typer.Exit(1)


@app.command("during")
def during_command(
    command: Annotated[list[str], typer.Argument(help="The command to run, after `--`.")],
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    outage: Annotated[
        float | None,
        typer.Option(min=0, help="Allowed downtime in seconds; default: no request may fail."),
    ] = None,
    allow_degraded: Annotated[
        bool,
        typer.Option(
            "--allow-degraded",
            help="Start on a degraded cluster, for a command that repairs it, such as replace_node.yml.",
        ),
    ] = False,
    load: LoadOption = 1.0,
    runs: Annotated[
        bool | None,
        typer.Option(
            "--runs/--no-runs",
            help="Require or omit the long runs; default: count them if flows can reach this machine.",
        ),
    ] = None,
    run_seconds: Annotated[
        int, typer.Option(min=0, max=MAX_SECONDS, help="Duration of a long run.")
    ] = int(SECONDS),
    cookies: Annotated[
        bool, typer.Option("--cookies", help="The senders of long runs keep cookies.")
    ] = False,
    callback_port: CallbackPortOption = 0,
    safety_only: SafetyOnlyOption = False,
    title: Annotated[str, typer.Option(help="Name of the run; default: the command.")] = "",
    table: Annotated[
        Path | None, typer.Option(help="Append the result to the table in this Markdown file.")
    ] = None,
    yes_production: ProductionOption = "",
) -> None:
    """Run a command under the drills' client load. Exit codes are those of `run`; 1 also when the command fails."""
    site = site_or_exit(name, inventory, vault_password_file)
    confirm_production(site, yes_production)
    drill = during.drill(command, outage, title)
    if safety_only:
        drill = for_safety_only(drill)
    long_runs = None if runs is False else during.LongRuns(run_seconds, cookies, bool(runs))
    result = carry_out(
        _during(site, command, drill, load, long_runs, callback_port, allow_degraded=allow_degraded)
    )
    if table:
        add_row(table, result)
    summaries = record.summarise([result])
    console.print(record.table(summaries))
    span = [span_line(result)] if result.classes else []
    for line in (*class_lines(result), *run_lines(result), *span, outcome_line(result)):
        console.print(line, markup=False, soft_wrap=True)
    raise typer.Exit(record.exit_code(summaries))


async def _during(
    site: Site,
    command: list[str],
    drill: Drill,
    load: float,
    long_runs: during.LongRuns | None,
    callback_port: int,
    *,
    allow_degraded: bool,
) -> Record:
    async with session(
        site, progress_printer(), load=load, callback_port=callback_port, long_runs=bool(long_runs)
    ) as engine:
        # Skip `check-integrity`, which LangFlow versions before 1.13 lack.
        return await during.During(
            engine, command, allow_degraded=allow_degraded, long_runs=long_runs
        ).run(drill, integrity=False)


@app.command("clean")
def remove_leftovers(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    check: Annotated[bool, typer.Option("--check", help="Only count the leftovers.")] = False,
) -> None:
    """Remove the users, flows, files, API keys and messages left by killed drills. Use only while no drill runs."""
    site = site_or_exit(name, inventory, vault_password_file)
    try:
        found = asyncio.run(_clean(site, check=check))
    except (SessionError, ApiError, httpx.HTTPError) as error:
        typer.secho(f"error: {str(error) or type(error).__name__}", fg="red", err=True)
        raise typer.Exit(2) from error
    typer.echo(f"{'left by drills' if check else 'removed'}: {found}")


async def _clean(site: Site, *, check: bool) -> leftovers.Leftovers:
    with only_one(site):
        api = await logged_in(site)
        try:
            found = await leftovers.find(api)
            if not check:
                await leftovers.remove(api, found)
                await lost.dismiss(site, SshRemote(), (api.echo_id, api.webhook_id))
        finally:
            await api.close()
    return found


@app.command("throughput")
def measure_throughput(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    count: Annotated[int, typer.Option(help="Flow runs per route.")] = 300,
    concurrency: Annotated[int, typer.Option(help="Concurrent clients.")] = 4,
) -> None:
    """Compare flow runs through the VIP, TLS and HAProxy with runs sent directly to one LangFlow."""
    site = site_or_exit(name, inventory, vault_password_file)
    try:
        results = asyncio.run(throughput.compare(site, count, concurrency))
    except (SessionError, throughput.ThroughputError) as error:
        typer.secho(f"error: {error}", fg="red", err=True)
        raise typer.Exit(2) from error
    console.print(throughput.table(results))


@app.command("files")
def measure_files(
    name: LabOption = "",
    inventory: InventoryOption = None,
    vault_password_file: VaultOption = None,
    count: Annotated[int, typer.Option(help="Number of files.")] = 200,
    clients: Annotated[int, typer.Option(help="Concurrent clients.")] = 4,
    size: Annotated[int, typer.Option(help="Size of a file in bytes.")] = 1 << 20,
) -> None:
    """Measure file uploads and downloads through the VIP, then delete the files. Exit code 1 if a transfer failed."""
    site = site_or_exit(name, inventory, vault_password_file)
    results = carry_out(file_rates.measure(site, count, clients, size))
    console.print(file_rates.table(results, size, clients))
    if any(result.failed for result in results):
        raise typer.Exit(1)
