"""Observe two sites and run commands on their nodes."""

from __future__ import annotations

import asyncio
import json
import shlex
import time
from collections.abc import Callable
from dataclasses import asdict, replace

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.controller.sites.view import SiteView
from langflow_ha.node.lib import strict
from langflow_ha.node.site_guard.model import Record
from langflow_ha.node.site_guard.report import Report

COMMAND = "langflow-ha-site"
UNBOUNDED = 7 * 86400.0
"""Timeout for work whose duration depends on the amount of data."""


class StepError(Exception):
    """A step failed. Running the command again resumes it."""


class Side:
    """One site, and its latest view."""

    def __init__(self, site: Site, remote: Remote) -> None:
        self.name = site.name
        self._remote = remote
        self._nodes = {n.name: n for n in site.nodes if n.groups & {"postgresql", "langflow"}}
        databases = tuple(name for name, n in self._nodes.items() if "postgresql" in n.groups)
        self.view = SiteView(site.name, databases, {})

    async def look(self, *, beyond: bool = False) -> SiteView:
        """Refresh the view. Nodes that did not answer the first time are not asked again, because each try takes seconds."""
        lost = {} if beyond else self.view.errors
        nodes = [node for name, node in self._nodes.items() if name not in lost]
        answers = await asyncio.gather(*(self._report(node, beyond=beyond) for node in nodes))
        by_node = {node.name: answer for node, answer in zip(nodes, answers, strict=True)}
        self.view = replace(
            self.view,
            reports={name: r for name, r in by_node.items() if isinstance(r, Report)},
            errors={name: r for name, r in by_node.items() if isinstance(r, str)}
            if beyond
            else lost,
        )
        return self.view

    async def _report(self, node: Node, *, beyond: bool) -> Report | str:
        try:
            text = await self.run(node.name, COMMAND, "report", *(["--beyond"] if beyond else []))
            report: Report = strict.build(Report, json.loads(text))
        except (StepError, ValueError, strict.ConfigError) as error:
            return str(error).removeprefix(f"{node.name}: ")
        return report

    async def run(self, node: str, *words: str | Record, timeout: float = 40.0) -> str:
        """Run a command on a node and return its output. Raises `StepError`."""
        line = shlex.join(w if isinstance(w, str) else json.dumps(asdict(w)) for w in words)
        try:
            done = await self._remote.run(self._nodes[node], line, timeout=timeout)
        except (RemoteError, OSError) as error:
            raise StepError(f"{node}: {error}") from error
        if done.code:
            raise StepError(f"{node}: {done.stderr.strip() or f'exit code {done.code}'}")
        return done.stdout

    @property
    def record(self) -> Record:
        """The site's record in the latest view. Raises `StepError` if it is unknown."""
        if self.view.record is None:
            raise StepError(f"etcd of {self.name} does not answer")
        return self.view.record

    @property
    def database_node(self) -> str:
        """The node that changes the site's record. Raises `StepError` if none answers."""
        node = self.view.holder("standby_leader") or next(iter(self.view.database_reports), "")
        if not node:
            raise StepError(f"no database node of {self.name} answers")
        return node

    async def change(self, record: Record, *flags: str) -> None:
        """Replace the record of the latest view; fail if somebody else has changed it since."""
        before, view = self.record, self.view
        node = self.database_node
        await self.run(node, COMMAND, "change", str(before.epoch), before.mode, record, *flags)
        reports = {name: replace(r, record=record) for name, r in view.reports.items()}
        self.view = replace(view, reports=reports)


async def wait(
    what: str, seconds: float, done: Callable[[], object], *sides: Side, pause: float = 0.5
) -> None:
    """Refresh the views until `done` is true. Raises `StepError` after `seconds`."""
    deadline = time.monotonic() + seconds
    while True:
        await asyncio.gather(*(side.look() for side in sides))
        if done():
            return
        if time.monotonic() > deadline:
            raise StepError(f"timed out after {seconds:g} s of waiting until {what}")
        await asyncio.sleep(pause)
