"""The benchmark's rows: how each is measured, or read from earlier records."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from langflow_ha.controller.cost import cli as cost
from langflow_ha.controller.models import lab_servers
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.dev.bench import (
    deployment,
    failover,
    flow_report,
    gateway,
    growth,
    idle,
    neighbours,
    overhead,
    overload,
    pools,
    run_queue,
    scaling,
    site_files,
    targets,
    tenant,
)
from langflow_ha.dev.bench.page import Cells
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.compare import runs
from langflow_ha.dev.demo import cold
from langflow_ha.dev.demo.steps import Steps
from langflow_ha.dev.lab import service
from langflow_ha.drills.capacity import Size
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.model import Record
from langflow_ha.drills.record import Journal
from langflow_ha.drills.session import only_one, session
from langflow_ha.drills.terminal import console, progress_printer

if TYPE_CHECKING:
    from langflow_ha.dev.bench.on_rig import Bench

SLOW_REPEAT = 3
"""Repetitions of a row that takes minutes."""


class NotMeasuredError(Exception):
    """A row could not be measured; the message says why."""


@dataclass(frozen=True)
class Options:
    """What the command line asks for."""

    lab: str
    repeat: int
    recorded: bool
    plain: bool
    """Whether to measure the baselines of the failovers."""
    load: float = 1.0
    cleanup: ExitStack = field(default_factory=ExitStack)

    @cached_property
    def site(self) -> Site:
        """Loaded on demand, because some rows need no lab."""
        return load_site(lab=self.lab)

    @cached_property
    def bench(self) -> Bench:
        """Started once, for all rows that use the test rig. Only a checkout has the rig's dependencies."""
        from langflow_ha.dev.bench.on_rig import Bench
        from langflow_ha.dev.rig.site import running

        return Bench(self.cleanup.enter_context(running()))

    @cached_property
    def sides(self) -> tuple[Any, Any]:
        """The kit's rig and stock LangFlow's, likewise."""
        from langflow_ha.dev.bench import everyday

        return self.cleanup.enter_context(everyday.sides())


@dataclass(frozen=True, slots=True)
class Report:
    """The result of one row."""

    targets: Sequence[Target]
    details: Cells = ()
    """A table for the page's block that has the row's name."""
    source: str = ""
    """The earlier records that the measurements come from."""


def _overhead(options: Options) -> Report:
    with only_one(options.site):
        try:
            nodes = asyncio.run(cost.measured(options.site, SshRemote(), cost.SECONDS))
        except ValueError as error:
            raise NotMeasuredError(str(error)) from error
    return Report(overhead.judge(nodes))


def _idle(options: Options) -> Report:
    site = options.site
    if len(site.nodes) != idle.NODES:
        raise NotMeasuredError(
            f"{options.lab} has {len(site.nodes)} nodes; use a lab of {idle.NODES}"
        )
    with only_one(site):
        try:
            nodes = asyncio.run(cost.measured(site, SshRemote(), idle.SECONDS, every_unit=True))
        except ValueError as error:
            raise NotMeasuredError(str(error)) from error
    return Report([idle.judge(nodes)], idle.table(nodes))


async def _webhooks(site: Site) -> Report:
    async with run_queue.runs_of(site) as senders:
        return Report(await run_queue.burst(site, SshRemote(), senders))


async def _spread(site: Site) -> Report:
    async with run_queue.runs_of(site) as senders:
        # Cookies come first, so that cold processes cannot favour them.
        batches = [await run_queue.batch(senders, cookies=cookies) for cookies in (True, False)]
    return Report([run_queue.judge_spread(*batches)])


def _overload(options: Options) -> Report:
    site, lab = options.site, service.load(options.lab)
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    measurement = asyncio.run(overload.measure(site, server, SshRemote(), console.print))
    return Report(targets.judge(measurement), targets.steps_table(measurement))


def _tenant_overload(options: Options) -> Report:
    lab = service.load(options.lab)
    site, host, unit = tenant.first(options.site, lab)
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    found = asyncio.run(overload.measure(site, server, SshRemote(), console.print, host, unit))
    return Report(targets.judge(found), targets.steps_table(found))


def _pools(options: Options) -> Report:
    if not pools.members(options.site, "runner"):
        raise NotMeasuredError(f"the lab {options.lab} has no pools; see docs/pools.md")
    target = pools.judge(asyncio.run(pools.measure(options.site, console.print)))
    if target.met is None:
        raise NotMeasuredError(target.measured)
    return Report([target])


def _site_files(existing: int, options: Options) -> Report:
    with only_one(options.site):
        return Report([asyncio.run(site_files.measure(options.site, existing))])


def _gateway(_options: Options) -> Report:
    return Report([gateway.judge(*gateway.measure())])


def _on_rig(measure: Callable[[Bench], list[Target]], options: Options) -> Report:
    try:
        return Report(measure(options.bench))
    except (ImportError, OSError, RuntimeError) as error:
        raise NotMeasuredError(str(error)) from error


def _everyday(measure: str, options: Options) -> Report:
    try:
        from langflow_ha.dev.bench import everyday

        return Report(getattr(everyday, measure)(*options.sides))
    except (ImportError, OSError, RuntimeError) as error:
        raise NotMeasuredError(str(error)) from error


def _features(options: Options) -> Report:
    try:
        from langflow_ha.dev.bench import features

        found = features.measure(*options.sides)
    except (ImportError, OSError, RuntimeError) as error:
        raise NotMeasuredError(str(error)) from error
    judged = [scaling.judge_stock(found), scaling.judge_growth(found, "features")]
    return Report(judged, scaling.table(found, "feature"))


def _commands(options: Options) -> Report:
    try:
        from langflow_ha.dev.bench import commands

        with only_one(options.site):
            found = commands.measure(options.site, options.lab)
            judged = commands.judge(found, commands.hash_seconds(options.site))
    except (ImportError, OSError, RuntimeError) as error:
        raise NotMeasuredError(str(error)) from error
    return Report(judged, scaling.table(found, "command"))


def _shared_list(bench: Bench) -> list[Target]:
    from langflow_ha.dev.bench import sharing

    return sharing.measure(bench)


def _lookups(bench: Bench) -> list[Target]:
    from langflow_ha.dev.bench import lookups

    return lookups.measure(bench)


def _documents(measure: Callable[[Any, Options], list[Target]], options: Options) -> Report:
    try:
        from langflow_ha.dev.bench import documents

        return Report(measure(documents, options))
    except (ImportError, OSError, RuntimeError) as error:
        raise NotMeasuredError(str(error)) from error


def _site(options: Options) -> Report:
    with only_one(options.site):
        lab = service.load(options.lab)
        times = deployment.time_site(Steps(console), lab, options.repeat or SLOW_REPEAT)
    return Report([deployment.judge_site(times)])


def _demo(options: Options) -> Report:
    demos = cold.read()[-(options.repeat or SLOW_REPEAT) :]
    if not demos:
        raise NotMeasuredError("no cold demo is recorded; run `make demo` in a fresh checkout")
    source = f"Recorded by `make demo` {_period([demo.ended for demo in demos])}."
    return Report([deployment.judge_demo(demos)], source=source)


def _growth(options: Options) -> Report:
    seconds = growth.measure(growth.SIZES, options.repeat or SLOW_REPEAT, console.print)
    return Report([growth.judge(seconds)])


def _flow_report(options: Options) -> Report:
    node = next(node for node in options.site.nodes if "langflow" in node.groups)
    with only_one(options.site):
        costs = [asyncio.run(flow_report.measure(node, SshRemote(), n)) for n in flow_report.SIZES]
    return Report([flow_report.judge(*costs)])


def _external_balancer(options: Options) -> Report:
    detection = max(node.detection_s for node in options.site.nodes)
    if not detection:
        raise NotMeasuredError(f"the lab {options.lab} has no external load balancer")
    event = f"the active balancer loses power, which the external one detects in {detection} s"
    row = failover.Failover("vip-power", event, "ui", detection + 1)
    return _failover(row, options)


def _failover(row: failover.Failover, options: Options) -> Report:
    setup = row.baseline.setup if row.baseline and options.plain else ""
    kit, baseline, source = _records(row.drill, options, setup)
    return Report(failover.judge(row, kit, baseline), source=source)


def _careless_flow(options: Options) -> Report:
    records, _, source = _records("careless-flow", options)
    return Report([neighbours.judge_careless(records)], source=source)


def _turns(options: Options) -> Report:
    return Report([asyncio.run(neighbours.behind_a_backlog(options.site, SshRemote()))])


def _queued(options: Options) -> Report:
    records, _, source = _records("runs-power", options)
    return Report([run_queue.judge_move(records)], source=source)


def _records(
    drill: str, options: Options, setup: str = ""
) -> tuple[list[Record], list[Record], str]:
    """Return a drill's records with the kit and with a baseline's `setup`, and a note on their source."""
    site = options.site
    count = options.repeat or chosen([drill], "full")[0].repetitions
    kit: Sequence[Record]
    plain: Sequence[Record]
    if options.recorded:
        kit = [*Journal(site.state_directory).read(), *runs.journal(site, runs.KIT).read()]
        plain = runs.journal(site, setup).read() if setup else []
    else:
        kit, plain = asyncio.run(_drills(site, drill, count, setup, options.load))
    kit_runs, plain_runs = (
        failover.newest(kit, drill, count),
        failover.newest(plain, drill, count),
    )
    if not kit_runs:
        skips = [r.reason for r in kit if r.drill == drill]
        raise NotMeasuredError(
            f"skipped: {skips[-1]}" if skips else f"no record in {site.state_directory}"
        )
    period = _period([r.started for r in (*kit_runs, *plain_runs)])
    loads = {str(Size(r.load)) if r.load else "an unknown load" for r in (*kit_runs, *plain_runs)}
    source = f"From drills recorded {period}, at {' and '.join(sorted(loads))}."
    return kit_runs, plain_runs, source * options.recorded


async def _drills(
    site: Site, drill: str, count: int, setup: str, load: float
) -> tuple[list[Record], list[Record]]:
    drills = chosen([drill], "full")
    async with session(site, progress_printer(), load=load) as engine:
        kit = await runs.repeated(engine, drills, count, runs.KIT)
        if not setup or not failover.newest(kit, drill, count):
            return kit, []
        async with runs.BASELINES[setup](engine):
            return kit, await runs.repeated(engine, drills, count, setup)


def _period(moments: Sequence[float]) -> str:
    first, last = (time.strftime("%Y-%m-%d", time.localtime(f(moments))) for f in (min, max))
    return f"on {first}" if first == last else f"from {first} to {last}"


ROWS: dict[str, Callable[[Options], Report]] = {
    "overhead": _overhead,
    "idle": _idle,
    "overload": _overload,
    "tenant-overload": _tenant_overload,
    "spread": lambda options: asyncio.run(_spread(options.site)),
    "webhooks": lambda options: asyncio.run(_webhooks(options.site)),
    "turns": _turns,
    "pools": _pools,
    "site-files": partial(_site_files, 0),
    "site-files-many": partial(_site_files, site_files.MANY),
    "gateway": _gateway,
    "site": _site,
    "demo": _demo,
    "growth": _growth,
    "flow-report": _flow_report,
    "commands": _commands,
    **{row.drill: partial(_failover, row) for row in failover.FAILOVERS},
    "external-balancer": _external_balancer,
    "runs-power": _queued,
    "careless-flow": _careless_flow,
    "stock": partial(_everyday, "starters"),
    "features": _features,
    "long-list": partial(_everyday, "lists"),
    "webhook-records": partial(_everyday, "webhooks"),
    "workers": partial(_on_rig, lambda bench: bench.two_workers()),
    "killed-worker": partial(_on_rig, lambda bench: bench.killed_worker()),
    "large-webhook": partial(_on_rig, lambda bench: bench.large_webhook()),
    "long-pdf": partial(_documents, lambda rows, options: rows.long_pdf(options.bench)),
    "workbook": partial(_documents, lambda rows, options: rows.workbook(options.bench)),
    "document-growth": partial(_documents, lambda rows, _: rows.growth()),
    "shared-list": partial(_on_rig, _shared_list),
    "lookups": partial(_on_rig, _lookups),
    "backlog": partial(_on_rig, lambda bench: bench.backlog()),
}
"""In execution order: a node that has just booted would disturb the rows without a fault."""
WITH_DETAILS = ("idle", "overload", "tenant-overload", "features", "commands")
