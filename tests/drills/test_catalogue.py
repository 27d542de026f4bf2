"""The tables in docs/drills.md match the drill catalogue."""

from __future__ import annotations

from langflow_ha import ROOT
from langflow_ha.drills.catalogue import CATALOGUE, KNOWN
from langflow_ha.drills.catalogue.classes import ALL
from langflow_ha.drills.clients.load import HEAVY
from langflow_ha.drills.faults import FAULTS
from langflow_ha.drills.model import BudgetKind, Drill

SECTIONS = {"A": 7, "L": 9, "D": 14, "R": 4, "S": 3, "N": 2, "O": 3, "B": 3, "X": 3, "U": 2}
"""Number of faults in each section of the project's fault catalogue."""
NO_FAULTS = {"A6", "U2"}
"""A build that is followed on another node, and a second run of the playbooks. The scenarios test both."""
WITHOUT_A_DRILL = {
    "The previous VIP owner returns": "L8",
    "The previous primary rejoins": "D11",
    "A certificate is about to expire": "L9",
    "NFS is read-only or stale": "S2",
    "The latest backup is needed": "B1",
    "A point-in-time recovery is needed": "B2",
    "The WAL archive is damaged": "B3",
    "An upgrade or its rollback": "U1",
}


def shown(drill: Drill) -> str:
    budget = drill.budget
    classes = ", ".join(budget.classes)
    if budget.kind is BudgetKind.FAILED:
        every_class = set(ALL) <= set(budget.classes) == set(drill.classes)
        return f"{budget.limit:g} failed" + ("" if every_class else f" {classes}")
    unit = [] if budget.kind is BudgetKind.MOVES else ["s"]
    return " ".join([budget.kind, *([classes] if classes else []), f"{budget.limit:g}", *unit])


def table(page: str, heading: str) -> list[list[str]]:
    """Return the rows of the first table under a heading."""
    section = (ROOT / "docs" / page).read_text("utf-8").split(f"\n## {heading}\n")[1]
    lines = section[section.index("\n|") :].split("\n\n")[0].strip().splitlines()
    return [[cell.strip(" `") for cell in line.strip("|").split("|")] for line in lines[2:]]


def test_documented_table_matches_the_drill_catalogue() -> None:
    documented = {tuple(row[:3]) for row in table("drills.md", "The catalogue")}
    assert sorted(documented ^ {(d.id, d.title, shown(d)) for d in CATALOGUE}) == []


def test_every_fault_has_a_drill_or_a_reason_for_having_none() -> None:
    wanted = {f"{letter}{i + 1}" for letter, count in SECTIONS.items() for i in range(count)}
    drilled = {id_ for drill in KNOWN for id_ in drill.row.split()}
    rows = table("drills.md", "Faults without a drill")
    explained = [WITHOUT_A_DRILL[fault] for fault, reason in rows if reason]
    assert sorted(explained) == sorted(wanted - drilled - NO_FAULTS) and drilled <= wanted


def test_every_fault_is_used_by_a_drill() -> None:
    assert set(FAULTS) == {drill.fault for drill in CATALOGUE}


def test_no_drill_combines_a_ui_gap_budget_with_heavy_load() -> None:
    coarse = {
        drill.id
        for drill in CATALOGUE
        if drill.budget.kind is BudgetKind.GAP
        and "ui" in drill.budget.classes
        and HEAVY.intersection(drill.classes)
    }

    assert coarse == set()
