"""One tenant's credentials and data are unusable at another, and a fault in one tenant fails no request of another."""

import asyncio
from collections import Counter

import pytest
from lab_code import run_code
from lab_fixtures import until
from lab_tenants import status_of

pytestmark = pytest.mark.anyio


async def test_each_tenant_runs_flows_as_its_own_user(acme, beta):
    source = "import os, pwd\nmessage.text = pwd.getpwuid(os.getuid()).pw_name"
    assert [await run_code(each, source) for each in (acme, beta)] == ["tenant-acme", "tenant-beta"]


async def test_a_token_or_api_key_works_only_at_its_own_tenant(acme, beta, user):
    for owner in (acme, beta, user):
        for headers in ({"authorization": f"Bearer {owner.token}"}, {"x-api-key": owner.api_key}):
            for target in (acme, beta, user):
                assert await status_of(target, headers) in (
                    {200} if target is owner else {401, 403}
                )


def as_acme(on, script):
    """Run Python on n2, which has both tenants, with acme's user and secrets."""
    command = "/usr/local/lib/langflow-ha/langflow-admin --tenant acme script -"
    return on("n2", f"{command} <<'END'\n{script}\nEND").split()


def test_the_database_login_opens_only_the_tenants_databases(on):
    script = """
import os, psycopg
for name in ("tenant_acme", "tenant_acme_kb", "tenant_beta", "tenant_beta_kb", "langflow", "postgres"):
    try:
        psycopg.connect(os.environ["LANGFLOW_DATABASE_URL"], dbname=name).close()
        print(name)
    except psycopg.OperationalError:
        pass
"""
    assert as_acme(on, script) == ["tenant_acme", "tenant_acme_kb"]


def test_the_storage_key_opens_only_the_tenants_bucket(on):
    script = """
import boto3, botocore.exceptions
for bucket in ("tenant-acme", "tenant-beta", "langflow"):
    try:
        boto3.client("s3").list_objects_v2(Bucket=bucket)
        print(bucket)
    except botocore.exceptions.ClientError:
        pass
"""
    assert as_acme(on, script) == ["tenant-acme"]


def test_a_tenant_reaches_no_port_or_file_of_another(on):
    script = """
import os, socket
here, local = os.environ["LANGFLOW_HOST"], "127.0.0.1"
for address in ((here, 17010), (here, 17020), (here, 7860), (local, 17016), (local, 17026), (local, 6379)):
    if socket.socket().connect_ex(address) == 0:
        print(address[1])
homes = ("/var/lib/langflow-tenants/acme", "/var/lib/langflow-tenants/beta", "/var/lib/langflow/config")
print(*(path for path in (*homes, "/etc/langflow/tenants/beta.env") if os.access(path, os.R_OK)))
"""
    assert as_acme(on, script) == ["17010", "17016", "/var/lib/langflow-tenants/acme"]


async def test_a_tenant_over_its_rate_limit_costs_another_nothing(acme, beta):
    async def flood():
        return Counter(
            [(await acme.http.get("/api/v1/version", timeout=60)).status_code for _ in range(20)]
        )

    async def work():
        return Counter([await status_of(beta) for _ in range(100)])

    *floods, served = await asyncio.gather(*(flood() for _ in range(40)), work())
    assert served == {200: 100}
    assert sum(floods, Counter())[429] > 0
    # Wait out the window for the next test.
    await asyncio.sleep(20)


async def test_a_tenant_out_of_memory_costs_another_nothing(acme, beta, on):
    workers = "pgrep -u tenant-acme | sort"
    before = set(on("n2", workers).split())
    greedy = asyncio.ensure_future(run_code(acme.on("n2"), "held = b'x' * 3 * 2**30"))
    served = Counter()
    while not greedy.done() or served.total() < 100:
        served[await status_of(beta)] += 1
    assert greedy.exception()
    assert not before <= set(on("n2", workers).split())
    assert set(served) == {200}


async def test_the_standby_serves_when_the_active_instance_is_killed(beta, on, status):
    def beta_row():
        # A busy balancer may miss one report.
        return next((r for r in status()["summary"].get("tenants", []) if r["name"] == "beta"), {})

    on("n2", "systemctl kill --signal=KILL langflow@beta")
    until(lambda: beta_row().get("serving") == "n3", "the standby serves")
    assert await run_code(beta, "pass", "still here") == "still here"
    until(lambda: beta_row().get("ready") == ["n2", "n3"], "the instance is back", 600)
