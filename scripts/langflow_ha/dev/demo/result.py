"""Render the demo's failover table. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from rich.table import Table

from langflow_ha.dev.demo import model_runs
from langflow_ha.drills.capacity import Size
from langflow_ha.drills.catalogue import KNOWN
from langflow_ha.drills.model import BudgetKind, Outcome, Record

SHOWN_CHANGES = 8
HEADLINE = {"pages": ("ui",), "writes": ("write", "upload"), "runs": ("run", "editor", "model")}


def timeline(changes: tuple[tuple[float, tuple[str, ...]], ...]) -> str:
    """Return the owners around the fault in words: "n1 until +0.05 s, then nobody, …"."""
    relevant = [change for change in changes if change[0] > -1]
    before = [change for change in changes if change[0] <= -1]
    shown = [f"{', '.join(before[-1][1]) or 'nobody'} before"] if before else []
    shown += [
        f"{' and '.join(names) or 'nobody'} from {at:+.2f} s"
        for at, names in relevant[:SHOWN_CHANGES]
    ]
    return "; ".join(shown) or "not seen"


def _headline(record: Record) -> Iterator[tuple[str, str]]:
    """Yield what users noticed. A pause lasts from a request to its success, or to that of a later one."""
    for name, classes in HEADLINE.items():
        pauses = [stats.pause_s for cls, stats in record.classes.items() if cls in classes]
        if known := [pause for pause in pauses if pause is not None]:
            yield f"longest pause of {name}", f"{max(known):.2f} s"
    for check in record.checks:
        if check.name == model_runs.CHECK:
            yield check.name, check.detail
    if record.queued:
        yield "runs queued at the fault", str(record.queued)
    for kind, tally in record.tally.items():
        yield f"{kind} runs with side effects", str(tally)
    if record.queued and any(tally.lost for tally in record.tally.values()):
        yield (
            "",
            "these runs call an API, so those on the lost node are not repeated: see docs/runs.md",
        )
    if record.load:
        yield "client load", str(Size(record.load, record.capacity))


def _budget_title(record: Record) -> str:
    if record.budget_kind == BudgetKind.RTO:
        return "RTO"
    classes = [cls for drill in KNOWN if drill.id == record.drill for cls in drill.budget.classes]
    return " of ".join(filter(None, (record.budget_kind, ", ".join(classes))))


def failover_table(record: Record) -> Table:
    """Return the table of the failover's results."""
    table = Table(
        title=f"Failover: {record.title} ({', '.join(record.targets) or '-'})",
        title_justify="left",
        show_header=False,
        pad_edge=False,
    )
    table.add_column(no_wrap=True)
    table.add_column(overflow="fold")
    for row in _headline(record):
        table.add_row(*row)
    table.add_section()
    gap = "not measured" if record.measured is None else f"{record.measured:.2f} s"
    table.add_row(_budget_title(record), f"{gap} (budget {record.limit:g} s)")
    if record.safety_only and not record.within_budget:
        table.add_row("", "budget missed, which is no failure: all nodes share this machine's CPUs")
    for what, rpo in record.rpo.items():
        table.add_row(f"RPO of {what}", str(rpo))
    for cls, stats in record.classes.items():
        why = ", ".join(f"{count} {note}" for note, count in stats.notes.items())
        table.add_row(
            f"  {cls}: failed / total",
            f"{stats.failed} / {stats.total}{f' ({why})' if why else ''}; longest gap {stats.gap_s:.1f} s",
        )
    table.add_row("acknowledged writes lost", f"{record.lost} of {record.acknowledged}")
    if record.owners:
        table.add_row("owners of the VIP", f"{timeline(record.owners)} ({record.samples} samples)")
    table.add_row("writable databases", timeline(record.writable))
    if record.steady_s is not None:
        table.add_row("cluster healthy again", f"{record.steady_s:.0f} s after its power returned")
    for check in record.checks:
        table.add_row(f"  {check.name}", f"{'ok' if check.ok else 'FAILED'} {check.detail}".strip())
    colour = "green" if record.outcome is Outcome.PASSED else "bold red"
    verdict = {Outcome.PASSED: "PASS", Outcome.FAILED: "FAIL"}.get(record.outcome, "SKIPPED")
    table.add_row("verdict", f"[{colour}]{verdict}[/] {record.reason}")
    return table
