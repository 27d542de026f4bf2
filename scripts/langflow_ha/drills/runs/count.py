"""Count the runs that the callback server saw. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import astuple

from langflow_ha.drills.model import Check, Run, Tally


def tally(runs: Sequence[Run]) -> Tally:
    """Count the runs. An accepted run that has not finished yet counts as lost."""
    accepted = [run for run in runs if run.accepted]
    return Tally(
        sent=len(runs),
        accepted=len(accepted),
        finished=sum(run.finished for run in accepted),
        lost=sum(not run.finished for run in accepted),
        twice=sum(map(_twice, runs)),
        unanswered=sum(run.attached and not run.answered for run in accepted),
        refused_but_ran=sum(map(_refused_but_ran, runs)),
    )


def _twice(run: Run) -> bool:
    return max(len(run.starts), len(run.ends)) > 1


def _refused_but_ran(run: Run) -> bool:
    return run.status == 503 and bool(run.starts)


def by_kind(runs: Sequence[Run]) -> dict[str, Tally]:
    """Count each kind of run."""
    kinds = sorted({run.kind for run in runs})
    return {kind: tally([run for run in runs if run.kind == kind]) for kind in kinds}


def total(tallies: Iterable[Tally]) -> Tally:
    """Add up counts."""
    return Tally(*map(sum, zip(*map(astuple, tallies), strict=True)))


def none_of(name: str, wrong: Sequence[Run], origin: float) -> Check:
    """Return a check that fails if there are `wrong` runs, and describes the first. Times are relative to `origin`."""
    if not wrong:
        return Check(name, True)
    run = wrong[0]
    starts = [
        f"started on {node} at {at - origin:+.0f} s"
        for node, at in zip(run.ran_on, run.starts, strict=True)
    ]
    state = run.state and f"job state: {run.state}"
    facts = [f"sent at {run.sent - origin:+.0f} s", *(starts or ["never started"]), state, run.note]
    first = f"{run.kind} {run.job or run.token} ({', '.join(filter(None, facts))})"
    return Check(name, False, f"{len(wrong)} wrong, first: {first}")


def planned_work_checks(
    runs: Sequence[Run], origin: float, *, outage: bool, may_shed: bool = False
) -> list[Check]:
    """Check that every accepted run finished once. With an announced `outage`, requests may fail."""
    wrong = {
        "every accepted run finished": [r for r in runs if r.accepted and not r.finished],
        "no run executed twice": [r for r in runs if _twice(r)],
        "no run executed after a 503": [r for r in runs if _refused_but_ran(r)],
    }
    if not outage:
        wrong["every run's request was answered"] = [
            r
            for r in runs
            if r.kind != "schedule" and not r.answered and not (may_shed and r.status == 503)
        ]
    return [
        Check("runs were accepted", any(run.accepted for run in runs), f"{len(runs)} sent"),
        *(none_of(name, found, origin) for name, found in wrong.items()),
    ]
