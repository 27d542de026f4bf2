"""The steps that the demos of one site and of two sites share."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
from rich.markup import escape

from langflow_ha import DATA, ROOT
from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo import document, model
from langflow_ha.dev.demo.document import Document
from langflow_ha.dev.demo.result import failover_table
from langflow_ha.dev.demo.steps import StepError, Steps, tool
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.api.http import Api, ApiError
from langflow_ha.drills.model import Outcome, Record
from langflow_ha.drills.optional_load import scripted_server
from langflow_ha.drills.session import logged_in

QUESTIONS = (
    "What is a large language model? Answer in one sentence.",
    "Suggest one small project for a beginner.",
)
ANSWER_S = 300.0
"""The model may share two CPUs with three nodes."""


def start_lab(steps: Steps, title: str, name: str, *options: str) -> Lab:
    """Start the lab with these options of `lab up`, and build the artefacts."""
    directory = DATA / ".lab" / name
    command = tool("langflow-ha")
    with steps.step(title):
        # A new lab has no directory yet, so its log goes elsewhere.
        logs = (directory if (directory / "lab.json").exists() else directory.parent) / "logs"
        steps.run([command, "lab", "up", "--name", name, *options], logs / "lab.log")
    with steps.step("Build the installation artefacts"):
        logs = directory / "logs"
        steps.run_all(
            {
                logs / f"bundle-{part}.log": [command, "bundle", "build", "--only", part]
                for part in ("langflow", "minio")
            }
        )
    return service.load(name)


def run_playbook(steps: Steps, lab: Lab, inventory: Path, playbook: str, log: str) -> None:
    """Run a playbook of the kit, with its output in the lab's logs."""
    environment = {"ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), "ANSIBLE_FORCE_COLOR": "0"}
    environment["ANSIBLE_VAULT_PASSWORD_FILE"] = str(lab.vault_password_file)
    argv = [tool("ansible-playbook"), "-i", str(inventory), f"playbooks/{playbook}"]
    steps.run(argv, lab.directory / "logs" / log, environment)


def start_model(
    steps: Steps, lab: Lab, own: ModelServer | None, download: threading.Thread | None
) -> ModelServer:
    """Return the user's own model server, or start the lab's."""
    with steps.step("Start the model server"):
        if download:
            download.join()
        server = own or model.start(lab, steps.say)
        steps.say(str(server))
    return server


@contextlib.asynccontextmanager
async def _administrator(site: Site) -> AsyncIterator[Api]:
    api = await logged_in(site, administrator=True)
    try:
        yield api
    except (httpx.HTTPError, ApiError) as error:
        raise StepError(
            f"no answer from {site.url}: {str(error) or type(error).__name__}"
        ) from error
    finally:
        await api.close()


def _client(api: Api) -> Client:
    return Client(api.http, api.token, api.key, ANSWER_S)


async def ask(steps: Steps, site: Site, server: ModelServer, question: str) -> str:
    """Print the answer of Basic Prompting and return the flow's id. The flow stays, for the playground."""
    async with _administrator(site) as api:
        client, name = _client(api), f"{starters.BASIC_PROMPTING} ({server.chat_model})"
        if found := (await api.flow_names()).get(name):
            await starters.connect(client, server)
            flow = Flow(found, (await client.call("GET", f"/api/v1/flows/{found}"))["data"])
        else:
            flow = await starters.add(client, starters.BASIC_PROMPTING, server, name)
        steps.say(f"question: {question}")
        # Use a separate chat session, so that the playground opens empty.
        answer = (await client.stream(flow, question, "demo")).text.strip()
    if not answer:
        raise StepError(f"the answer of {server} is empty")
    steps.say(f"answer:   {answer}")
    return flow.id


async def upload(steps: Steps, site: Site, handbook: Document) -> str:
    """Upload the document, and return the id of the flow that answers from it."""
    async with _administrator(site) as api:
        # Only the scripted server is sure to have an embedding model.
        await handbook.upload(_client(api), scripted_server(site))
        steps.say(f"{document.FILE} says: {handbook.fact}")
        found = (await api.flow_names()).get(handbook.flow_name)
        return found or await handbook.add_flow(_client(api))


async def ask_document(steps: Steps, site: Site, handbook: Document, flow: str) -> None:
    """Print the answer from the document."""
    async with _administrator(site) as api:
        steps.say(f"question: {document.QUESTION}")
        answer = await handbook.ask(_client(api), flow)
    steps.say(f"found:    {handbook.fact}")
    steps.say(f"answer:   {' '.join(answer.split())}")


def show_result(steps: Steps, result: Record) -> None:
    """Print the drill's table, or why it was skipped."""
    if result.outcome is Outcome.SKIPPED:
        steps.console.print(f"[bold yellow]SKIPPED[/] {escape(result.reason)}")
    else:
        steps.console.print(failover_table(result))
