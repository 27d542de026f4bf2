"""A node that was powered off during an upgrade with migrations."""

import pytest
from lab_code import run_code
from lab_user import user_of

pytestmark = pytest.mark.anyio


async def test_a_node_that_missed_an_upgrade_is_repaired_as_status_says(
    site, status, advice, power, playbook, node
):
    confirm = f"--extra-vars=upgrade_yes={site.name}"
    (site.inventory / "group_vars/all/version.yml").write_text("langflow_version: 1.13.0\n")
    power(node, "off")
    try:
        playbook("upgrade.yml", confirm, f"--limit=!{node}", '-e={"upgrade_accept": ["health"]}')
    finally:
        power(node, "on")

    told = advice(node, "it has LangFlow 1.12.8")
    assert told.endswith("but other nodes have 1.13.0. Run playbooks/upgrade.yml")
    # The old release would replay its migrations on the new schema.
    assert not next(n for n in status()["nodes"] if n["name"] == node)["langflow"]
    playbook("upgrade.yml", confirm)

    async with user_of(site) as user:
        assert (await user.on(node).call("GET", "/api/v1/version"))["version"] == "1.13.0"
        assert await run_code(user.on(node), "pass", "back") == "back"
