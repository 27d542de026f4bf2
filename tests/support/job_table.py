"""LangFlow's job table on a real PostgreSQL, with the connection of langflow-ha-runs."""

import json
from dataclasses import replace
from uuid import uuid4

from langflow_ha.inside.state import flows
from langflow_ha.node.background_runs.database import Database
from langflow_ha.node.background_runs.decide import noted
from langflow_ha.node.background_runs.model import Action, Orphan

from tests.support.background_runs import REPEATABLE, make, start
from tests.support.real_postgresql import query

PROCESS = noted(start(1), "n2")


class Table:
    def __init__(self, url):
        self.url, self.now = url, 100.0
        self.database = Database(url, replace(make().limits, timeout=60), self.clock)
        self.database.poll()
        self.sql("INSERT INTO flow VALUES (%s, '[red]Invoices')", REPEATABLE)

    def clock(self):
        return self.now

    def sql(self, statement, *values, process=PROCESS):
        return query(f"{self.url}&application_name={process}", statement, values)

    def add(self, status, metadata):
        job = str(uuid4())
        columns = "job_id, flow_id, status, job_metadata, created_timestamp, type"
        insert = f"INSERT INTO job ({columns}) VALUES (%s, %s, %s, %s, now(), 'workflow')"
        self.sql(insert, job, REPEATABLE, status, json.dumps(metadata))
        return job

    def claimed(self, pid=7):
        shared = {"kind": "webhook", "pool": "worker", "claim": "c"}
        return self.add("in_progress", {"langflow_ha": shared, "langflow_ha_pid": pid})

    def claim(self, process=PROCESS):
        claim = """jsonb_set(job_metadata, '{langflow_ha,claim}', '"d"')"""
        self.sql(f"UPDATE job SET status = 'in_progress', job_metadata = {claim}", process=process)

    def stop(self, job):
        self.sql("INSERT INTO execution_signals VALUES (%s, %s, 'stop', NULL, now())", job, job)

    def incident(self, component="If-Else"):
        self.sql("""INSERT INTO "user" VALUES (%s, 'alice') ON CONFLICT DO NOTHING""", REPEATABLE)
        self.sql("UPDATE flow SET user_id = %s", REPEATABLE)
        values = {"flow": REPEATABLE, "id": uuid4().hex, "cause": "blocked", "ended": False}
        query(self.url, flows.INCIDENT, values | {"component": component})

    def row(self, job):
        return self.sql("SELECT to_json(job) FROM job WHERE job_id = %s", job)[0][0]

    def poll(self):
        self.now += 20
        return self.database.poll()

    def settle(self, action=Action.FAIL, runs=None):
        orphans = [Orphan(run, "n2", "it's gone", action, 500) for run in runs or self.poll().runs]
        self.database.order(orphans, self.now)
        self.database.poll()
        return [getattr(result, "action", result) for result in self.database.results()]
