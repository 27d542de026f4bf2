"""Poll LangFlow's `job` table and apply the verdicts, over one connection."""

from __future__ import annotations

import json
import queue
from collections.abc import Sequence
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from langflow_ha.inside.state import accepted, deleted, documents, flows, lost, outputs, schema
from langflow_ha.node.background_runs.config import Limits
from langflow_ha.node.background_runs.model import Action, Jobs, Orphan, Run
from langflow_ha.node.cluster_status.flows import parse
from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.database import Connection

BATCH = 100
"""Orphans per poll, so that the update stays within the statement timeout."""
MAX_FLOWS = 50
"""Contained flows in the status and the metrics. `langflow-ha runs list` shows all."""
_SCAN_SHARE, _MAX_PAUSE = 0.01, 15.0
_QUERY_CANCELED = "57014"
_CLEANUPS = (
    lost.FORGET_BODIES,
    lost.FORGET_ACCEPTED,
    accepted.FORGET_GRAPHS,
    flows.FORGET_DELETED,
    outputs.FORGET,
    documents.FORGET,
    deleted.FORGET,
)


@dataclass(slots=True)
class _Scan:
    """A query whose cost grows with the backlog. Its result is reused, so that it runs 1 % of the time."""

    statement: str
    min_pause: float
    due: float = 0.0
    rows: list[Any] = field(default_factory=list)

    def read(self, cursor: Any, clock: Clock) -> list[Any]:
        started = clock()
        if started >= self.due:
            try:
                cursor.execute(self.statement)
                self.rows = cursor.fetchall()
            except cursor.connection.OperationalError as error:
                # A slow scan must not keep the daemon from watching the executing runs.
                if error.pgcode != _QUERY_CANCELED:
                    raise
            pause = max(self.min_pause, (clock() - started) / _SCAN_SHARE)
            self.due = started + min(pause, _MAX_PAUSE)
        return self.rows


class Database:
    """One thread calls `poll`. The main loop calls `order` and `results`, which never block."""

    def __init__(self, url: str, limits: Limits, clock: Clock) -> None:
        self._connection = Connection(url, limits.timeout)
        self._limits = limits
        self._clock = clock
        self._repair = _Scan(schema.REPAIR, _MAX_PAUSE)
        self._untracked = _Scan(schema.UNTRACKED, _MAX_PAUSE, rows=[(0, 0.0)])
        self._counts = _Scan(lost.COUNTS, 5.0)
        self._cleanups = [_Scan(statement, _MAX_PAUSE) for statement in _CLEANUPS]
        self._flows = _Scan(f"{flows.LISTING} LIMIT {MAX_FLOWS}", 5.0)
        self._ordered: tuple[float, Sequence[Orphan]] = (0.0, ())
        self._results: queue.SimpleQueue[Orphan | OSError] = queue.SimpleQueue()

    def order(self, orphans: Sequence[Orphan], decided_at: float) -> None:
        """Replace the orphans that the next poll settles."""
        self._ordered = (decided_at, orphans[:BATCH])

    def results(self) -> list[Orphan | OSError]:
        """Return the settled orphans and the failed attempts since the last call."""
        return [self._results.get() for _ in range(self._results.qsize())]

    def poll(self) -> Jobs:
        """Settle the ordered orphans, keep the kit's tables installed, and read the runs. Raises OSError."""
        with self._connection.cursor() as cursor:
            cursor.execute(schema.STATE)
            standby, table_exists = cursor.fetchone()
            if standby:
                raise OSError("it is a standby")
            if not table_exists:
                return Jobs()
            if schema.migrate(cursor):
                self._repair.due = 0.0
        try:
            self._settle()
        except OSError as error:
            self._results.put(error)
        with self._connection.cursor() as cursor:
            untracked, untracked_for = self._repair_copies(cursor)
            # Each changes some rows at a time, and goes on at the next poll.
            for cleanup in self._cleanups:
                if cleanup.read(cursor, self._clock):
                    cleanup.due, cleanup.rows = 0.0, []
            counts = self._counts.read(cursor, self._clock)
            contained = tuple(parse(row) for (row,) in self._flows.read(cursor, self._clock))
            cursor.execute(lost.OWNED)
            runs = tuple(Run(*row) for row in cursor.fetchall())
            # An idle site writes no WAL.
            if runs:
                cursor.execute(lost.WRITE)
        jobs = Jobs(runs, bool(runs), *(counts[0] if counts else ()))
        oldest = max(jobs.oldest, untracked_for)
        return replace(jobs, oldest=oldest, flows=contained, untracked=untracked)

    def _repair_copies(self, cursor: Any) -> tuple[int, float]:
        """Copy some jobs, and return what is left. The next poll goes on, unless their copies fail again."""
        before = self._untracked.rows[0][0]
        if repaired := self._repair.read(cursor, self._clock):
            self._repair.rows, self._untracked.due = [], 0.0
        left, longest = self._untracked.read(cursor, self._clock)[0]
        if repaired and left != before:
            self._repair.due = 0.0
        return left, longest

    def _settle(self) -> None:
        decided_at, orphans = self._ordered
        if not orphans or self._clock() - decided_at > self._limits.stall:
            return
        by_job = {orphan.run.job: orphan for orphan in orphans}
        rows = [{**row.pop("run"), **row} for row in map(asdict, orphans)]
        with self._connection.cursor() as cursor:
            cursor.execute(lost.SETTLE, (json.dumps(rows),))
            for job, event in cursor.fetchall():
                self._results.put(replace(by_job[job], action=Action(event)))
                self._counts.due = 0.0
