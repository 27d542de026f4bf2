"""The run queue's real store and consumer on a real PostgreSQL, with flows that end when a test says so."""

import asyncio
import json
import time
from dataclasses import replace
from uuid import uuid4

from langflow_ha.inside.config.settings import Settings
from langflow_ha.inside.queue.consumer import Consumer
from langflow_ha.inside.queue.store import Store

from tests.support.real_postgresql import query

KINDS = ["background", "webhook"]
FLOW = str(uuid4())


def store_of(url, **changes):
    return Store(url, replace(Settings.read({}), **changes))


def add(url, age=60, status="queued", user=None, **fields):
    job, metadata = str(uuid4()), json.dumps({"langflow_ha": {"kind": "background", **fields}})
    columns = "job_id, flow_id, user_id, status, created_timestamp, job_metadata"
    insert = f"INSERT INTO job ({columns}) VALUES (%s, %s, %s, %s, now() - %s * interval '1 s', %s)"
    query(url, insert, (job, FLOW, user, status, age, metadata))
    return job


def read(url, job, column="status"):
    return query(url, f"SELECT {column} FROM job WHERE job_id = %s", (job,))[0][0]


def take_claim(url, job, status):
    change = "status = %s, job_metadata = job_metadata #- '{langflow_ha,claim}'"
    query(url, f"UPDATE job SET {change} WHERE job_id = %s", (status, job))


async def eventually(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline, "the condition did not come true in 30 s"
        await asyncio.sleep(0.02)


class Process:
    def __init__(self, url, directory, **changes):
        directory.mkdir(exist_ok=True)
        self.settings = replace(
            Settings.read({"LANGFLOW_BACKGROUND_MAX_CONCURRENCY": "2"}),
            heartbeat_seconds=0.05,
            drain_markers=(directory / "drained",),
            control=directory / "orders.json",
            runtime_directory=directory,
            **changes,
        )
        self.started, self.cancelled, self.go = [], {}, asyncio.Event()
        self.store = Store(url, self.settings)
        self.consumer = Consumer(self.store, self.settings)
        self.consumer.start(dict.fromkeys(KINDS, self.execute))

    async def execute(self, run):
        self.started.append(run.job)
        try:
            await self.go.wait()
        except asyncio.CancelledError as error:
            self.cancelled[run.job] = error.args
            await self.store.finish(run, "failed")
            raise
        await self.store.finish(run, "completed")

    def report(self):
        (path,) = self.settings.runtime_directory.glob("runs-*.json")
        return json.loads(path.read_text())
