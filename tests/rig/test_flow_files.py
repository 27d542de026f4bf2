"""A flow with `fs_path` is also written to a file. The rig's node would read such files three times a second."""

import json
import time

import pytest

from tests.support.rig_flows import echo, said
from tests.support.rig_sharing import EDIT, change, reading, share, upload

pytestmark = pytest.mark.rig


@pytest.mark.patch(name="no_file_sync")
def test_an_outdated_file_reverts_no_save(rig, alice):
    flow = alice.save(echo(rig), description="first", fs_path="echo.json")
    file = rig.directory / f"files/flows/{alice.id}/echo.json"
    outdated = file.read_text()
    alice.call("PATCH", f"/api/v1/flows/{flow}", json={"description": "second"})
    assert json.loads(file.read_text())["description"] == "second"
    # This is what a node has if another one took the save.
    file.write_text(outdated)
    time.sleep(1.5)
    assert alice.call("GET", f"/api/v1/flows/{flow}")["description"] == "second"


@pytest.mark.patch(name="shared_flows")
def test_on_a_share_a_colleague_reads_only_the_file_of_a_shared_flow(rig, alice, since_1_13):
    colleague, lent, private = rig.add_user(), upload(alice, "her plan"), upload(alice, "her diary")
    share(alice, flow := alice.save(reading(rig, lent)), colleague, EDIT, "flow")
    assert said(colleague.run(flow)) == "her plan"
    sideways = {"path": f"{flow}/../{private['path']}"}
    request = {"flow_id": flow, "mode": "stream", "data": reading(rig, sideways).data}
    answer = colleague.send("POST", "/api/v2/workflows", json=request).text
    assert "error" in answer and "her diary" not in answer
    assert change(colleague, flow, reading(rig, sideways)).status_code == 400
