"""A canary upgrade changes only one node, which is then promoted or rolled back."""

from __future__ import annotations

import json
from typing import Any

import pytest

from tests.support.upgrade import NEW, NODES, OLD, RETURNED, THROUGH, World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = [pytest.mark.playbooks, pytest.mark.slow]

PROMOTE, ABORT = (0, "promote: as good"), (1, "abort: more errors")


def canary(world: World, *options: str, node: str = "n2", version: str = NEW) -> str:
    given = {"canary_node": node, "canary_minutes": 0.01}
    return world.run("canary.yml", "-e", json.dumps(given), *options, version=version)


def steps(world: World, node: str) -> list[str]:
    """Return the calls that changed a node, in order, without side-by-side installation and cluster checks."""
    calls = world.calls(node, "haproxy", "langflow", "verify")
    return [call for call in calls if call.split()[1] not in ("install", "main", "providers")]


def clear_log(world: World) -> None:
    (world.path / "log").write_text("")


def test_only_the_canary_is_upgraded_and_gets_its_traffic_share(world: World) -> None:
    out = canary(world)
    assert world.code == 0, out
    assert world.versions() == [OLD, NEW]
    assert world.shares() == {"n2": "11"}, "10 % of all traffic is 11 % of the other node's weight"
    assert steps(world, "n2") == THROUGH and steps(world, "n1") == []
    assert "langflow install" in world.calls("n2") and "langflow install" not in world.calls("n1")
    assert "Method: canary" in out and "Verdict: undecided" in out
    assert "playbooks/upgrade.yml" in out
    assert f"playbooks/upgrade_undo.yml -e langflow_version={OLD}" in out
    compare_arguments = (world.path / "compared").read_text()
    assert "--node=n2 --minutes=0.1 --requests=200" in compare_arguments
    assert [line.split(" alertname")[0] for line in world.silences] == [
        "silence 192.0.2.11 upgrade 2h",
        "lift 192.0.2.11 upgrade",
    ]
    for name in NODES:
        record = json.loads((world.path / "nodes" / name / "upgrade.json").read_text())
        assert (record["version"], record["to"]) == (OLD, NEW)

    clear_log(world)
    out = canary(world, "-e", "canary_share=20")
    assert world.code == 0 and f"n2 has LangFlow {NEW}: nothing to do" in out, out
    assert world.shares() == {"n2": "25"}, "a second run must apply the new traffic share"
    assert steps(world, "n1") == steps(world, "n2") == []
    out = canary(world, "-e", "canary_share=20")
    assert out.count("changed=0") == 2, "a third run must change nothing"


def test_canary_stays_until_promoted_and_the_upgrade_can_still_be_rolled_back(world: World) -> None:
    """One test covers the whole sequence, because setting up a canary is slow."""
    world.verdict = (2, "")
    out = canary(world)
    assert world.code == 0 and "Verdict: not compared" in out, out
    record = (world.path / "nodes/n1/upgrade.json").read_text()

    clear_log(world)
    out = canary(world, node="n1")
    assert world.code != 0 and f"{NEW}, and n2 already runs that version: n1 cannot be" in out
    assert world.log == []

    world.verdict = PROMOTE
    out = canary(world)
    assert world.code == 0 and "Verdict: promote" in out
    assert steps(world, "n1") == [], (
        "a verdict must not be applied unless the operator asks for that"
    )

    world.fails = "n1 verify flow"
    out = world.run("upgrade.yml")
    assert world.code != 0 and "was not accepted. n1" in out
    assert world.versions() == [OLD, NEW] and world.shares() == {"n2": "11"}

    world.fails = ""
    clear_log(world)
    out = world.run("upgrade.yml")
    assert world.code == 0, out
    assert world.versions() == [NEW, NEW] and world.shares() == {}
    assert steps(world, "n1") == THROUGH and steps(world, "n2") == []
    assert (world.path / "nodes/n1/upgrade.json").read_text() == record, (
        "the rollback record from before the canary must be kept"
    )
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code == 0 and world.versions() == [OLD, OLD], out


def test_undo_rolls_back_only_the_canary_node(world: World) -> None:
    canary(world)
    clear_log(world)
    out = world.run("upgrade_undo.yml", version=OLD)
    assert world.code == 0, out
    assert world.versions() == [OLD, OLD] and world.shares() == {}
    assert steps(world, "n2") == THROUGH and steps(world, "n1") == []
    assert "restore main" not in " ".join(world.log)


@pytest.mark.parametrize("fails", ["n2 langflow configure", "n2 verify flow"])
def test_failed_canary_is_rolled_back_and_other_nodes_are_untouched(
    world: World, fails: str
) -> None:
    world.fails = fails
    out = canary(world)
    assert world.code != 0 and "was not accepted. n2: Fail" in out, out
    assert "The previous version serves" in out and "is a canary" not in out
    assert world.versions() == [OLD, OLD] and world.shares() == {}
    assert steps(world, "n2")[-5:] == RETURNED and steps(world, "n1") == []
    assert not (world.path / "compared").exists()
    assert world.silences[-1].startswith("lift")


def test_node_is_not_upgraded_if_its_traffic_share_cannot_be_set(world: World) -> None:
    """Otherwise the canary would get a full share of the traffic."""
    (world.path / "nodes/n2/share").mkdir()
    out = canary(world)
    assert world.code != 0 and "was not accepted. n2: Send the traffic share" in out
    assert world.versions() == [OLD, OLD] and steps(world, "n2") == []


def test_promote_verdict_upgrades_the_remaining_nodes(world: World) -> None:
    world.verdict = PROMOTE
    out = canary(world, "-e", "canary_decide=true")
    assert world.code == 0, out
    assert world.versions() == [NEW, NEW] and world.shares() == {}
    assert steps(world, "n2") == steps(world, "n1") == THROUGH, "each node is upgraded once"
    assert world.silences[-1].startswith("lift")


def test_abort_verdict_rolls_the_canary_back(world: World) -> None:
    world.verdict = ABORT
    out = canary(world, "-e", "canary_decide=true")
    assert world.code != 0 and "was not accepted. n2: Apply the canary verdict: verdict: abort: more errors" in out, out  # fmt: skip
    assert world.versions() == [OLD, OLD] and world.shares() == {}
    assert steps(world, "n2") == [*THROUGH, *THROUGH[:2], *RETURNED]
    assert steps(world, "n1") == []
    assert world.silences[-1].startswith("lift") and len(world.silences) == 4


def test_undecided_canary_fails_the_run_and_stays_until_a_promote_verdict(world: World) -> None:
    out = canary(world, "-e", "canary_decide=true")
    assert world.code != 0 and "the verdict is undecided: n2 stays a canary" in out, out
    assert world.versions() == [OLD, NEW] and world.shares() == {"n2": "11"}

    # The canary is from an earlier run, so this run does not know what to roll back to.
    world.verdict = ABORT
    out = canary(world, "-e", "canary_decide=true")
    assert world.code != 0 and "the verdict is abort: n2 stays a canary" in out, out
    assert world.versions() == [OLD, NEW] and world.shares() == {"n2": "11"}

    world.verdict = PROMOTE
    out = canary(world, "-e", "canary_decide=true")
    assert world.code == 0 and world.versions() == [NEW, NEW] and world.shares() == {}, out


def test_check_mode_reports_the_canary_method_and_changes_nothing(world: World) -> None:
    out = canary(world, "--check", "-e", "canary_decide=true")
    assert world.code == 0 and "Method: canary" in out, out
    assert world.versions() == [OLD, OLD] and world.shares() == {} and world.log == []
    assert not (world.path / "nodes/n2/upgrade.json").exists()


@pytest.mark.parametrize(
    ("change", "options", "words"),
    [
        ({}, {"canary_node": "n9"}, 'canary_node is "n9": name one of n1, n2'),
        ({}, {"canary_node": ""}, "as in -e canary_node=n2"),
        ({}, {"canary_share": 50}, "canary_share is 50: with 2 nodes, each already gets 50.0 %"),
        ({}, {"canary_share": 0}, "canary_share is 0: with 2 nodes"),
        ({}, {"canary_minutes": 0, "canary_decide": True}, "cannot be combined with canary_decide"),
        ({}, {"langflow_ha_mode": "active_standby"}, "haproxy_backend_policy is prefer_local"),
        ({}, {"canary_agent": "/nowhere"}, "does not support traffic shares"),
        ({}, {"upgrade_yes": "green"}, '"green" is not this site\'s name'),
        ({"healthy": False}, {}, "[health] the cluster cannot fail over now"),
        ({"pending": ["new"]}, {}, "the database has 1 pending migrations: after they run, no node can return to 1.12.8"),
        ({"pending": ["new"], "harms": {"abc (Drop it)": ["drop column"]}}, {}, "Run playbooks/upgrade.yml"),
    ],
)  # fmt: skip
def test_invalid_or_unsafe_canary_is_rejected_before_any_change(
    world: World, change: dict[str, Any], options: dict[str, Any], words: str
) -> None:
    for name, value in change.items():
        setattr(world, name, value)
    out = canary(world, "-e", json.dumps(options))
    assert world.code != 0 and words in out, out
    assert world.log == [] and world.versions() == [OLD, OLD] and world.shares() == {}
