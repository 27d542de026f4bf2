"""A temporary LangFlow user without superuser rights."""

from __future__ import annotations

import asyncio
import contextlib
import re
import secrets
import uuid
from collections.abc import AsyncIterator
from typing import Any

import httpx

from langflow_ha.drills.api.http import FLOW_PREFIX, KEY_NAME, Api, ApiError

PREFIX = f"{FLOW_PREFIX}user-"
CALL_S = 60.0
ATTEMPTS = 6
RETRY_S = {429: 15.0, 503: 5.0}
"""Refusals that had no effect. LangFlow allows five logins a minute from one address."""
PAGE = 200


async def call(api: Api, method: str, path: str, **more: Any) -> Any:
    """Make an API call and return its JSON. Raises ApiError and httpx.HTTPError."""
    # Unlike a token, the key neither expires nor depends on the secrets that a command may rotate.
    more.setdefault("headers", {"x-api-key": api.key})
    for _ in range(ATTEMPTS):
        request = api.http.build_request(method, path, timeout=CALL_S, **more)
        request.headers.pop("cookie", None)
        answer = await api.http.send(request)
        if answer.status_code not in RETRY_S:
            break
        await asyncio.sleep(RETRY_S[answer.status_code])
    if not answer.is_success:
        text = f"{method} {path} answered {answer.status_code}: {answer.text[:200]}"
        raise ApiError(text, answer.status_code)
    return answer.json() if answer.content else None


async def components(api: Api) -> dict[str, Any]:
    """Return the site's stock components by type."""
    groups = await call(api, "GET", "/api/v1/all")
    groups.pop("component_display_names", None)
    return {kind: found for group in groups.values() for kind, found in group.items()}


@contextlib.asynccontextmanager
async def temporary(admin: Api, http: httpx.AsyncClient) -> AsyncIterator[Api]:
    """Create a user and yield its API on `http`. `drill clean` removes a user that cannot be deleted at the end."""
    login = {"username": PREFIX + uuid.uuid4().hex, "password": secrets.token_urlsafe(24)}
    id_ = (await call(admin, "POST", "/api/v1/users/", json=login))["id"]
    try:
        yield await activated(admin, http, id_, login)
    finally:
        with contextlib.suppress(httpx.HTTPError, ApiError):
            await delete(admin, id_)


async def activated(admin: Api, http: httpx.AsyncClient, id_: str, login: dict[str, str]) -> Api:
    """Activate a new user, and return its API with a token and a key."""
    await call(admin, "PATCH", f"/api/v1/users/{id_}", json={"is_active": True})
    return await signed_in(Api(http, admin), login)


async def signed_in(api: Api, login: dict[str, str]) -> Api:
    """Log a user in, and return `api` with that user's token and a new key."""
    api.credentials = login
    tokens = await call(api, "POST", "/api/v1/login", data=login, headers={})
    api.token = tokens["access_token"]
    key = await call(api, "POST", "/api/v1/api_key/", json={"name": KEY_NAME}, headers=api.bearer)
    api.key = key["api_key"]
    return api


async def delete(admin: Api, id_: str) -> None:
    """Delete a user with its flows, keys and schedules."""
    await call(admin, "DELETE", f"/api/v1/users/{id_}")


async def left(admin: Api) -> tuple[str, ...]:
    """Return the IDs of the users that drills created."""
    page = await call(admin, "GET", "/api/v1/users/", params={"search": PREFIX, "limit": PAGE})
    made = re.compile(rf"{PREFIX}[0-9a-f]{{32}}")
    return tuple(user["id"] for user in page["users"] if made.fullmatch(user["username"]))
