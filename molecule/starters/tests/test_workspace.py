"""The File System tool's notes are part of the backup of files."""

import pytest
from lab_files import add_agent, call, catalog_of
from langflow_ha.controller.models import lab_servers

pytestmark = pytest.mark.anyio


async def test_the_backup_copies_an_agents_note(lab, user, status, on, code):
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    flow = await add_agent(user, await catalog_of(user), server)
    assert "created" in await call(user, flow, "write_file", path=f"{code}.md", content="buy milk")
    (primary,) = status()["summary"]["postgresql_primaries"]
    read = f"find /var/lib/langflow-ha-backup -name '{code}.md' -exec cat {{}} +"
    # Twice, because the first start may join a backup that began earlier.
    for _ in range(2):
        on(primary, "systemctl start langflow-ha-backup-run@files.service")
    assert on(primary, read) == "buy milk"
