"""The load classes that not every site can serve: `model` and `editor`."""

from __future__ import annotations

import uuid
from collections.abc import Collection
from dataclasses import replace

import httpx

from langflow_ha.controller.containers.model import LABS, gateway
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import VLLM, ModelError, ModelServer
from langflow_ha.controller.site.inventory import Site, lab_description
from langflow_ha.drills.api.http import FLOW_PREFIX, Api
from langflow_ha.drills.engine import Engine, Say
from langflow_ha.drills.model import Drill, Record

NO_SUCH_API = (404, 405, 422, 501)
"""What a LangFlow release without the streamed workflow API may answer."""


class PartialLoadEngine(Engine):
    """An engine that runs and evaluates drills without the classes in `left_out`."""

    left_out: Collection[str] = ()

    async def run(self, drill: Drill, repetition: int = 1, *, integrity: bool = True) -> Record:
        """See `Engine.run`."""

        def kept(classes: tuple[str, ...]) -> tuple[str, ...]:
            return tuple(cls for cls in classes if cls not in self.left_out)

        budget = replace(drill.budget, classes=kept(drill.budget.classes))
        drill = replace(drill, classes=kept(drill.classes), budget=budget)
        return await super().run(drill, repetition, integrity=integrity)


async def prepare(site: Site, api: Api, say: Say) -> list[str]:
    """Set up both classes; return those that the site cannot serve, and say why."""
    reasons = {"model": await _model(site, api), "editor": await _editor(api)}
    left_out = [cls for cls, reason in reasons.items() if reason]
    for cls in left_out:
        say(f"the load has no `{cls}` requests: {reasons[cls]}")
    return left_out


def scripted_server(site: Site) -> ModelServer:
    """Start the scripted model server of a lab unless it runs; raises ModelError."""
    # Another checkout's `lab down` would not stop a server started from this one.
    file = LABS / (site.lab.name if site.lab else site.name) / "lab.json"
    if not (site.lab and file.is_file() and file.parent.resolve() == site.lab.resolve()):
        raise ModelError("only a lab of this checkout has the scripted model server")
    # As vLLM, so that the provider OpenAI Compatible stays free for the user's own server.
    return lab_servers.start_scripted(file.parent, gateway(lab_description(file)["subnet"]), VLLM)


async def _model(site: Site, api: Api) -> str:
    client = Client(api.http, api.token, api.key)
    name = f"{FLOW_PREFIX}model-{uuid.uuid4()}"
    api.made.add(name)
    try:
        flow = await starters.add(client, starters.BASIC_PROMPTING, scripted_server(site), name)
        # A process imports the provider's packages in its first run, which must not count against the fault.
        for node in site.nodes:
            if "langflow" in node.groups:
                await client.on(node.name).stream(flow, "Hello")
    except (ModelError, httpx.HTTPError) as error:
        return str(error) or type(error).__name__
    api.model_flow = flow
    return ""


async def _editor(api: Api) -> str:
    try:
        await api.run_echo_in_editor("Hello")
    except ModelError as error:
        return str(error) if error.status in NO_SUCH_API else ""
    except httpx.HTTPError:
        # The cluster's health is for the drill to report.
        return ""
    return ""
