"""Which standby is restarted or re-cloned because it would never resume streaming."""

from __future__ import annotations

import re

import pytest
from langflow_ha import ROOT

from tests.support.postgresql import load

NOW = 1_766_000_000.0
REFUSED = (
    "FATAL:  could not start WAL streaming: ERROR:  requested starting point 0/5000000 on timeline 1"
    " is not in this server's history"
)
PRIMARY_ERROR = "replicator@ 198.18.10.12 ERROR:  requested starting point 0/5000000 on timeline 1 is not in this server's history"
REMOVED = "ERROR:  requested WAL segment 000000010000000000000003 has already been removed"
FORKED = "LOG:  new timeline 9 forked off current database system timeline 8 before current recovery point 0/1B277560"


script = load("postgresql/stuck_standby")


def journal(said: str, ago: range) -> str:
    """Return a journal that has the line once at each of these ages in seconds."""
    return "\n".join(f"{NOW - seconds:.6f} n1 patroni[7]: {said}" for seconds in reversed(ago))


@pytest.mark.parametrize(
    ("said", "ago", "stuck"),
    [
        pytest.param(REFUSED, range(0, 90, 5), True, id="refused for a minute and a half"),
        pytest.param(FORKED, range(0, 90, 5), True, id="parted within the segment"),
        pytest.param(PRIMARY_ERROR, range(0, 90, 5), False, id="the primary, which refuses it"),
        pytest.param(REFUSED, range(0, 40, 5), False, id="Patroni may still see it"),
        pytest.param(REFUSED, range(30, 90, 5), False, id="it asks no more"),
        pytest.param("LOG:  redo in progress", range(0, 90, 5), False, id="a long recovery"),
        pytest.param(REFUSED, range(0), False, id="silence"),
    ],
)
def test_standby_is_stuck_only_if_timeline_divergence_persists(
    said: str, ago: range, stuck: bool
) -> None:
    assert script.persists(script.DIVERGED, journal(said, ago), NOW) is stuck


def test_unit_greps_for_every_error_that_the_script_handles() -> None:
    unit = ROOT / "roles/postgresql/templates/langflow-ha-stuck-standby.service.j2"
    (phrases,) = re.findall(r'--grep="(.+?)"', unit.read_text())
    errors = [*script.DIVERGED.pattern.split("|"), script.LEFT_BEHIND.pattern]
    assert all(re.search(phrases, error) for error in errors)


@pytest.mark.parametrize(
    ("said", "stuck"),
    [
        (f"FATAL:  could not receive data from WAL stream: {REMOVED}", True),
        (f"replicator@ 198.18.10.12 {REMOVED}", False),
    ],
)
def test_missing_wal_counts_on_the_standby_and_not_on_the_primary(said: str, stuck: bool) -> None:
    assert script.persists(script.LEFT_BEHIND, journal(said, range(0, 90, 5)), NOW) is stuck


@pytest.mark.parametrize(
    ("members", "cloned"),
    [
        (["replica running", "leader running", "sync_standby streaming"], True),
        (["replica starting", "leader running"], True),
        (["replica running", "standby_leader streaming"], True),
        (["replica running", "standby_leader running"], False),
        (["leader running", "replica running"], False),
        (["sync_standby running", "leader running"], False),
        (["replica streaming", "leader running"], False),
        (["replica running", "sync_standby running"], False),
        (["replica running", "leader starting"], False),
        (["replica running", "leader running", "replica creating replica"], False),
    ],
)
def test_only_an_idle_replica_of_a_running_primary_is_cloned(
    members: list[str], cloned: bool
) -> None:
    """The first member is this node."""
    listed = [
        dict(zip(("name", "role", "state"), f"n{number} {member}".split(" ", 2), strict=True))
        for number, member in enumerate(members)
    ]
    assert (script.clone_blocker({"members": listed}, "n0") == "") is cloned
    assert script.clone_blocker({"members": listed, "pause": True}, "n0")
