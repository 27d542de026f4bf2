"""An upgrade with a dead node fails with advice on how to continue, and that advice works."""

from __future__ import annotations

import pytest
import yaml

from tests.support.upgrade import NEW, OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = pytest.mark.playbooks


def test_upgrade_rejects_a_dead_node_and_succeeds_when_limit_excludes_it(world: World) -> None:
    """Two versions would block site.yml, and with it the replacement of the node."""
    inventory = yaml.safe_load((world.path / "hosts.yml").read_text())
    dead = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    inventory["all"]["children"]["cluster"]["hosts"]["n2"] |= dead
    (world.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    world.unasked = ("n2",)
    out = world.run("upgrade.yml")
    assert world.code != 0 and "n2 does not answer" in out and "--limit '!n2'" in out, out
    assert world.log == []
    out = world.run("upgrade.yml", "--limit=!n2")
    assert world.code == 0 and world.versions() == [NEW, OLD], out
