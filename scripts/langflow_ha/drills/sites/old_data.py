"""Data that is stored before a site loss and must work at the other site afterwards."""

from __future__ import annotations

import asyncio
import hashlib
import secrets
import time
import uuid
from collections.abc import Awaitable, Callable

import httpx

from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import optional_load
from langflow_ha.drills.api import flows
from langflow_ha.drills.api.http import FLOW_PREFIX, Api, ApiError
from langflow_ha.drills.engine import POLL_S, Say
from langflow_ha.drills.model import Check

VARIABLE = "DRILL_CREDENTIAL"
ERRORS = (httpx.HTTPError, ApiError, ModelError, ValueError)


class OldData:
    """An encrypted variable, a file and, in a lab, a starter flow. The flows run with the API key from before the loss."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._secret = secrets.token_hex(16)
        self._file = ""
        self._flow = Flow("", {})
        self._starter: Flow | None = None
        self.answered_at = 0.0
        """When the starter flow first answered after the loss; 0 if it has not."""

    @property
    def _user(self) -> Client:
        return Client(self._api.http, self._api.token, self._api.key)

    @property
    def _admin(self) -> Client:
        """The owner of the variable, because only a flow with its own code can prove the value."""
        admin = self._api.admin
        return Client(admin.http, admin.token, admin.key)

    def _name(self) -> str:
        name = f"{FLOW_PREFIX}old-{uuid.uuid4()}"
        self._api.made.add(name)
        self._api.admin.made.add(name)
        return name

    async def store(self, site: Site, say: Say) -> None:
        """Create the data; raises one of `ERRORS`."""
        await self.remove_variable()
        variable = {"name": VARIABLE, "type": "Credential", "value": self._secret}
        await self._admin.call("POST", "/api/v1/variables/", json=variable | {"default_fields": []})
        uploaded = await self._api.upload(f"{self._name()}.txt", self._digest.encode())
        self._file = uploaded.raise_for_status().json()["id"]
        # The API never returns a credential, so the flow answers with a digest of it.
        document = flows.echo_that(
            "import hashlib",
            f"value = await self.get_variables({VARIABLE!r}, 'input_value')",
            "value = value.get_secret_value() if hasattr(value, 'get_secret_value') else value",
            "message = Message(text=hashlib.sha256(value.encode()).hexdigest())",
        )
        self._flow = await self._admin.add(document | {"name": self._name()})
        try:
            server = optional_load.scripted_server(site)
        except ModelError as error:
            say(f"no starter flow is run: {error}")
            return
        self._starter = await starters.add(
            self._user, starters.BASIC_PROMPTING, server, self._name()
        )

    async def remove_variable(self) -> None:
        """Delete the variable; raises one of `ERRORS`. `leftovers.remove_own` deletes the rest."""
        for variable in await self._admin.call("GET", "/api/v1/variables/"):
            if variable["name"] == VARIABLE:
                await self._admin.call("DELETE", f"/api/v1/variables/{variable['id']}")

    async def checks(self, wait_s: float) -> list[Check]:
        """Use the data, retrying failed requests for `wait_s` in total."""
        until = time.monotonic() + wait_s
        uses = {
            **({"a starter flow gets the model's answer": self._answers} if self._starter else {}),
            "the old API key and the encrypted variable work": self._decrypts,
            "the old file is intact": self._downloads,
        }
        return [await _check(name, use, until) for name, use in uses.items()]

    @property
    def _digest(self) -> str:
        return hashlib.sha256(self._secret.encode()).hexdigest()

    async def _answers(self) -> bool:
        answer = await self._user.run(self._starter, "Hello") if self._starter else ""
        self.answered_at = time.time()
        return "You said: Hello" in answer

    async def _decrypts(self) -> bool:
        return self._digest in await self._admin.run(self._flow, "Hello")

    async def _downloads(self) -> bool:
        answer = await self._api.http.get(f"/api/v2/files/{self._file}", headers=self._api.bearer)
        return answer.status_code != 404 and answer.raise_for_status().text == self._digest


async def _check(name: str, use: Callable[[], Awaitable[bool]], until: float) -> Check:
    while True:
        try:
            ok = await use()
        except ERRORS as error:
            if time.monotonic() >= until:
                return Check(name, ok=False, detail=str(error) or type(error).__name__)
            await asyncio.sleep(POLL_S)
        else:
            return Check(name, ok, "" if ok else "wrong answer")
