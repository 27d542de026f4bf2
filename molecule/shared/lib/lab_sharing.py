"""A project in Chromium that its owner shares with a team: a member edits and runs it, and an outsider sees nothing."""

from __future__ import annotations

import asyncio
import secrets
import subprocess
from dataclasses import dataclass
from pathlib import Path

from lab_knowledge import BASE, Document, window
from lab_user import lab_name
from langflow_ha.controller.browser import knowledge, projects
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.runs import user
from langflow_ha.drills.session import logged_in

FLOW = "Knowledge Retrieval"
"""It needs no chat model, and this site provides none."""


@dataclass(frozen=True)
class Shared:
    """The flow searches the knowledge base of the document's owner."""

    member: str
    project: str
    flow: str


def _command(*arguments: str, stdin: str = "") -> None:
    subprocess.run(
        ["langflow-ha", *arguments, "--lab", lab_name()], input=stdin, text=True, check=True
    )


async def _make_project(admin: Api, document: Document) -> tuple[str, str]:
    login = {"username": document.owner, "password": document.password}
    (found,) = (await user.call(admin, "GET", "/api/v1/users/", params={"search": document.owner}))[
        "users"
    ]
    owner = await user.activated(admin, admin.http, found["id"], login)
    project = await user.call(owner, "POST", "/api/v1/projects/", json={"name": "Front desk"})
    examples = await user.call(owner, "GET", "/api/v1/flows/basic_examples/")
    graph = next(example["data"] for example in examples if example["name"] == FLOW)
    for node in graph["nodes"]:
        node["data"]["node"]["template"].get("knowledge_base", {})["value"] = BASE
    flow = {"name": FLOW, "data": graph, "folder_id": project["id"]}
    return project["id"], (await user.call(owner, "POST", "/api/v1/flows/", json=flow))["id"]


def share(site: Site, document: Document) -> Shared:
    """The operator imports the member with a team, and shares the project with that."""

    async def made() -> tuple[str, str]:
        admin = await logged_in(site)
        try:
            return await _make_project(admin, document)
        finally:
            await admin.close()

    shared = Shared(f"member-{secrets.token_hex(4)}", *asyncio.run(made()))
    _command(
        "users",
        "import",
        "-",
        stdin=f"username,password,teams\n{shared.member},{document.password},desk\n",
    )
    _command("shares", "add", "--project", shared.project, "--team", "desk", "--level", "edit")
    return shared


def check_member(url: str, document: Document, shared: Shared, pictures: Path) -> None:
    label = secrets.token_hex(4)
    with window(url, shared.member, document, pictures) as browser:
        projects.open_flow(browser, shared.project, FLOW)
        projects.fill(browser, "pattern", f"{label}: {{content}}")
        assert f"{label}: {document.fact}" in browser.ask(shared.flow, "What is the gate code?")


def check_outsider(url: str, document: Document, shared: Shared, pictures: Path) -> None:
    with window(url, document.colleague, document, pictures) as browser:
        assert not projects.shows(browser, shared.project, shared.flow)
        assert "No knowledge bases" in knowledge.listed(browser)
