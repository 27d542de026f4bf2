"""An ordinary user's document in Chromium: uploaded before a failover, and asked about after it. As a script, it uploads.

The model is the user's own provider, so the site needs no setting for it.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path

from lab_user import lab_name
from langflow_ha.controller.browser import knowledge, visit
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.runs import user
from langflow_ha.drills.session import logged_in

RECORD = "document.json"
BASE = "handbook"


@dataclass(frozen=True)
class Document:
    """`flow` is the owner's Document Q&A, and `fact` the sentence that only the document has."""

    owner: str
    colleague: str
    password: str
    flow: str
    fact: str


async def prepare(admin: Api, server: ModelServer) -> Document:
    """Create both users, each with a Document Q&A flow."""
    password, code = secrets.token_urlsafe(24), secrets.token_hex(4)
    names, flows = [f"{role}-{code}" for role in ("owner", "colleague")], []
    for name in names:
        login = {"username": name, "password": password}
        id_ = (await user.call(admin, "POST", "/api/v1/users/", json=login))["id"]
        api = await user.activated(admin, admin.http, id_, login)
        client = Client(api.http, api.token, api.key)
        flows.append(await starters.add(client, starters.DOCUMENT_QA, server, knowledge_base=BASE))
    return Document(*names, password, flows[0].id, f"The gate code is {secrets.token_hex(4)}.")


@contextmanager
def window(url: str, name: str, document: Document, pictures: Path) -> Iterator[visit.Browser]:
    picture = pictures / f"{name.partition('-')[0]}.png"
    with visit.opened(url, picture, print, offline=True) as browser:
        browser.log_in(name, document.password)
        yield browser


def upload(url: str, document: Document, server: ModelServer, pictures: Path) -> None:
    text = f"{document.fact}\nLunch starts at noon.\nVisitors park behind the depot.\n"
    with window(url, document.owner, document, pictures) as browser:
        knowledge.add(browser, BASE, server.embedding_model, "handbook.txt", text)


def check_answer(url: str, document: Document, pictures: Path) -> None:
    """The scripted model repeats its prompt, which has the passages that the flow found."""
    with window(url, document.owner, document, pictures) as browser:
        assert document.fact in browser.ask(document.flow, "What is the gate code?")
        assert BASE in knowledge.listed(browser)


def check_privacy(url: str, document: Document, pictures: Path) -> None:
    with window(url, document.colleague, document, pictures) as browser:
        assert "No knowledge bases" in knowledge.listed(browser)


def saved(directory: Path) -> Document:
    return Document(**json.loads((directory / RECORD).read_text()))


def main() -> None:
    lab, site = service.load(lab_name()), load_site(lab=lab_name())
    server = lab_servers.start_scripted(lab.directory, lab.gateway)

    async def prepared() -> Document:
        admin = await logged_in(site)
        try:
            return await prepare(admin, server)
        finally:
            await admin.close()

    document = asyncio.run(prepared())
    upload(site.url, document, server, lab.directory.parent / "logs")
    (lab.directory / RECORD).touch(0o600)
    (lab.directory / RECORD).write_text(json.dumps(asdict(document)))


if __name__ == "__main__":
    main()
