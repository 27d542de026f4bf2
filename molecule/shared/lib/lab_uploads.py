"""Two ordinary users' uploads around the target time of a restore.

lab_uploads.py LAB STEP: the steps are early, late, change and check, in this order. Each prints the ID of a file that the caller may damage.
"""

from __future__ import annotations

import asyncio
import json
import secrets
import sys
import uuid
from typing import Any

import httpx
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.drills.api.http import Api, client
from langflow_ha.drills.runs.user import activated, call, delete
from langflow_ha.drills.session import logged_in

FILES = "/api/v2/files"
State = dict[str, Any]


def api_of(http: httpx.AsyncClient, user: State) -> Api:
    api = Api(http)
    api.key = user["key"]
    return api


async def upload(api: Api, name: str, text: str) -> str:
    return str((await call(api, "POST", FILES, files={"file": (name, text.encode())}))["id"])


async def early(site: Site, http: httpx.AsyncClient, state: State) -> None:
    """Add the users. The first one uploads."""
    admin = await logged_in(site)
    try:
        for name in ("ann", "bob"):
            login = {
                "username": f"{name}-{uuid.uuid4().hex}",
                "password": secrets.token_urlsafe(24),
            }
            id_ = (await call(admin, "POST", "/api/v1/users/", json=login))["id"]
            key = (await activated(admin, http, id_, login)).key
            state["users"][name] = {"id": id_, "key": key}
    finally:
        await admin.close()
    ann = state["users"]["ann"]
    ann["file"] = await upload(api_of(http, ann), "report.txt", "ann's, then")
    state["spare"] = await upload(api_of(http, ann), "spare.txt", "spare")


async def late(_: Site, http: httpx.AsyncClient, state: State) -> None:
    """The second user uploads, seconds before the target time."""
    bob = state["users"]["bob"]
    bob["file"] = await upload(api_of(http, bob), "report.txt", "bob's, then")


async def change(_: Site, http: httpx.AsyncClient, state: State) -> None:
    """Both delete their file, and the first uploads another of the same name."""
    for user in state["users"].values():
        await call(api_of(http, user), "DELETE", f"{FILES}/{user['file']}")
    await upload(api_of(http, state["users"]["ann"]), "report.txt", "ann's, since")


async def download(http: httpx.AsyncClient, user: State, file: str) -> httpx.Response:
    """The balancers need a few checks to see LangFlow again."""
    for _ in range(60):
        http.cookies.clear()
        answer = await http.get(f"{FILES}/{file}", headers={"x-api-key": user["key"]}, timeout=120)
        if answer.status_code not in (502, 503):
            break
        await asyncio.sleep(2)
    return answer


async def check(site: Site, http: httpx.AsyncClient, state: State) -> None:
    """Each user has the content of the target time, and not the other's. Then the users are deleted."""
    users = state["users"]
    for name, user in users.items():
        answer = await download(http, user, user["file"])
        assert (answer.status_code, answer.text) == (200, f"{name}'s, then"), (name, answer.text)
    assert not (await download(http, users["bob"], users["ann"]["file"])).is_success
    admin = await logged_in(site)
    try:
        for user in users.values():
            await delete(admin, user["id"])
    finally:
        await admin.close()


async def main(site: Site, step: str) -> None:
    file = site.inventory.parent / "uploads.json"
    state = {"users": {}} if step == "early" else json.loads(file.read_text())
    async with client(site.url, site.ca_file) as http:
        await {"early": early, "late": late, "change": change, "check": check}[step](
            site, http, state
        )
    file.write_text(json.dumps(state))
    print(state["spare"])


if __name__ == "__main__":
    asyncio.run(main(load_site(lab=sys.argv[1]), sys.argv[2]))
