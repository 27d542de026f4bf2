"""Whose Patroni is restarted because its PostgreSQL would start for ever."""

from __future__ import annotations

import re

import pytest
from langflow_ha import ROOT
from postgresql_scripts import load

NOW = 1_766_000_000.0
REFUSED = (
    "FATAL:  could not start WAL streaming: ERROR:  requested starting point 0/5000000 on timeline 1"
    " is not in this server's history"
)
ANSWERED = "replicator@ 198.18.10.12 ERROR:  requested starting point 0/5000000 on timeline 1 is not in this server's history"
FORKED = "LOG:  new timeline 9 forked off current database system timeline 8 before current recovery point 0/1B277560"


script = load("patroni-stuck-standby")


def journal(said: str, ago: range) -> str:
    """Return a journal in which a line was said that many seconds ago each."""
    return "\n".join(f"{NOW - seconds:.6f} n1 patroni[7]: {said}" for seconds in reversed(ago))


@pytest.mark.parametrize(
    ("said", "ago", "stuck"),
    [
        pytest.param(REFUSED, range(0, 90, 5), True, id="refused for a minute and a half"),
        pytest.param(FORKED, range(0, 90, 5), True, id="parted within the segment"),
        pytest.param(ANSWERED, range(0, 90, 5), False, id="the primary, which refuses it"),
        pytest.param(REFUSED, range(0, 40, 5), False, id="Patroni may still see it"),
        pytest.param(REFUSED, range(30, 90, 5), False, id="it asks no more"),
        pytest.param("LOG:  redo in progress", range(0, 90, 5), False, id="a long recovery"),
        pytest.param(REFUSED, range(0), False, id="silence"),
    ],
)
def test_only_a_standby_whose_history_parted_for_long_is_stuck(
    said: str, ago: range, stuck: bool
) -> None:
    assert script.is_stuck(journal(said, ago), NOW) is stuck


def test_the_unit_starts_the_script_for_every_line_that_it_looks_for() -> None:
    unit = ROOT / "roles/postgresql/templates/langflow-ha-stuck-standby.service.j2"
    (word,) = re.findall(r"--grep=(\S+)", unit.read_text())
    assert all(word in line for line in script.PARTED.pattern.split("|"))
