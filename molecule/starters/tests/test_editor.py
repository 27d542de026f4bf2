"""The editor behaves as on one node, although LangFlow by itself keeps frozen results and webhook listeners in the process."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import replace

import httpx
import pytest
from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api import flows, http

pytestmark = pytest.mark.anyio
TIMES = 6


@pytest.fixture
async def browser(site: Site, user: Client) -> AsyncIterator[Client]:
    """The user in a client that keeps cookies."""
    async with http.client(site.url, site.ca_file) as connection:
        connection.cookies.set("access_token_lf", user.token)
        yield replace(user, http=connection)


async def test_a_frozen_component_keeps_its_value(
    browser: Client, starter: Callable[..., Awaitable[Flow]], code: str
) -> None:
    flow = await starter(starters.BASIC_PROMPTING, stream=False)
    answers = [(await browser.run_in_editor(flow, code)).text]
    (model,) = (n for n in flow.data["nodes"] if n["data"].get("type") == "LanguageModelComponent")
    model["data"]["node"]["frozen"] = True
    answers += [(await browser.run_in_editor(flow, f"run{n}")).text for n in range(TIMES)]
    assert answers == [f"You said: {code}"] * (1 + TIMES)


@pytest.mark.parametrize(("feed_by", "post_by"), [("id", "id"), ("name", "name"), ("name", "id")])
async def test_every_webhook_shows_in_the_live_feed(
    user: Client, browser: Client, code: str, feed_by: str, post_by: str
) -> None:
    """The editor opens the feed by the endpoint name if the flow has one; senders may still use the id."""
    endpoint = {"endpoint_name": code} if feed_by == "name" else {}
    flow = await user.add({**flows.webhook(), "name": f"Webhook {code}", **endpoint})
    path = {"id": flow.id, "name": code}
    ended = []
    try:
        feed_url = f"/api/v1/webhook-events/{path[feed_by]}"
        async with browser.http.stream("GET", feed_url, timeout=60) as feed:
            events = _events(feed.raise_for_status())
            assert (await anext(events))[0] == "connected"
            for number in range(TIMES):
                posted = await user.http.post(
                    f"/api/v1/webhook/{path[post_by]}",
                    headers={"x-api-key": user.api_key},
                    json={"number": number},
                )
                assert posted.status_code == 202
            try:
                async with asyncio.timeout(60):
                    while len(ended) < TIMES:
                        name, data = await anext(events)
                        if name == "end" and "success" in data:
                            ended.append(data["success"])
            except TimeoutError:
                pytest.fail(f"the feed showed {len(ended)} of {TIMES} webhooks")
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
    assert ended == [True] * TIMES


async def _events(feed: httpx.Response) -> AsyncIterator[tuple[str, dict[str, object]]]:
    name = ""
    async for line in feed.aiter_lines():
        field, _, value = line.partition(": ")
        if field == "event":
            name = value
        elif field == "data":
            yield name, json.loads(value)
