"""Runs that the earlier kit queued or lost finish once after the upgrade.

By hand: LAB=demo pytest molecule/kitupgrade/tests/left_runs.py -k before_the_upgrade, and later -k after_the_upgrade
The file's name keeps pytest from collecting it with the tests of this directory.
"""

import asyncio
import json
import secrets
import shlex
import time

import pytest
from lab_fixtures import until
from langflow_ha.controller.runs import gather
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.drills.api import flows

RECORD = "left-runs.json"
MARKER = "/etc/langflow/drained"
PSQL = "cd / && runuser -u postgres -- psql -XAtq -d langflow -c"
EARLIER_COMMAND = (
    "PYTHONPATH=/opt/langflow-ha/lib/langflow-ha.pyz /opt/langflow/current/venv/bin/python -BP"
    " -m langflow_ha.node.background_runs.lost"
)
"""What the earlier kit's `langflow-ha runs` calls on a node."""
DELAY = """
UPDATE job SET job_metadata = jsonb_set(job_metadata, '{{langflow_ha,not_before}}', '{until:.0f}')
WHERE status = 'queued' AND flow_id IN ('{echo}', '{webhook}') RETURNING job_id
"""
"""The field with which the queue delays a repeat. Without it, the runs would end before the upgrade begins."""


class Cluster:
    """The operator's access to the nodes."""

    def __init__(self, site):
        self.site = site

    def on(self, name, script):
        done = asyncio.run(SshRemote().run(self.site.node(name), script, timeout=60))
        assert done.code == 0, done.stderr
        return done.stdout

    def sql(self, statement):
        for node in (node.name for node in self.site.nodes if "postgresql" in node.groups):
            if self.on(node, f"{PSQL} 'SELECT pg_is_in_recovery()'").strip() == "f":
                return self.on(node, f"{PSQL} {shlex.quote(statement)}").split()
        pytest.fail("the lab has no primary")

    def runs(self, *arguments):
        return asyncio.run(gather.ask(self.site, SshRemote(), arguments))

    def lost(self):
        return [run["job"] for run in self.runs("list")["lost"]]


@pytest.fixture
def cluster(site):
    return Cluster(site)


def answers(admin, flow):
    """Return the texts of a flow's Chat Output."""
    stored = admin.get("/api/v1/monitor/messages", params={"flow_id": flow}).raise_for_status()
    return [message["text"] for message in stored.json() if message["sender"] == "Machine"]


def test_runs_are_left_before_the_upgrade(admin, cluster, lab, nodes, monkeypatch):
    def post(path, body, **more):
        return admin.post(path, json=body, **more).raise_for_status().json()

    def background(flow):
        body = {"flow_id": ids[flow], "mode": "background", "input_value": text}
        return post("/api/v2/workflows", body, headers=key)["job_id"]

    monkeypatch.setattr(gather, "COMMAND", EARLIER_COMMAND)
    text = secrets.token_hex(8)
    key = {"x-api-key": post("/api/v1/api_key/", {"name": text})["api_key"]}
    # A fixed end, so that the retry does not wait again.
    sleep = f"await asyncio.sleep({time.time() + 240:.0f} - time.time())"
    documents = {
        "echo": flows.echo(),
        "webhook": flows.webhook(),
        "slow": flows.echo_that("import asyncio, time", sleep),
    }
    ids = {
        name: post("/api/v1/flows/", document | {"name": f"{name} {text}"})["id"]
        for name, document in documents.items()
    }

    for node in nodes:
        cluster.on(node, f"touch {MARKER}")
    try:
        time.sleep(3)
        background("echo")
        post(f"/api/v1/webhook/{ids['webhook']}", {"token": text}, headers=key)
        queued = cluster.sql(DELAY.format(until=time.time() + 86400, **ids))
    finally:
        for node in nodes:
            cluster.on(node, f"rm -f {MARKER}")
    assert len(queued) == 2

    lost = background("slow")
    owner = f"SELECT split_part(job_metadata ->> 'langflow_ha_run_by', '/', 3) FROM job WHERE job_id = '{lost}'"
    (node,) = until(lambda: cluster.sql(owner), "the slow run executes")
    time.sleep(3)
    cluster.on(node, "systemctl kill --signal=KILL langflow")
    until(lambda: lost in cluster.lost(), "the run is listed as lost", 600)
    (lab / RECORD).write_text(json.dumps({"text": text, "ids": ids, "lost": lost}))


def test_the_runs_finish_once_after_the_upgrade(admin, cluster, lab):
    left = json.loads((lab / RECORD).read_text())
    ids = left["ids"]
    assert [answers(admin, flow) for flow in ids.values()] == [[], [], []]
    assert left["lost"] in cluster.lost()

    assert len(cluster.sql(DELAY.format(until=0, **ids))) == 2
    assert cluster.runs("retry", left["lost"])["done"] == [left["lost"]]
    for name, flow in ids.items():
        jobs = f"SELECT status FROM job WHERE flow_id = '{flow}' AND status NOT IN ('queued', 'in_progress')"
        assert until(lambda jobs=jobs: cluster.sql(jobs), f"{name} has ended", 600) == ["completed"]
        assert [left["text"] in text for text in answers(admin, flow)] == [True], name
