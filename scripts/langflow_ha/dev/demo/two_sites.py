"""`langflow-ha demo --sites`: deploy two sites and a witness, and measure the loss of the writing site."""

from __future__ import annotations

import asyncio
import shutil
from collections.abc import Sequence
from urllib.parse import urlsplit

from langflow_ha import DATA
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.dev.demo import model, stages
from langflow_ha.dev.demo.deployed import digest, is_deployed
from langflow_ha.dev.demo.steps import StepError, Steps, duration
from langflow_ha.dev.lab import inventory, service
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills import capacity
from langflow_ha.drills.catalogue.two_sites import LOSS
from langflow_ha.drills.engine import for_safety_only
from langflow_ha.drills.model import Record
from langflow_ha.drills.record import Journal
from langflow_ha.drills.report.publish import send_metrics
from langflow_ha.drills.sites import command, runner, state

SUBNET = "198.18.11.0/24"
"""Not the network of the single-site demo, which may be running."""
READY_S = 600.0


def demo(steps: Steps, name: str, own: ModelServer | None, *, deploy: bool) -> Record:
    """Run the demo and return the record of the site loss."""
    download = None if own else model.prefetch()
    subnet = service.load(name).subnet if (DATA / ".lab" / name / "lab.json").exists() else SUBNET
    title = "Start two sites of three nodes and a witness as containers"
    lab = stages.start_lab(steps, title, name, "--topology", "sites", "--subnet", subnet)
    if own:
        inventory.allow_model_host(lab, urlsplit(own.url).hostname or "")
        file = "group_vars/all/model_server.yml"
        shutil.copy(lab.inventory / file, lab.peer_inventory / file)
    sites = [load_site(inventory=each) for each in (lab.inventory, lab.peer_inventory)]
    asyncio.run(_rejoin(steps, sites))
    _deploy(steps, lab, sites, deploy=deploy)
    server = stages.start_model(steps, lab, own, download)
    with steps.step("Wait until the sites can switch"):
        writer = asyncio.run(_ready(sites))
    with steps.step(f"Run the starter flow Basic Prompting at {writer.name}, {writer.url}/"):
        asyncio.run(stages.ask(steps, writer, server, stages.QUESTIONS[0]))
    with steps.step(f"Power off all of {writer.name}, and confirm the failover"):
        result = asyncio.run(_lose(steps, sites))
    writer = asyncio.run(state.read(sites, SshRemote()))[0].site
    try:
        with steps.step(f"Run the flow again at {writer.name}, {writer.url}/"):
            asyncio.run(stages.ask(steps, writer, server, stages.QUESTIONS[1]))
    finally:
        stages.show_result(steps, result)
    for line in (
        f"Both sites stay up. The demo took {duration(sum(took for _, took in steps.times))}.",
        f"  browser      {writer.url}/  (the certificate is signed by {lab.ca_file})",
        f"  credentials  {lab.credentials_file}",
        f"  status       langflow-ha status -i {writer.inventory}",
        f"  switch back  langflow-ha drill run --lab {name} -d site-failback",
        f"  remove it    make demo-down LAB={name}",
    ):
        steps.console.print(line, markup=False, soft_wrap=True)
    return result


async def _rejoin(steps: Steps, sites: Sequence[Site]) -> None:
    writer, other = await state.read(sites, SshRemote())
    if state.not_awaiting_rejoin(writer, other):
        return
    with steps.step(f"Rejoin {other.name}, which the last demo lost"):
        try:
            await command.run(command.arguments("rejoin", other.site, other.name), steps.say)
        except command.CommandError as error:
            raise StepError(str(error)) from error


def _deploy(steps: Steps, lab: Lab, sites: Sequence[Site], *, deploy: bool) -> None:
    marker = lab.directory / "deployed"
    current = "".join(digest(site.inventory) for site in sites)
    if not deploy and is_deployed(marker, current):
        steps.say("not deploying: nothing has changed since the last deployment")
        return
    marker.unlink(missing_ok=True)
    for site in sites:
        with steps.step(f"Deploy {site.name} with playbooks/site.yml"):
            stages.run_playbook(steps, lab, site.inventory, "site.yml", f"site-{site.name}.log")
    with steps.step("Deploy the witness with playbooks/witness.yml"):
        stages.run_playbook(steps, lab, lab.inventory, "witness.yml", "witness.log")
    marker.write_text(current, "utf-8")


async def _ready(sites: Sequence[Site]) -> Site:
    """Return the writing site once the other one could take over."""
    remote = SshRemote()

    async def switchover_blocker() -> str:
        return state.not_switchable(*await state.read(sites, remote))

    if reason := await runner.until(switchover_blocker, READY_S):
        raise StepError(reason)
    return (await state.read(sites, remote))[0].site


async def _lose(steps: Steps, sites: Sequence[Site]) -> Record:
    async with runner.session(sites, steps.say, load=capacity.AUTO) as drills:
        drills.any_moment = True
        result = await drills.run(for_safety_only(LOSS))
    journal = Journal(sites[0].state_directory)
    journal.add(result)
    for site in sites:
        for node, why in (await send_metrics(journal, site, SshRemote())).items():
            steps.say(f"could not copy the result to {node}: {why}")
    return result
