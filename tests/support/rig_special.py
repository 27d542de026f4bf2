"""The second rig. Starts are expensive, so its node has all unusual settings, and is also the new node of a rollout."""

import subprocess

from langflow_ha import ROOT
from langflow_ha.dev.rig.gates import ADDRESS, Gates
from langflow_ha.dev.rig.kit import Kit
from langflow_ha.dev.rig.mocks import Bucket
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import gated
from tests.support.rig_provided import ENVIRONMENT_KEY, HOST, Offer
from tests.support.rig_sso import Provider

EARLIER_KIT = "95301390"
DEADLINE_SECONDS = 8
ONE_SLOT = {
    "langflow_workers": 1,
    "langflow_background_concurrency": 1,
    "langflow_webhook_concurrency": 1,
}
BODY = {"text": "Grüße 報告 😀 \\ \u0001"}


class SpecialSite:
    def __init__(self, rig, cleanup):
        self.rig, self.bucket, self.old = rig, cleanup.enter_context(Bucket()), None
        self.gates = cleanup.enter_context(Gates(HOST))
        cleanup.callback(self.gates.shutdown)
        self.provider = Provider(cleanup)

    def start(self, after_earlier_kit):
        rig = self.rig
        known = ["git", "-C", ROOT, "cat-file", "-e", EARLIER_KIT]
        if after_earlier_kit and subprocess.run(known, check=False).returncode == 0:
            self._leave_runs_of_the_earlier_kit()
        self.offer = Offer(rig, self.gates)
        self.node = rig.add_node(
            **ONE_SLOT,
            **self.offer.settings,
            # As a tenant has it.
            langflow_job_queue="asyncio",
            langflow_storage="s3",
            langflow_s3_endpoint=self.bucket.url,
            langflow_s3_access_key=Bucket.KEY,
            langflow_s3_secret_key="secret",
            langflow_proxy_url=rig.proxy.url,
            langflow_no_proxy_hosts=[ADDRESS, HOST],
            langflow_sso_environment=self.provider.environment,
            langflow_v1_timeout_seconds=DEADLINE_SECONDS,
            langflow_database_pooler_port=rig.database.port,
            langflow_extra_environment={
                # The profile prod needs pgvector.
                "LANGFLOW_DEPLOYMENT_PROFILE": "dev",
                "PGVECTOR_CONNECTION_STRING": "",
                # Where a client without the storage's endpoint goes instead of AWS.
                "AWS_ENDPOINT_URL": rig.proxy.url,
                # As `echo KEY | ansible-vault encrypt_string` stores it.
                "OPENAI_API_KEY": f"{ENVIRONMENT_KEY}\n",
            },
        ).ready()
        rig.admin.node = self.node
        self.user = rig.add_user()
        if self.old:
            # First, so that only the new code can execute the queued runs.
            self.outcomes_of_queued = rig.outcomes(self.queued_flow)
            self.old.start().ready()
        return self

    def _leave_runs_of_the_earlier_kit(self):
        """On a new database, leave a webhook and a background run lost, and two of each queued."""
        rig = self.rig
        self.old = rig.add_node(Kit.released(rig.directory / "old", EARLIER_KIT), **ONE_SLOT)
        self.old.ready()
        self.owner = owner = rig.add_user()
        self.lost_gate, self.queued_gate = rig.gates.new(), rig.gates.new().open()
        self.lost_flow = owner.save(gated(rig, self.lost_gate))
        self.queued_flow = owner.save(gated(rig, self.queued_gate))
        self.submit(owner, self.lost_flow)
        self.lost_gate.reached(2)
        for _ in range(2):
            self.submit(owner, self.queued_flow)
        self.old.kill()
        wait_for(lambda: len(rig.runs("list")["lost"]) == 2, "the lost runs")
        assert rig.statuses(self.queued_flow) == ["queued"] * 4

    @staticmethod
    def submit(user, flow):
        user.background(flow)
        user.webhook(flow, json=BODY).raise_for_status()
