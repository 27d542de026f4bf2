"""`langflow-ha demo`: build a local cluster from scratch and measure a failover.

Exit codes: 0 the model answered before and after a failover that was safe, also from a document, and the cluster recovered;
1 otherwise.
Times are printed and a missed budget is noted, but they depend on the host and decide nothing.
"""

from __future__ import annotations

import asyncio
from dataclasses import replace
from pathlib import Path
from typing import Annotated
from urllib.parse import urlsplit

import typer
from rich.markup import escape

from langflow_ha.controller import terminal
from langflow_ha.controller.models.server import ModelError, ModelServer
from langflow_ha.controller.site.inventory import Site, SiteError, load_site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.status.gather import gather
from langflow_ha.controller.status.render import show
from langflow_ha.dev.demo import cold, model, model_runs, stages, two_sites
from langflow_ha.dev.demo.deployed import digest, is_deployed
from langflow_ha.dev.demo.document import Document
from langflow_ha.dev.demo.steps import StepError, Steps, duration
from langflow_ha.dev.lab import inventory
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills import capacity, record
from langflow_ha.drills.catalogue import chosen
from langflow_ha.drills.engine import Engine, for_safety_only
from langflow_ha.drills.model import Drill, Outcome, Record
from langflow_ha.drills.optional_load import scripted_server
from langflow_ha.drills.report.publish import send_metrics
from langflow_ha.drills.runs.client import FAILURES
from langflow_ha.drills.session import SessionError, session

DRILL = "vip-power"
app = typer.Typer(
    help="Start a cluster in containers, query a model through the VIP, and measure a failover."
)


@app.callback(invoke_without_command=True)
def demo(
    name: Annotated[str, typer.Option("--name", "--lab", help="Name of the lab.")] = "demo",
    deploy: Annotated[
        bool, typer.Option("--deploy", help="Run site.yml even if nothing has changed.")
    ] = False,
    drill: Annotated[str, typer.Option(help="The drill to show.")] = DRILL,
    sites: Annotated[
        bool, typer.Option("--sites", help="Deploy two sites and power off the writing one.")
    ] = False,
    model_url: Annotated[
        str,
        typer.Option(
            envvar=model.URL,
            help=f"An OpenAI-compatible server of your own. Its API key, if any, goes into {model.KEY}.",
        ),
    ] = "",
    model_name: Annotated[
        str, typer.Option("--model", envvar=model.MODEL, help="A chat model of that server.")
    ] = "",
) -> None:
    """Bring up a cluster, ask a model, power off the node that holds the VIP, and ask again."""
    console = terminal.console()
    steps = Steps(console)
    try:
        own = model.named(model_url, model_name)
        if sites:
            result = two_sites.demo(
                steps, "demo-sites" if name == "demo" else name, own, deploy=deploy
            )
        else:
            result = _demo(steps, name, drill, own, deploy=deploy)
    except (StepError, SiteError, SessionError, ModelError) as error:
        console.print(f"[bold red]error:[/] {escape(str(error))}")
        raise typer.Exit(1) from error
    raise typer.Exit(0 if result.outcome is Outcome.PASSED else 1)


def _demo(steps: Steps, name: str, drill: str, own: ModelServer | None, *, deploy: bool) -> Record:
    is_cold = cold.is_cold(name)
    download = None if own else model.prefetch()
    lab = stages.start_lab(steps, "Start three nodes as containers", name)
    inventory.repeat_lost_runs(lab)
    if own:
        inventory.allow_model_host(lab, urlsplit(own.url).hostname or "")
    site = load_site(lab=name)
    with steps.step("Deploy the cluster with playbooks/site.yml"):
        _deploy(steps, site, lab, deploy=deploy)
    server = stages.start_model(steps, lab, own, download)
    with steps.step(f"Run the starter flow Basic Prompting at {site.url}/"):
        asyncio.run(stages.ask(steps, site, server, stages.QUESTIONS[0]))
    handbook = Document(server)
    with steps.step("Upload a document to a knowledge base"):
        reader = asyncio.run(stages.upload(steps, site, handbook))
    with steps.step("Power off the node that owns the VIP, while runs execute and wait"):
        result = asyncio.run(_drill(steps, site, drill))
    stages.show_result(steps, result)
    with steps.step("Run the flow again"):
        flow = asyncio.run(stages.ask(steps, site, server, stages.QUESTIONS[1]))
    with steps.step("Ask the starter flow Document Q&A about the document"):
        asyncio.run(stages.ask_document(steps, site, handbook, reader))
    if is_cold:
        cold.add(steps.times, passed=result.outcome is Outcome.PASSED)
    _print_summary(steps, site, lab.directory, name, flow)
    _advise(steps, result, name)
    return result


def _deploy(steps: Steps, site: Site, lab: Lab, *, deploy: bool) -> None:
    marker, current = lab.directory / "deployed", digest(site.inventory)
    if not deploy and is_deployed(marker, current):
        view = asyncio.run(gather(site, SshRemote()))
        if view.verdict.can_fail_over:
            steps.say(
                "skipped: the cluster is healthy, and nothing has changed since its deployment"
            )
            return
    marker.unlink(missing_ok=True)
    stages.run_playbook(steps, lab, site.inventory, "site.yml", "site.log")
    marker.write_text(current, "utf-8")


async def _drill(steps: Steps, site: Site, id_: str) -> Record:
    (drill,) = map(for_safety_only, chosen([id_], "full"))
    async with session(site, steps.say, load=capacity.AUTO) as engine:
        if drill.id == DRILL:
            result = await _with_runs(engine, site, replace(drill, backlog=True))
        else:
            result = await engine.run(drill)
    if result.uncounted and result.outcome is Outcome.PASSED:
        reason = f"the queued runs could not be counted: {result.uncounted}"
        result = replace(result, outcome=Outcome.FAILED, safe=False, reason=reason)
    journal = record.Journal(site.state_directory)
    journal.add(result)
    # The status page reads its "Last drills" from these metrics.
    for node, why in (await send_metrics(journal, site, SshRemote())).items():
        steps.say(f"could not copy the result to {node}: {why}")
    return result


async def _with_runs(engine: Engine, site: Site, drill: Drill) -> Record:
    if engine.api is None:
        raise StepError("the lab has no LangFlow node")
    nodes = [node.name for node in site.nodes if "langflow" in node.groups]
    runs = model_runs.ModelRuns(engine.api, nodes)
    try:
        await runs.prepare(scripted_server(site))
    except FAILURES as error:
        raise StepError(
            f"the model flow could not be saved: {str(error) or type(error).__name__}"
        ) from error
    engine.before_backlog = runs.start
    result = await engine.run(drill)
    if result.outcome is Outcome.SKIPPED:
        return result
    await runs.finish()
    return model_runs.judged(result, runs.runs, runs.senders)


def _advise(steps: Steps, result: Record, name: str) -> None:
    if result.outcome is Outcome.PASSED:
        return
    lines = (
        f"The drill did not pass: {result.reason}",
        "This command repeats it:",
        f"  langflow-ha drill run --lab {name} -d {result.drill} --repeat 1 --safety-only --load auto",
    )
    for line in lines:
        steps.console.print(line, markup=False, soft_wrap=True)


def _print_summary(steps: Steps, site: Site, directory: Path, name: str, flow: str) -> None:
    show(asyncio.run(gather(site, SshRemote())), steps.console)
    total = sum(took for _, took in steps.times)
    lines = (
        f"The cluster stays up. The demo took {duration(total)}.",
        f"  browser      {site.url}/  (the certificate is signed by the CA below)",
        f"  the flow     {site.url}/flow/{flow}  (press Playground)",
        f"  status page  {site.url}/ha/  (user operator; the next command prints the password)",
        f"               langflow-ha secrets show status_page -i {site.inventory} --vault-password-file {directory / 'vault-password'}",
        f"  credentials  {directory / 'credentials'}",
        f"  CA           {site.ca_file}",
        f"  inventory    {site.inventory}",
        "  status       langflow-ha status" + ("" if name == "demo" else f" --name {name}"),
        "  remove it    make demo-down" + ("" if name == "demo" else f" LAB={name}"),
    )
    for line in lines:
        steps.console.print(line, markup=False, soft_wrap=True)
