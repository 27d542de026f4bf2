"""The offline upgrade: when traffic returns, and what happens when a step fails."""

from __future__ import annotations

import pytest

from tests.support.upgrade import NEW, NODES, OLD, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]

BREAKING_MIGRATIONS = {"abc (Drop it)": ["drop column"]}


def test_offline_upgrade_stays_drained_and_rolls_back_if_a_node_fails_verification(
    world: World,
) -> None:
    """A restore would lose the writes accepted by a node that was ready early."""
    world.fails = "n2 verify flow"
    out = world.run("upgrade.yml", "-e", "upgrade_way=stop")
    assert world.code != 0 and world.versions() == [OLD, OLD], out
    for node in NODES:
        assert world.calls(node, "haproxy", "langflow", "verify") == [
            "langflow install",
            *("langflow stop", "haproxy drain n1", "haproxy drain n2"),
            *("langflow configure", "langflow start", "verify flow"),
            # Undrain before the restore, which may fail after it has started LangFlow.
            *("langflow stop", "haproxy undrain n1", "haproxy undrain n2"),
            *("langflow rollback", "langflow start"),
            "verify main",
        ]
    # The silence is short, so an outage pages soon even if the controller dies during the upgrade.
    outage_silences = [line for line in world.silences if "LangflowApiTimeout" in line]
    assert {line.split(" alertname")[0] for line in outage_silences} == {
        "silence 192.0.2.11 stop for an upgrade 30m"
    }
    lines = (world.path / "log").read_text().splitlines()
    lifted = next(i for i, line in enumerate(lines) if line.endswith(" stop for an upgrade"))
    assert max(lines.index(f"{node} langflow rollback") for node in NODES) < lifted
    assert lifted < min(lines.index(f"{node} verify main") for node in NODES)


def test_failed_offline_upgrade_keeps_the_new_version_if_an_earlier_run_migrated(
    world: World,
) -> None:
    """The previous version would refuse the schema, and a restore would lose the writes since the migration."""
    world.upgraded()
    world.traffic, world.fails = {"n2": "DRAIN"}, "n2 langflow start"
    out = world.run("upgrade.yml", "-e", "upgrade_way=stop")
    assert world.code != 0 and "An earlier run migrated the database" in out, out
    assert world.versions() == [NEW, NEW]
    assert "restore main" not in " ".join(world.log) and "rollback" not in " ".join(world.log)
    assert world.calls("n1", "langflow", "haproxy")[-3:] == [
        "langflow start",
        "haproxy undrain n1",
        "haproxy undrain n2",
    ]


def test_losing_a_node_after_the_migration_does_not_restore_the_database(world: World) -> None:
    """Otherwise one failed connection would trigger a database restore while a member may still be running."""
    world.pending, world.harms, world.loses = ["new"], BREAKING_MIGRATIONS, "n2 langflow start"
    # n2 had the primary, and n1's LangFlow was just starting.
    world.gives_up = "n1"
    out = world.run("upgrade.yml")
    assert world.code != 0 and f"{NEW} is not on every node. n2: became unreachable" in out, out
    assert world.versions() == [NEW, NEW]
    assert "restore main" not in " ".join(world.log) and "rollback" not in " ".join(world.log)
    assert world.calls("n1", "haproxy")[-2:] == ["haproxy undrain n1", "haproxy undrain n2"]


def test_migration_is_skipped_if_an_unreachable_langflow_may_still_run(world: World) -> None:
    world.pending, world.harms, world.loses = ["new"], BREAKING_MIGRATIONS, "n2 langflow stop"
    out = world.run("upgrade.yml")
    assert world.code != 0 and "n2 became unreachable before its LangFlow was stopped" in out, out
    assert world.versions() == [OLD, OLD] and (world.path / "schema").read_text() == "old"
    assert world.calls("n1", "langflow")[-2:] == ["langflow rollback", "langflow start"]
    assert "restore main" not in " ".join(world.log)
