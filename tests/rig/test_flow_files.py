"""A flow with `fs_path` is also written to a file. The rig's node would read such files three times a second."""

import json
import time

import pytest

from tests.support.rig_flows import echo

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
