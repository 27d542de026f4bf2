"""One process's access to the queue. The statements are in `state`."""

import json
import math
import os
import time
from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from typing import Any
from uuid import uuid4

from langflow_ha.inside.config.settings import BACKGROUND, WEBHOOK, Settings
from langflow_ha.inside.database.connection import (
    Connection,
    UncertainError,
    statement,
)
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.queue import failures, turns
from langflow_ha.inside.queue.body import Body
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.turns import Lane
from langflow_ha.inside.state import queue, schema

KEY = "langflow_ha"
HEAD_START_SECONDS = 1
"""The accepting node gets the first chance, so that an idle cluster follows the balancer's choice."""
FEED_HEAD_START_SECONDS = 15
"""A live feed shows only the runs of its own node."""
STORE_SECONDS = 15
UNCERTAIN_SECONDS = 60
BACKLOG_SECONDS = 1.0


def install(cursor: Any) -> None:
    """Create the kit's tables if langflow-ha-runs has not, and copy the unfinished jobs of earlier releases."""
    if schema.migrate(cursor):
        cursor.execute(schema.REPAIR)


class Store:
    """Its methods raise OSError if the database fails."""

    def __init__(self, url: str, settings: Settings, port: str | None = None) -> None:
        self._settings = settings
        self._connection = Connection(url, port)
        # A slow statement must delay no heartbeat, and a large body no statement.
        self._heartbeats = Connection(url, port)
        self._large_bodies = Connection(url, port, keep=False)
        self._uncertain: dict[str, float] = {}
        self._installed = self._ever_installed = False
        self._waiting: dict[str, Counter[str]] = defaultdict(Counter)
        self._counted_at = -math.inf

    @property
    def connection(self) -> Connection:
        """For other quick statements, because each further connection counts against the database's limit."""
        return self._connection

    def mark(self, kind: str, head_start: float = HEAD_START_SECONDS) -> dict[str, object]:
        """Return the fields that put a job into the shared queue."""
        settings = self._settings
        return {
            "kind": kind,
            "pool": settings.pool,
            "home": settings.home,
            "head_start": head_start,
        }

    async def admits(self, kind: str, user: str) -> bool:
        """Tell whether the backlog has room for a user's run, and count it. Without the database, storing decides."""
        if time.monotonic() > self._counted_at + BACKLOG_SECONDS:
            self._counted_at = time.monotonic()
            with suppress(OSError):
                rows = await self._connection.execute(statement(queue.BACKLOG))
                self._waiting.clear()
                for of_kind, of_user, count in rows:
                    self._waiting[of_kind][of_user] = count
        room = turns.accepts(self._waiting[kind], user, self._settings.backlog[kind])
        self._waiting[kind][user] += room
        return room

    async def add_webhook(
        self, run: Run, body: Body, metadata: Mapping[str, object], *, feed: bool
    ) -> None:
        mark = self.mark(WEBHOOK, FEED_HEAD_START_SECONDS if feed else HEAD_START_SECONDS)
        values = {"job": run.job, "flow": run.flow, "user": run.user}
        values["metadata"] = json.dumps({**metadata, KEY: mark | {"bytes": body.size}})

        def add(cursor: Any) -> None:
            cursor.execute(f"BEGIN; {queue.ADD_WEBHOOK}", values)
            if cursor.fetchone()[0]:
                cursor.copy_expert(queue.ADD_REQUEST, body.as_copy(run.job))
            cursor.execute("COMMIT")

        large = body.size > 8 * schema.LARGE_BYTES
        await (self._large_bodies if large else self._connection).repeat(add, STORE_SECONDS)

    async def install_once(self) -> None:
        """For work that needs the kit's tables before the queue has looked for them."""
        if not self._ever_installed:
            await self._connection.repeat(install, STORE_SECONDS)
            self._ever_installed = True

    async def lanes(self) -> list[Lane]:
        """Return the lanes with queued runs that are for this process's pool, oldest first."""
        installed, self._installed = self._installed, False
        if not installed:
            await self._connection.execute(install)
        await self._release_uncertain()
        lanes = map(Lane._make, await self._connection.execute(statement(queue.LANES)))
        self._installed = self._ever_installed = True
        return [lane for lane in lanes if turns.in_reach(lane, self._settings)]

    async def claim(
        self, lanes: Sequence[Lane], held: Sequence[str], job: str | None = None
    ) -> Run | None:
        """Claim `job`, or the next run of the first lane that has one. No job is claimed while its last attempt is `held`."""
        claim, settings = uuid4().hex, self._settings
        values = {"held": held, "job": job, "claim": claim, "pid": os.getpid()}
        values |= {
            "home": settings.home,
            "pool": settings.pool,
            "harmless": settings.repeats_harmless,
        }
        values["lanes"] = json.dumps([lane._asdict() for lane in lanes])
        try:
            rows = await self._connection.execute(statement(queue.CLAIM, values))
        except UncertainError:
            self._uncertain[claim] = time.monotonic() + UNCERTAIN_SECONDS
            raise
        return Run(*rows[0]) if rows else None

    async def release(self, run: Run) -> None:
        """Put a run that has not begun back into the queue."""
        run.ending = True
        await self._connection.repeat(statement(queue.RELEASE, {"claims": [run.claim]}), math.inf)

    async def _release_uncertain(self) -> None:
        """Undo claims whose answer was lost. This is repeated, because such a commit may become visible late."""
        if self._uncertain:
            release = statement(queue.RELEASE, {"claims": list(self._uncertain)})
            await self._connection.execute(release)
            now = time.monotonic()
            self._uncertain = {claim: end for claim, end in self._uncertain.items() if end > now}

    def renew(self, runs: Collection[Run]) -> list[Run]:
        """Write the heartbeats, and return the runs that the database does not know as executing. Blocks."""
        work = statement(queue.RENEW, _keys(runs) | {"pid": os.getpid()})
        held = {job for (job,) in self._heartbeats.submit(work).result()}
        return [run for run in runs if run.job not in held]

    async def renew_for(self, pids: Sequence[int]) -> None:
        await self._heartbeats.execute(statement(queue.RENEW_FOR, {"pids": pids}))

    async def statuses(self, runs: Collection[Run]) -> dict[str, str]:
        """Return the status of each job that was not declared lost."""
        return dict(await self._connection.execute(statement(queue.STATUSES, _keys(runs))))

    async def finish(self, run: Run, status: str, error: object = None) -> None:
        """Write a run's last status if its claim still stands, however long the database is away."""
        run.ending = True
        if run.interrupted and status == "failed":
            error = {"type": "worker_lost", "detail": run.interrupted}
        if not run.abandoned:
            values = {"job": run.job, "claim": run.claim, "status": status}
            values["error"] = json.dumps(error) if error else None
            await self._connection.repeat(statement(queue.FINISH, values), math.inf)

    async def fail(self, run: Run, error: BaseException, status: str = "failed") -> None:
        """Do as `finish`, with an exception as the reason, unless LangFlow has stored one."""
        run.ending = True
        if not run.abandoned:
            explain = statement(queue.EXPLAIN, _reason(run.job, run.claim, error))
            await self._connection.repeat(explain, math.inf)
        await self.finish(run, status)

    async def explain(self, job: str, error: BaseException, *, fail: bool = False) -> None:
        """Store why a job without a claim fails. Its client waits, so this is tried once."""
        text = f"{queue.EXPLAIN}; {queue.FAIL}" if fail else queue.EXPLAIN
        try:
            await self._connection.execute(statement(text, _reason(job, None, error)))
        except OSError as problem:
            log(f"cannot store the error of the job {job}: {problem}")

    async def note_effects(self, run: Run) -> None:
        """Raises RuntimeError if the run was taken from this process, because it may have been repeated since."""
        note = statement(queue.NOTE_EFFECTS, {"job": run.job, "claim": run.claim})
        if not await self._connection.repeat(note, math.inf):
            raise RuntimeError("The run no longer belongs to this process.")
        run.harmless = False

    async def let_go_if_suspended(self, run: Run) -> None:
        """A run that waits for a person has no owner."""
        suspend = statement(queue.SUSPEND, {"job": run.job, "claim": run.claim})
        await self._connection.repeat(suspend, math.inf)

    async def resume(self, job: str, resumer: str) -> None:
        """Queue a run that LangFlow has just taken out of its pause."""
        values = {"job": job, "resumer": resumer, "mark": json.dumps(self.mark(BACKGROUND))}
        await self._connection.repeat(statement(queue.RESUME, values), STORE_SECONDS)


def _keys(runs: Collection[Run]) -> dict[str, object]:
    return {"jobs": [run.job for run in runs], "claims": [run.claim or "" for run in runs]}


def _reason(job: str, claim: str | None, error: BaseException) -> dict[str, object]:
    described, hidden = map(json.dumps, (failures.describe(error), failures.HIDDEN))
    return {"job": job, "claim": claim, "error": described, "hidden": hidden}
