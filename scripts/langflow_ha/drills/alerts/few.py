"""Limit concurrent SSH commands, because sshd drops connections once ten are unauthenticated."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator

from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.remote import Completed, Remote

AT_ONCE = 6


class Few:
    """A `Remote` that runs at most `AT_ONCE` scripts at a time. Time spent waiting does not count towards the timeout."""

    def __init__(self, remote: Remote) -> None:
        self._remote = remote
        self._turns = asyncio.Semaphore(AT_ONCE)

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        """See `Remote.run`."""
        async with self._turns:
            return await self._remote.run(node, script, timeout=timeout)

    def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        """See `Remote.stream`."""
        return self._remote.stream(node, command, stdin)

    async def power_off(self, node: Node) -> float:
        """See `Remote.power_off`."""
        return await self._remote.power_off(node)

    async def power_on(self, node: Node) -> None:
        """See `Remote.power_on`."""
        await self._remote.power_on(node)
