"""Node maintenance and switchovers: the refusals and the order of the steps."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.upgrade import World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]

MAINTENANCE_MATCHERS = 'node="n1"; alertname=~"LangflowFailoverImpossible|LangflowStoreDegraded|LangflowQueueUnreplicated|LangflowTenantWithoutStandby"'
SWITCHOVER_MATCHERS = 'alertname=~"LangflowHealthCheckFailing|LangflowTargetDown|LangflowUnitFailed|LangflowFailoverImpossible|LangflowTenantWithoutStandby"'


def maintenance(world: World, node: str, state: str, *options: str) -> str:
    return world.run(
        "maintenance.yml", "-e", f"maintenance_node={node} maintenance_state={state}", *options
    )


def test_maintenance_on_drains_and_switches_over_and_off_undrains(
    tmp_path: Path, facts: Path
) -> None:
    world = World(tmp_path, facts, further=("minio",))
    world.make()
    out = maintenance(world, "n1", "on")
    assert world.code == 0, out
    assert [line.strip() for line in world.calls("n1")] == [
        "health_agent await_others",
        "haproxy drain n1",
        "haproxy drain n2",
        "valkey hand_over",
        "postgresql hand_over",
        "keepalived locate",
        "keepalived restart",
        "keepalived drain",
        "verify main",
    ]
    assert (world.path / "out").exists()
    assert world.calls("n2") == ["verify main"], "the others are left alone"
    # The node's alerts are silenced until it is back, on the Alertmanager that stays up.
    assert world.silences == [f"silence 192.0.2.12 maintenance of n1 4h {MAINTENANCE_MATCHERS}"]

    (world.path / "log").write_text("")
    world.healthy, world.traffic = False, {"n1": "DRAIN"}
    out = maintenance(world, "n1", "on")
    assert world.code == 0, "a node that is already drained must not cause a refusal"
    assert "changed=0" in out

    (world.path / "log").write_text("")
    out = maintenance(world, "n1", "off")
    assert world.code == 0, out
    assert world.calls("n1") == [
        *("langflow start", "haproxy undrain n1", "haproxy undrain n2"),
        *("minio fill", "verify main"),
    ]
    assert not (world.path / "out").exists()
    assert world.silences == ["lift 192.0.2.12 maintenance of n1"]


def test_check_mode_reports_what_would_move_and_does_not_allow_a_shutdown(world: World) -> None:
    out = maintenance(world, "n1", "on", "--check")
    assert world.code == 0, out
    assert "Moving from n1 to other nodes: traffic, the virtual IP, the primary" in out
    assert "may be shut down" not in out
    assert world.log == [] and not (world.path / "out").exists()
    assert not (world.path / "nodes/n1/noted").exists()


def test_maintenance_does_not_restart_keepalived_on_a_node_without_the_vip(world: World) -> None:
    maintenance(world, "n2", "on")
    assert world.calls("n2", "keepalived") == ["keepalived locate", "keepalived drain"]


@pytest.mark.parametrize(
    ("node", "state", "healthy", "words"),
    [
        ("n1", "on", False, "n1 cannot be taken out of service: no LangFlow that is ready"),
        ("n9", "on", True, 'maintenance_node is "n9": name one of n1, n2'),
        ("n1", "away", True, 'maintenance_state is "away"'),
    ],
)
def test_maintenance_rejects_invalid_input_and_an_unhealthy_cluster(
    world: World, node: str, state: str, healthy: bool, words: str
) -> None:
    world.healthy = healthy
    out = maintenance(world, node, state)
    assert world.code != 0 and words in out, out
    assert world.log == [] and not (world.path / "out").exists()


def test_maintenance_of_the_nfs_server_requires_accepting_files(
    tmp_path: Path, facts: Path
) -> None:
    world = World(tmp_path, facts, further=("nfs_server",))
    world.make()
    out = maintenance(world, "n1", "on")
    assert world.code != 0 and "n1 cannot be taken out of service: it has the only copy" in out, out
    assert world.log == [] and not (world.path / "out").exists()
    out = maintenance(world, "n1", "on", "-e", '{"maintenance_accept": ["files"]}')
    assert world.code == 0 and (world.path / "out").exists(), out


def switchover(world: World, what: str) -> str:
    return world.run("switchover.yml", "-e", what)


@pytest.mark.parametrize(
    ("what", "call"),
    [
        ("switchover_what=vip", "n1 keepalived restart"),
        ("switchover_what=primary", "n1 postgresql hand_over"),
        ("switchover_what=primary switchover_to=n2", "n1 postgresql hand_over n2"),
        ("switchover_what=master", "n2 valkey hand_over"),
    ],
)
def test_switchover_runs_on_the_current_leader_with_alerts_silenced(
    world: World, what: str, call: str
) -> None:
    out = switchover(world, what)
    assert world.code == 0, out
    assert [line.strip() for line in world.log if "verify" not in line] == [call]
    assert world.silences == [
        f"silence 192.0.2.11 switchover 10m {SWITCHOVER_MATCHERS}",
        "lift 192.0.2.11 switchover",
    ]


@pytest.mark.parametrize(
    ("what", "healthy", "words"),
    [
        ("switchover_what=king", True, "name vip, primary or master"),
        ("switchover_what=vip switchover_to=n2", True, "Keepalived or Sentinel chooses"),
        ("switchover_what=primary switchover_to=n1", True, "the synchronous standby is n2"),
        ("switchover_what=primary", False, "cannot fail over now: no LangFlow that is ready"),
    ],
)
def test_invalid_or_unsafe_switchover_is_rejected(
    world: World, what: str, healthy: bool, words: str
) -> None:
    world.healthy = healthy
    out = switchover(world, what)
    assert world.code != 0 and words in out, out
    assert world.log == []


@pytest.mark.parametrize("nobody", ["there is none", "none answers"])
def test_switchover_succeeds_without_an_alertmanager(
    tmp_path: Path, facts: Path, nobody: str
) -> None:
    world = World(tmp_path, facts, monitoring=() if nobody == "there is none" else ("n2",))
    world.make()
    world.unasked = ("n2",)
    out = switchover(world, "switchover_what=vip")
    assert (world.code, world.silences) == (0, []), out
