"""New files need no full pass, missing ones are listed, and an emptied source removes nothing.

These tests run on any lab of two sites, and include the tenant if it has one.
"""

import json
from contextlib import AsyncExitStack

import pytest
from lab_pair import Pair, until
from lab_tenants import api_of
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.sites.clients import public_api

pytestmark = pytest.mark.anyio

CLIENT = "minio-client --config-dir /etc/minio/client"
COMMAND = "langflow-ha-site-files"
STATE = "/var/lib/langflow-ha-site-files"


@pytest.fixture
def pair(lab, sites):
    return Pair(lab, sites)


async def test_a_new_file_arrives_without_a_full_pass_and_a_lost_one_is_listed(site, pair, code):
    writer, standby = await pair.healthy()
    async with AsyncExitStack() as stack:
        apis = {"": await stack.enter_async_context(public_api([writer.site]))}
        if "acme" in await pair.on(writer.leader, "cat /etc/langflow-ha/site-files.json"):
            apis["acme"] = await stack.enter_async_context(api_of(site, "acme"))
        await until(lambda: pair.on(standby.leader, f"systemctl is-active {COMMAND}"), "the copy")
        block = f"flock {STATE}/lock sh -c 'touch /run/blocked-{code}; sleep 600'"
        await pair.on(standby.leader, f"systemd-run --collect --unit=block-passes {block}")
        stack.push_async_callback(pair.on, standby.leader, "systemctl stop block-passes")
        await until(lambda: pair.on(standby.leader, f"ls /run/blocked-{code}"), "the lock")

        for tenant, api in apis.items():
            stack.push_async_callback(leftovers.remove_own, api)
            path = (await api.upload(f"{code}.txt", b"text")).raise_for_status().json()["path"]
            stored = f"ha/{f'tenant-{tenant}' if tenant else 'langflow'}/files/{path}"
            read = f"{CLIENT} cat {stored}"
            assert await until(lambda r=read: pair.on(standby.leader, r), stored, 120) == "text"

            assert code not in await missing(pair, writer, tenant)
            await pair.on(writer.leader, f"{CLIENT} rm {stored}")
            assert code in await missing(pair, writer, tenant)


async def missing(pair, side, tenant):
    report = json.loads(await pair.on(side.leader, f"{COMMAND} missing --json"))
    assert report["errors"] == {}
    return " ".join(report["files"][tenant].get("admin", []))


async def test_files_that_the_writer_lost_stay_until_their_deletion_is_confirmed(pair, code):
    writer, standby = await pair.healthy()
    lost = f"ha/langflow/files/{code}/"

    async def count(side, path):
        return int(await pair.on(side.leader, f"{CLIENT} ls --recursive {path} | wc -l"))

    await pair.on(writer.leader, f"{CLIENT} cp /etc/hostname ha/langflow/files/one/upload")
    number = 10 + await count(writer, "ha/langflow/files/") // 2
    create = f"cd $(mktemp -d) && seq {number} | split -l 1 && {CLIENT} cp * {lost}"
    await pair.on(standby.leader, create)

    await pair.on(standby.leader, f"rm -f {STATE}/daily; {COMMAND} pull")
    assert await count(standby, lost) == number
    assert json.loads(await pair.on(standby.leader, f"cat {STATE}/held.json"))[""] >= number

    await pair.on(standby.leader, f"{COMMAND} confirm-deleted")
    assert await count(standby, lost) == 0
    aside = f"ha/langflow/.langflow-ha-deleted/$(date -u +%F)/files/{code}/"
    assert await count(standby, aside) == number
