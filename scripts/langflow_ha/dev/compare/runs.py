"""Run drills repeatedly, on the kit or with a baseline in its place."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import AsyncIterator, Iterable, Sequence
from dataclasses import replace

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.dev.compare import stock_patroni
from langflow_ha.dev.compare.plain import install_script, restore_script
from langflow_ha.drills.engine import Engine
from langflow_ha.drills.model import Drill, Record
from langflow_ha.drills.record import Journal
from langflow_ha.drills.terminal import outcome_line
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import ClusterView

KIT, PLAIN, STOCK = "kit", "plain", "stock-patroni"
SETTLE_S = 120.0


def journal(site: Site, setup: str) -> Journal:
    """Return the journal of one setup."""
    return Journal(site.state_directory / f"compare-{setup}")


async def everywhere(site: Site, remote: Remote, scripts: dict[str, str]) -> None:
    """Run each balancer's script, or the restore script if it has none; raise RemoteError listing all failures."""
    balancers = (node for node in site.nodes if "balancer" in node.groups)
    await _run(remote, ((node, scripts.get(node.name, restore_script())) for node in balancers))


async def restore_patroni(site: Site, remote: Remote) -> None:
    """Bring back the kit's timers, and then fast failover, which relies on them; raises RemoteError."""
    for script in (stock_patroni.RESTORE_TIMERS, stock_patroni.START_DAEMON):
        await _run(remote, ((node, script) for node in site.nodes))


async def _run(remote: Remote, scripts: Iterable[tuple[Node, str]]) -> None:
    errors = []
    for node, script in scripts:
        try:
            done = await remote.run(node, script, timeout=60)
            if done.code:
                errors.append(f"{node.name}: {done.stderr.strip()[-300:]}")
        except RemoteError as error:
            errors.append(str(error))
    if errors:
        raise RemoteError(
            f"{'; '.join(errors)}. Run `langflow-ha compare --restore` when the nodes answer again"
        )


def without_agent(view: ClusterView) -> ClusterView:
    """Re-evaluate the view without health agents: every reachable balancer counts as healthy."""
    nodes = tuple(
        replace(node, standing="fit") if node.reachable and "balancer" in node.groups else node
        for node in view.nodes
    )
    return replace(view, nodes=nodes, verdict=decide(nodes, view.at))


async def _settled(engine: Engine) -> None:
    limit = time.monotonic() + SETTLE_S
    while time.monotonic() < limit:
        view = await engine.view()
        if view.verdict.can_fail_over and len(view.ready_langflows) == len(
            [n for n in view.nodes if "langflow" in n.groups]
        ):
            return
        await asyncio.sleep(2)


async def repeated(
    engine: Engine, drills: Sequence[Drill], repeat: int, setup: str
) -> list[Record]:
    """Run each drill `repeat` times, and add the records to the setup's journal."""
    results = []
    for drill in drills:
        for repetition in range(1, repeat + 1):
            await _settled(engine)
            result = await engine.run(drill, repetition, integrity=False)
            journal(engine.site, setup).add(result)
            results.append(result)
            engine.say(f"{setup}: {outcome_line(result, repeat)}")
    return results


@contextlib.asynccontextmanager
async def plain_recipe(engine: Engine) -> AsyncIterator[None]:
    """Replace the kit's balancers with the tutorial setup for the duration of the block."""
    site, kit_view = engine.site, engine.view
    balancers = [node for node in site.nodes if "balancer" in node.groups]
    langflows = [node for node in site.nodes if "langflow" in node.groups]
    scripts = {
        node.name: install_script(node, balancers, langflows, site.vip4) for node in balancers
    }

    async def plain_view() -> ClusterView:
        return without_agent(await kit_view())

    engine.view = plain_view
    try:
        engine.say("putting the plain recipe in place")
        await everywhere(site, engine.remote, scripts)
        yield
    finally:
        engine.say("putting the kit back")
        await asyncio.shield(everywhere(site, engine.remote, {}))
        engine.view = kit_view
        await _settled(engine)


@contextlib.asynccontextmanager
async def default_patroni(engine: Engine) -> AsyncIterator[None]:
    """Run Patroni with its default timers and without fast failover for the duration of the block."""
    site = engine.site
    member = next(node for node in site.nodes if "postgresql" in node.groups)
    try:
        engine.say("giving Patroni its default timers")
        await _run(engine.remote, ((node, stock_patroni.STOP_DAEMON) for node in site.nodes))
        await _run(engine.remote, [(member, stock_patroni.SET_TIMERS)])
        await asyncio.sleep(stock_patroni.APPLIED_S)
        yield
    finally:
        engine.say("putting the kit back")
        await asyncio.shield(restore_patroni(site, engine.remote))
        await _settled(engine)


BASELINES = {PLAIN: plain_recipe, STOCK: default_patroni}
