"""The order of the upgrade's plays, and what they do after a failure."""

from __future__ import annotations

import json
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.upgrade import NEW, NODES, OLD, RETURNED, THROUGH, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]


BREAKING_MIGRATIONS = {"abc (Drop it)": ["drop column"]}
FINAL_CHECKS = ("verify main", "verify providers")


def test_rolling_upgrade_takes_one_node_at_a_time_with_the_vip_owner_last(world: World) -> None:
    out = world.run("upgrade.yml")
    assert world.code == 0, out
    assert world.versions() == [NEW, NEW]
    for node in NODES:
        assert world.calls(node, "haproxy", "langflow", "verify")[1:9] == THROUGH
        assert world.calls(node)[-1] == "verify providers"
    changing = [
        line for line in world.log if "install" not in line and not line.endswith(FINAL_CHECKS)
    ]
    assert [line.split()[0] for line in changing] == ["n2"] * 9 + ["n1"] * 9
    assert "langflow migrate" not in " ".join(world.log)
    assert "Method: rolling" in out
    assert [line.split(" alertname")[0] for line in world.silences] == [
        "silence 192.0.2.11 upgrade 2h",
        "lift 192.0.2.11 upgrade",
    ]
    assert "LangflowApiTimeout" not in world.silences[0], (
        "a rolling upgrade must not silence alerts about user impact"
    )

    (world.path / "log").write_text("")
    out = world.run("upgrade.yml")
    assert world.code == 0 and "nothing to do" in out
    assert out.count("changed=0") == 2
    assert {line.split(" ", 1)[1] for line in world.log} == {"verify main"}


def test_prepare_installs_the_release_and_validates_the_flows_in_git(world: World) -> None:
    out = world.run("upgrade_prepare.yml", "-e", "flows_repository=/srv/flows")
    assert world.code == 0, out
    lfx = world.path / f"nodes/n1/releases/{NEW}-abc/venv/bin/lfx"
    prepare_steps = ["langflow check", "langflow install"]
    assert world.log == [
        *(f"{node} {step}" for node in NODES for step in prepare_steps),
        f"n1 flows main check {lfx}",
    ]
    assert world.versions() == [OLD, OLD] and world.silences == []


def test_failure_on_a_node_rolls_back_that_node_and_the_earlier_ones(world: World) -> None:
    world.fails = "n1 verify flow"
    out = world.run("upgrade.yml")
    assert world.code != 0 and "was not accepted. n1: Fail verify flow: as wanted" in out
    assert world.versions() == [OLD, OLD]
    assert world.calls("n1", "haproxy", "langflow", "verify")[1:12] == [*THROUGH[:6], *RETURNED]
    assert world.calls("n2", "haproxy", "langflow", "verify")[1:16] == [
        *THROUGH,
        *THROUGH[:2],
        *RETURNED,
    ]
    assert "as wanted. The previous version serves, and no data was rolled back" in out


def test_failed_drain_does_not_restart_langflow(world: World) -> None:
    world.fails = "n2 haproxy drain"
    world.run("upgrade.yml")
    assert world.code != 0 and world.versions() == [OLD, OLD]
    assert world.calls("n2", "langflow") == ["langflow install"]
    assert world.calls("n2", "haproxy")[-2:] == ["haproxy undrain n1", "haproxy undrain n2"]
    assert world.calls("n1", "haproxy") == []


def test_failed_node_stays_stopped_and_drained_after_a_rolling_migration(world: World) -> None:
    """Its release no longer knows the schema, and would rewrite it at startup."""
    world.pending, world.fails = ["new"], "n1 langflow start"
    out = world.run("upgrade.yml")
    assert world.code != 0 and "n1 is stopped and drained" in out
    assert world.versions() == [NEW, NEW]
    assert "langflow rollback" not in " ".join(world.log)
    assert world.calls("n1", "haproxy") == ["haproxy drain n1", "haproxy drain n2"]
    assert world.calls("n1", "langflow")[-1] == "langflow stop"
    migrated = [line for line in world.log if line.endswith("langflow migrate")]
    assert len(migrated) == 1 and world.log.index(migrated[0]) < world.log.index("n2 haproxy drain n1")  # fmt: skip

    world.fails, world.pending = "", []
    world.run("upgrade.yml")
    assert world.versions() == [NEW, NEW]


def test_offline_upgrade_stops_all_nodes_migrates_once_and_starts_all(world: World) -> None:
    world.pending, world.harms = ["new"], BREAKING_MIGRATIONS
    out = world.run("upgrade.yml")
    assert world.code == 0, out
    assert world.versions() == [NEW, NEW]
    steps = [line.split(" ", 1)[1] for line in world.log if not line.endswith(FINAL_CHECKS)]
    assert steps == [
        *["restore reach"] * 2,
        *["langflow install"] * 2,
        *["langflow stop"] * 2,
        *["haproxy drain n1"] * 2,
        *["haproxy drain n2"] * 2,
        "langflow migrate",
        *["langflow configure"] * 2,
        *["langflow start"] * 2,
        *["verify flow"] * 2,
        *["haproxy undrain n1"] * 2,
        *["haproxy undrain n2"] * 2,
    ]
    assert "prevents a rolling upgrade: abc (Drop it): drop column" in out
    assert world.silences[-1].startswith("lift")
    for node in NODES:
        record = json.loads((world.path / "nodes" / node / "upgrade.json").read_text())
        assert record["version"] == OLD and record["schema"] == ["old"] and record["backup"] == "B1"
        assert record["point"].startswith("upgrade-1.12.8-to-1.13.0-")


@pytest.mark.parametrize("fails", ["any langflow migrate", "n2 langflow start", "n2 verify flow"])
def test_failed_offline_upgrade_restores_the_restore_point(world: World, fails: str) -> None:
    world.pending, world.harms, world.fails = ["new"], BREAKING_MIGRATIONS, fails
    out = world.run("upgrade.yml")
    assert world.code != 0 and "was not accepted" in out, out
    assert "The database was restored to the restore point" in out
    assert world.versions() == [OLD, OLD]
    assert (world.path / "schema").read_text() == "old\n"
    point = json.loads((world.path / "nodes/n1/upgrade.json").read_text())["point"]
    assert f"n1 restore main database name {point} B1 blue" in world.log
    for node in NODES:
        calls = world.calls(node, "langflow")
        back = calls.index("langflow rollback")
        # The restore starts LangFlow, and a successful restore is followed by a second start.
        assert calls[back - 1] == "langflow stop" and set(calls[back + 1 :]) == {"langflow start"}
    restored = world.log.index("n1 restore bootstrap")
    assert restored < world.log.index("n1 langflow start", restored)


def test_another_node_migrates_if_the_first_becomes_unreachable(world: World) -> None:
    """A rollback would restore the database while a member may still be running."""
    world.pending, world.harms, world.loses = ["new"], BREAKING_MIGRATIONS, "first langflow migrate"
    out = world.run("upgrade.yml")
    assert world.code != 0 and "is not on every node" in out and "became unreachable" in out, out
    lost, other = (line.split()[0] for line in world.log if line.endswith("langflow migrate"))
    assert dict(zip(NODES, world.versions(), strict=True)) == {lost: OLD, other: NEW}
    assert "restore main" not in " ".join(world.log)
    left = {"n1": "192.0.2.11", "n2": "192.0.2.12"}[other]
    assert world.silences[-1] == f"lift {left} upgrade", (
        "a reachable Alertmanager must lift the silence"
    )


def test_dead_database_node_is_reported_before_an_offline_upgrade(world: World) -> None:
    """Otherwise the restore would refuse later, with LangFlow stopped on every node."""
    world.pending, world.harms = ["new"], BREAKING_MIGRATIONS
    inventory = yaml.safe_load((world.path / "hosts.yml").read_text())
    dead = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    inventory["all"]["children"]["postgresql"]["hosts"]["n3"] = dead
    (world.path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    world.entries["restore"] = tuple(e for e in world.entries["restore"] if e != "reach")
    tasks = world.path / "roles/restore/tasks"
    tasks.mkdir(parents=True)
    (tasks / "reach.yml").symlink_to(ROOT / "roles/restore/tasks/reach.yml")
    databases = ("-e", '{"upgrade_databases": ["n3", "n1"]}')
    out = world.run("upgrade.yml", *databases)
    assert world.code != 0 and "n3 does not answer" in out and "--limit '!n3'" in out, out
    assert world.log == [] and world.versions() == [OLD, OLD]
    out = world.run("upgrade.yml", *databases, "--limit=!n3")
    assert world.code == 0 and world.versions() == [NEW, NEW], out


def test_without_a_restore_point_nothing_is_migrated_and_nothing_restored(world: World) -> None:
    world.pending, world.harms, world.point = ["new"], BREAKING_MIGRATIONS, '{"point": ""}'
    out = world.run("upgrade.yml")
    assert world.code != 0 and "No database node wrote a restore point" in out
    assert world.versions() == [OLD, OLD]
    assert not [line for line in world.log if "migrate" in line or "restore main" in line]
    assert [calls[-1] for node in NODES if (calls := world.calls(node, "langflow"))] == ["langflow start"] * 2  # fmt: skip
    assert "no data was rolled back" in out


def test_migration_without_a_restore_point_cannot_be_rolled_back(world: World) -> None:
    """The operator who accepted that risk (upgrade_accept) is told, and LangFlow stays on the version that fits the schema."""
    world.pending, world.harms, world.fails = ["new"], BREAKING_MIGRATIONS, "n2 langflow start"
    without = (
        '{"backup_target": "none", "upgrade_backup_enabled": false, "upgrade_accept": ["backup"]}'
    )
    out = world.run("upgrade.yml", "-e", without)
    assert world.code != 0 and "no rollback is possible: fix the cause" in out
    assert "restore main" not in " ".join(world.log) and "rollback" not in " ".join(world.log)
    assert "[backup]" not in out
    assert world.calls("n1", "langflow")[-1] == "langflow start"


def test_check_mode_reports_the_planned_downtime_and_changes_nothing(world: World) -> None:
    world.pending, world.harms = ["new"], BREAKING_MIGRATIONS
    out = world.run("upgrade.yml", "--check")
    assert world.code == 0, out
    assert "a few minutes of planned downtime" in out and "abc (Drop it): drop column" in out
    assert world.versions() == [OLD, OLD] and world.log == []
    assert not (world.path / "nodes/n1/upgrade.json").exists()


@pytest.mark.parametrize(
    ("change", "options", "words"),
    [
        ({}, ["-e", "upgrade_yes=green"], '"green" is not this site\'s name'),
        ({}, ["--limit", "n1"], "n2 would be left out: run this playbook without --limit"),
        ({"healthy": False}, [], "[health] the cluster cannot fail over now: no LangFlow that is"),
        (
            {"pending": ["new"]},
            ["-e", '{"upgrade_backup_enabled": false}'],
            "[backup] backup_target is none: the rollback of a migration needs a restore",
        ),
        ({"backups": '{"refusals": ["too little room"]}'}, [], "[backup] too little room"),
    ],
)
def test_failed_precheck_rejects_the_upgrade_before_any_change(
    world: World, change: dict[str, Any], options: list[str], words: str
) -> None:
    for name, value in change.items():
        setattr(world, name, value)
    out = world.run("upgrade.yml", *options)
    assert world.code != 0 and words in out, out
    assert world.log == [] and world.versions() == [OLD, OLD]


@pytest.mark.parametrize("playbook", ["upgrade.yml", "upgrade_undo.yml", "canary.yml"])
def test_version_change_is_rejected_during_a_secret_rotation(world: World, playbook: str) -> None:
    """LangFlow would get a login that the database does not know, so an offline upgrade would end in a restore."""
    rotating = '{"database_login_former": "langflow", "canary_node": "n2"}'
    out = world.run(playbook, "-e", rotating)
    assert world.code != 0 and "not on all nodes yet (database_login)" in out, out
    assert world.log == [] and world.versions() == [OLD, OLD]


def test_upgrade_accept_overrides_a_failed_precheck(world: World) -> None:
    world.healthy = False
    world.run("upgrade.yml", "-e", '{"upgrade_accept": ["health"]}')
    assert world.code == 0 and world.versions() == [NEW, NEW]


@pytest.mark.parametrize("links", [NEW, OLD])
def test_rerun_starts_langflow_that_an_interrupted_upgrade_left_stopped(
    world: World, links: str
) -> None:
    """The database is migrated and no LangFlow runs. The rollback record from the first run must be kept."""
    world.pending, world.harms = ["new"], BREAKING_MIGRATIONS
    world.run("upgrade.yml")
    records = [world.path / "nodes" / node / "upgrade.json" for node in NODES]
    saved = [record.read_text() for record in records]
    for record in records:
        (record.parent / "current").unlink()
        (record.parent / "current").symlink_to(record.parent / "releases" / f"{links}-abc")
    (world.path / "log").write_text("")
    (world.path / "stopped").touch()
    world.pending, world.harms, world.healthy = [], {}, False
    out = world.run("upgrade.yml", "-e", '{"upgrade_accept": ["health"]}')
    assert world.code == 0, out
    assert world.versions() == [NEW, NEW]
    for node in NODES:
        assert "langflow start" in world.calls(node)
    assert [record.read_text() for record in records] == saved


@pytest.mark.parametrize("fails", ["", "n1 verify flow"])
def test_node_left_drained_by_an_interruption_is_upgraded_first_and_undrained(
    world: World, fails: str
) -> None:
    """The node already has the new release, unverified. If it went last as the VIP owner, no node would serve meanwhile."""
    world.run("upgrade.yml")
    link = world.path / "nodes/n2/current"
    link.unlink()
    link.symlink_to(link.parent / f"releases/{OLD}-abc")
    (world.path / "log").write_text("")
    world.traffic, world.fails = {"n1": "DRAIN"}, fails
    out = world.run("upgrade.yml")
    changing = [
        line for line in world.log if "install" not in line and not line.endswith(FINAL_CHECKS)
    ]
    if fails:
        assert world.code != 0 and world.versions() == [OLD, OLD], out
        assert {line.split()[0] for line in changing} == {"n1"}
        assert changing[-1] == "n1 haproxy undrain n2"
    else:
        assert world.code == 0 and world.versions() == [NEW, NEW], out
        assert [line.split()[0] for line in changing] == ["n1"] * 9 + ["n2"] * 9


def test_node_that_returns_after_an_offline_upgrade_is_upgraded_alone(world: World) -> None:
    """Its balancer still has both nodes drained, and its release fails the preflight on the new schema."""
    world.upgraded()
    link = world.path / "nodes/n1/current"
    link.unlink()
    link.symlink_to(link.parent / f"releases/{OLD}-abc")
    admin = world.path / "old-admin"
    admin.write_text('#!/bin/sh\ntest "$1" = schema && echo new\n')
    admin.chmod(0o755)
    world.traffic = {"n1": "DRAIN", "n2": "DRAIN/UP"}
    out = world.run("upgrade.yml", f"--extra-vars=upgrade_admin={admin}")
    assert world.code == 0 and world.versions() == [NEW, NEW], out
    assert world.calls("n2", "langflow", "haproxy") == ["haproxy undrain n1", "haproxy undrain n2"]
    assert f"Every node has LangFlow {NEW}." in out


def test_undo_is_rolling_if_the_schema_is_unchanged(world: World) -> None:
    world.run("upgrade.yml")
    (world.path / "log").write_text("")
    out = world.run("upgrade_undo.yml")
    assert (
        world.code != 0 and "set langflow_version to that version first" in out and world.log == []
    )
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code == 0, out
    assert world.versions() == [OLD, OLD]
    for node in NODES:
        assert world.calls(node, "haproxy", "langflow", "verify")[1:9] == THROUGH


def test_undo_of_a_migration_warns_of_data_loss_and_restores_the_database(world: World) -> None:
    world.pending, world.harms = ["new"], BREAKING_MIGRATIONS
    world.run("upgrade.yml")
    (world.path / "log").write_text("")
    out = world.run("upgrade_undo.yml", "-e", "upgrade_yes=green", version=OLD)
    assert world.code != 0 and "are lost from it" in out and world.log == []
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code == 0, out
    assert world.versions() == [OLD, OLD] and (world.path / "schema").read_text() == "old\n"
    assert "restore bootstrap" in world.calls("n1")
    assert world.calls("n2", "langflow")[-4:] == ["langflow stop", "langflow configure", *["langflow start"] * 2]  # fmt: skip


def test_undo_fails_without_an_upgrade_record(world: World) -> None:
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code != 0 and "upgrade.json does not exist" in out and world.log == []
