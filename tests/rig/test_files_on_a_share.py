"""The commands that move users' files, where a directory holds them instead of a bucket."""

import pytest

from tests.support.rig_commands import commands
from tests.support.rig_flows import said
from tests.support.rig_sharing import reading, upload

pytestmark = pytest.mark.rig


@pytest.mark.usefixtures("since_1_13")
def test_a_deleted_file_comes_back_and_follows_its_flow_to_a_colleague(rig, node, monkeypatch):
    command, ann, bob = commands([node], monkeypatch), rig.add_user(), rig.add_user()
    flow = ann.save(reading(rig, file := upload(ann, "Ann's prices")))
    ann.call("DELETE", f"/api/v2/files/{file['id']}")
    assert "Ann's prices" not in ann.run(flow).text
    command(f"files restore {file['id']}")
    assert said(ann.run(flow)) == "Ann's prices"
    command(f"users transfer {ann.name} {bob.name}")
    assert said(bob.run(flow)) == "Ann's prices"
    assert list((rig.directory / "files" / ann.id).iterdir()) == []
