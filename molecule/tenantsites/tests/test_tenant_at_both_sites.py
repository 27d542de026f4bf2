"""A tenant's rows, files and keys follow it to the other site. The last test leaves one site off."""

import asyncio
import json
import time

import pytest
from lab_pair import Pair, until
from lab_tenants import api_of
from langflow_ha.drills.api.http import client
from langflow_ha.drills.runs import user
from langflow_ha.drills.sites.old_data import OldData

pytestmark = pytest.mark.anyio
UPLOADS = 60


@pytest.fixture
def pair(lab, sites):
    return Pair(lab, sites)


@pytest.fixture(scope="module")
async def api(site):
    async with api_of(site, "acme") as found:
        found.http.timeout = 60
        yield found


async def store(api, site, writer):
    """Store an encrypted variable, a file and a starter flow."""
    api.http.base_url = writer.site.url
    data = OldData(api)
    await data.store(site, pytest.fail)
    return data


async def unusable(api, data, side):
    api.http.base_url = side.site.url
    return [check for check in await data.checks(600) if not check.ok]


async def readable(owner):
    """Return for each of a user's files whether it has its name as its content."""
    found = {}
    for row in (await owner.http.get("/api/v2/files/", headers=owner.bearer)).json():
        answer = await owner.http.get(f"/api/v2/files/{row['id']}", headers=owner.bearer)
        found[f"{row['name']}.txt"] = answer.text == row["name"]
    return found


async def runs_at(pair, side):
    nodes = [node for node in side.site.nodes if "langflow" in node.groups]
    script = "systemctl is-active langflow@acme || true"
    return "active" in [await pair.on(node, script) for node in nodes]


async def test_the_standby_site_forwards_to_the_tenant(site, pair, api):
    writer, standby = await pair.healthy()
    data = await store(api, site, writer)

    assert await unusable(api, data, standby) == []
    assert [await runs_at(pair, side) for side in (writer, standby)] == [True, False]


async def test_a_switchover_moves_the_tenant_with_its_newest_data(site, pair, api):
    writer, standby = await pair.healthy()
    data = await store(api, site, writer)

    await pair.run("switchover", standby)

    assert await unusable(api, data, standby) == []
    assert [await runs_at(pair, side) for side in (writer, standby)] == [False, True]


async def test_the_tenant_survives_the_loss_of_its_site(site, pair, api, series, capsys):
    """An ordinary user uploads files until the power fails. Each that has a row is readable or listed."""
    writer, standby = await pair.healthy()
    data = await store(api, site, writer)
    stored_at = time.time()

    async def copied():
        return (await pair.state_of(standby)).files_copied_at > stored_at

    await until(copied, "a complete copy of the files")
    async with user.temporary(api, client(writer.site.url, site.ca_file, "acme.lab.test")) as owner:
        owner.http.timeout = 60
        for number in range(UPLOADS):
            await asyncio.sleep(0.5)
            (await owner.upload(f"{number}.txt", b"%d" % number)).raise_for_status()
        await pair.power(writer, on=False)
        await pair.run("failover", standby, writer.name)
        shown = capsys.readouterr().out
        print(shown)
        assert await unusable(api, data, standby) == []
        owner.http.base_url = standby.site.url
        files = await readable(owner)
        primary = (await pair.state_of(standby)).leader
        report = json.loads(await pair.on(primary, "langflow-ha-site-files missing --json"))

    lost, name = {file for file in files if not files[file]}, owner.credentials["username"]
    print(f"{UPLOADS} uploads: {len(files)} rows arrived, {len(lost)} of them without their file")
    assert any(files.values())
    assert report["errors"] == {}
    assert set(report["files"]["acme"].get(name, [])) == lost
    assert (f"User {name!r} of tenant acme" in shown) == bool(lost)
    alert = 'ALERTS{alertname="LangflowSiteUnreachable", alertstate="firing"}'
    await until(lambda: asyncio.to_thread(series, standby.site, alert), alert, 180)
