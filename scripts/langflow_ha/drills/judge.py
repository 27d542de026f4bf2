"""Evaluate a drill's observations with pure functions built on `measure.py`."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field, replace
from math import inf

from langflow_ha.drills import measure
from langflow_ha.drills.model import (
    Acknowledged,
    BackgroundRun,
    BudgetKind,
    Check,
    Drill,
    Holders,
    Hook,
    Outcome,
    Queued,
    Reader,
    Record,
    Request,
    Run,
    Sample,
)
from langflow_ha.drills.runs import count

SECOND_GAP_S = 1.5
"""Longest `ui` gap allowed when a node returns, if the drill's budget does not cover `ui`."""
FAILED_SHARE = 0.1
"""The share of a class's requests that may fail outside the fault's outage."""
FAILED_FEW = 5
"""Failures tolerated regardless of their share, because slow classes send few requests."""
OUTAGE_S = 30.0
"""Longest tolerated outage of a class, unless the drill allows more. It covers a failover by Patroni's TTL."""
SLOW_HANDOVER = 5
"""Multiplier for the failover windows with `--safety-only`."""
QUEUED_START_S = 30.0
"""How soon a lost node's queued runs must start, in the drills whose budget is about runs."""
FATAL_TO_RUNS = frozenset(
    {"langflow_killed", "langflow_frozen", "langflow_lost", "database_cut"}
    | {"power", "power_while_paused", "power_after_switchover", "power_without_standbys"}
    | {"host_frozen", "cut_off", "deaf", "mute"}
)
"""The faults that may end the runs that their targets execute. Any other fault must lose none."""


@dataclass(frozen=True, slots=True)
class Evidence:
    """All observations of one run; times are seconds since the epoch."""

    drill: Drill
    site: str
    repetition: int
    started: float
    targets: tuple[str, ...]
    nodes: frozenset[str]
    without_power: frozenset[str]
    """Targets that lost power and therefore cannot report whether they own the VIP."""
    fault_at: float
    undo_at: float
    load_end: float
    steady_s: float | None
    """None: the steady state was not reached in time."""
    unsteady: str = ""
    """Why the steady state was not reached."""
    requests: Sequence[Request] = ()
    samples: Sequence[Sample] = ()
    acknowledged: Sequence[Acknowledged] = ()
    lost: Sequence[Acknowledged] = ()
    unverified: str = ""
    """Why the acknowledged writes could not be verified; empty when they were."""
    integrity: str | None = None
    """Output of a failed integrity check, "" for a clean one, None when it was not run."""
    runs: Sequence[BackgroundRun] = ()
    """Accepted background runs and their results."""
    hooks: Sequence[Hook] = ()
    """Webhook calls that were accepted."""
    readers: Sequence[Reader] = ()
    """Clients that read events through a LangFlow that is not a target."""
    restarted: Sequence[str] = ()
    """Nodes whose LangFlow restarted during the drill."""
    execution_error: str = ""
    """What went wrong with the drill itself (injection, undo)."""
    seed: int = 0
    extra_checks: Sequence[Check] = field(default_factory=tuple)
    counted_runs: Sequence[Run] = ()
    uncounted: str = ""
    """Why there was no callback server."""
    listed: Collection[str] | None = None
    """The jobs in the site's list of lost runs; None if it was not read."""


def measured(evidence: Evidence) -> float | None:
    """Return the value that the drill's budget limits, or None if it could not be measured."""
    budget, e = evidence.drill.budget, evidence
    if budget.kind is BudgetKind.GAP:
        return max(
            measure.longest_gap(e.requests, cls, e.fault_at, e.load_end)
            for cls in measure.sent(e.requests, budget.classes)
        )
    if budget.kind is BudgetKind.FAILED:
        return float(measure.failed(e.requests, budget.classes, e.fault_at))
    if budget.kind is BudgetKind.EXPOSURE:
        return measure.exposure(e.requests, budget.classes, e.fault_at, e.undo_at)
    if budget.kind is BudgetKind.SETTLED:
        return measure.settled_last(e.runs, e.targets, e.fault_at)
    if budget.kind is BudgetKind.RELEASE:
        return max(measure.release(e.samples, target, e.fault_at) for target in e.targets)
    if budget.kind is BudgetKind.MOVES:
        lines = (measure.holders(e.samples, kind) for kind in ("vip", "pg", "valkey"))
        return float(max(measure.moves(line, e.fault_at) for line in lines))
    return e.steady_s


def checks(evidence: Evidence) -> tuple[Check, ...]:
    """Return the results of all checks other than the budget."""
    e = evidence
    line = [p for p in measure.holders(e.samples, "vip") if p.at >= e.fault_at - 2]
    found = [
        Check("drill execution", not e.execution_error, e.execution_error),
        Check("steady state afterwards", e.steady_s is not None, e.unsteady),
        Check(
            "acknowledged writes are intact",
            not e.lost and not e.unverified,
            e.unverified or f"{len(e.lost)} of {len(e.acknowledged)} lost",
        ),
        *_owner_checks(e, line),
        one_database(e),
        *_client_checks(e),
        *(() if e.drill.safety_only else _service_checks(e)),
        *_backlog_checks(e),
        *_return_checks(e, line),
    ]
    if kind := e.drill.no_successor:
        early = measure.successors(e.samples, kind, e.targets, e.fault_at, e.undo_at)
        where = ", ".join(sorted({s.node for s in early}))
        found.append(Check("no failover during the fault", not early, where))
    if e.drill.two_copies and len({s.node for s in e.samples if s.kind == "pg"}) > 2:
        alone = [s for s in e.samples if s.kind == "pg_alone"]
        where = f"{len(alone)} samples on {alone[0].node}" if alone else ""
        found.append(Check("every commit waits for a standby", not alone, where))
    if e.drill.no_restart:
        found.append(
            Check("LangFlow recovered without a restart", not e.restarted, ", ".join(e.restarted))
        )
    if e.integrity is not None:
        found.append(Check("langflow check-integrity", not e.integrity, e.integrity))
    return (*found, *e.extra_checks)


def _owner_checks(e: Evidence, line: Sequence[Holders]) -> list[Check]:
    """Check VIP ownership, if the site has balancers."""
    if not e.nodes:
        return []
    factor = SLOW_HANDOVER if e.drill.safety_only else 1
    windows = [(e.fault_at, e.fault_at + factor * e.drill.handover_s)]
    if e.drill.return_s:
        windows.append((e.undo_at, e.undo_at + factor * e.drill.return_s))
    powered = [p for p in line if p.at > e.undo_at or not e.without_power]
    in_fault = [p for p in line if p.at <= e.undo_at and e.without_power]
    wrong = measure.wrong_owner_counts(powered, e.nodes, windows)
    wrong += measure.wrong_owner_counts(in_fault, e.nodes - e.without_power, windows)
    if e.without_power == e.nodes:
        # With all nodes off, the VIP has no owner until the steady state. Two owners are always an error.
        wrong = measure.several(line)
    if e.drill.safety_only:
        # Time without an owner is a duration and is ignored. The steady state proves that there is an owner again.
        wrong = measure.several(wrong)
    return [
        Check("VIP ownership was sampled", len(line) > 0, f"{len(line)} samples"),
        Check("exactly one VIP owner outside the hand-over", not wrong, _points(wrong, e.fault_at)),
    ]


def one_database(e: Evidence) -> Check:
    """Check for split brain. With `may_linger`, count only databases that would acknowledge a commit."""
    if e.drill.may_linger:
        both = measure.several(measure.acknowledging(e.samples))
        return Check("never two databases that acknowledge", not both, _points(both, e.fault_at))
    both = measure.several(measure.holders(e.samples, "pg"))
    return Check("never two writable databases", not both, _points(both, e.fault_at))


def _client_checks(e: Evidence) -> list[Check]:
    """Check the results of background runs and webhooks."""
    found = []
    if e.runs:
        wrong = [problem for run in e.runs if (problem := measure.run_problem(run))]
        found.append(
            Check(
                "background runs ended once and ran once",
                not wrong,
                f"{len(wrong)} of {len(e.runs)}, first: {wrong[0]}" if wrong else "",
            )
        )
    if e.hooks:
        found.append(_hooks_check(e))
    return found


def _service_checks(e: Evidence) -> list[Check]:
    """Check the clients' failure rates and response times."""
    found = [_failed_share(e)]
    if e.drill.wait_s:
        queued_until = e.fault_at + e.drill.queued_s
        evaluated = (r for r in e.requests if not e.drill.queued_s or r.start >= queued_until)
        waited = measure.longest_wait(evaluated, measure.IDEMPOTENT, e.fault_at)
        found.append(
            Check("clients got an answer in time", waited <= e.drill.wait_s, f"{waited:.1f} s")
        )
    if e.drill.clean:
        dirty = measure.unclean(e.requests, e.drill.clean, e.fault_at)
        shown = [f"{r.note or r.status} after {r.end - r.start:.1f} s" for r in dirty]
        detail = f"{len(shown)}, first: {shown[0]}" if shown else ""
        found.append(Check("failures are clean 503s", not dirty, detail))
    return found


def _failed_share(e: Evidence) -> Check:
    """Check that no class had many failures outside the fault's outage."""
    ok, details = True, []
    for cls in e.drill.classes:
        # A slow client may send nothing during a short fault, and meet the outage only after the undo.
        starts = (r.start for r in e.requests if r.cls == cls and r.start >= e.fault_at)
        seen_at = max(e.undo_at, min(starts, default=e.undo_at))
        latest_end = measure.outage_end(e.requests, cls, seen_at, e.load_end)
        if _is_announced(e.drill):
            latest_end = e.load_end
        longest_s = _allowed_downtime_s(e.drill, cls)
        counted = measure.outside_outage(e.requests, cls, e.fault_at, latest_end, longest_s)
        if failed := sum(not r.ok for r in counted):
            ok = ok and failed <= max(FAILED_FEW, FAILED_SHARE * len(counted))
            details.append(f"{cls} {failed} of {len(counted)} ({failed / len(counted):.0%})")
    name = f"at most {FAILED_SHARE:.0%} failed outside the outage"
    return Check(name, ok, ", ".join(details) or "none failed")


def _is_announced(drill: Drill) -> bool:
    """Tell whether this is planned work with an allowed outage, which may come after the command has ended."""
    return drill.budget.kind is BudgetKind.GAP and drill.fault == "none"


def _allowed_downtime_s(drill: Drill, cls: str) -> float:
    """Return how long `cls` may be down because of the fault."""
    kind = drill.budget.kind
    if kind is BudgetKind.RECOVERY or cls in drill.clean or _is_announced(drill):
        return inf
    return max(OUTAGE_S, drill.budget.limit) if kind is BudgetKind.GAP else OUTAGE_S


def _hooks_check(e: Evidence) -> Check:
    """Check that no accepted webhook ran twice and, if the budget covers webhooks, that each ran.

    A crash loses the webhooks that are executing.
    """
    every = "webhook" in e.drill.budget.classes
    allowed = (1,) if every else (0, 1)
    wrong = [hook for hook in e.hooks if hook.executions not in allowed]
    lost = sum(hook.executions == 0 for hook in e.hooks)
    return Check(
        "accepted webhooks ran once" if every else "no accepted webhook ran twice",
        not wrong,
        f"{len(wrong)} wrong, {lost} not run, of {len(e.hooks)}",
    )


def _none_of(
    name: str, runs: Sequence[BackgroundRun], wrong: Callable[[BackgroundRun], bool]
) -> Check:
    found = [run for run in runs if wrong(run)]
    first = f", first: job {found[0].job} ({found[0].state or 'no state'})" if found else ""
    return Check(name, not found, f"{len(found)} of {len(runs)} wrong{first}")


def _backlog_checks(e: Evidence) -> list[Check]:
    """Check the background runs that were executing or queued at the fault."""
    waiting = [run for run in e.runs if run.waiting]
    if not waiting:
        return []
    hit = e.targets if e.drill.fault in FATAL_TO_RUNS else ()
    died = [run for run in e.runs if run.node in hit and run.state != "completed"]
    listed = _none_of(
        "runs that died are listed as lost", died, lambda r: r.job not in (e.listed or ())
    )
    return [
        _none_of(
            "queued runs finished with the same job ID", waiting, lambda r: r.state != "completed"
        ),
        _none_of("a retry found the same run", waiting, lambda r: r.retried != r.job),
        replace(listed, detail="the list could not be read") if e.listed is None else listed,
        *(_callback_checks(e, hit) if e.counted_runs else ()),
    ]


def _callback_checks(e: Evidence, hit: Collection[str]) -> list[Check]:
    """Compare the states that LangFlow reported with what the callback server saw. `hit` are the nodes that may lose runs."""
    seen = {run.job: run for run in e.counted_runs}
    runs = [run for run in e.runs if run.job in seen]
    waiting = [run for run in runs if run.waiting]
    healthy = [run for run in runs if run.node and run.node not in hit]
    ended = [run for run in runs if seen[run.job].ends]
    completed = [run for run in runs if run.state == "completed"]
    found = [
        _none_of("runs on healthy nodes finished", healthy, lambda r: r.state != "completed"),
        _none_of("no run was failed while it went on", ended, lambda r: r.state != "completed"),
        _none_of(
            "completed runs reached their end once", completed, lambda r: len(seen[r.job].ends) != 1
        ),
    ]
    if e.drill.budget.kind is not BudgetKind.SETTLED:
        return found
    origin = inf if e.drill.safety_only else e.fault_at

    def not_moved(run: BackgroundRun) -> bool:
        starts, nodes = seen[run.job].starts, seen[run.job].ran_on
        return not starts or nodes[0] in hit or starts[0] > origin + QUEUED_START_S

    limits = {run.job: inf if run.waiting else origin + e.drill.budget.limit for run in runs}
    hanging = [r for r in e.readers if not r.attached or r.ended is None or r.ended > limits[r.job]]
    return [
        *found,
        _none_of("queued runs started elsewhere in time", waiting, not_moved),
        Check(
            "event streams on other nodes ended",
            bool(e.readers) and not hanging,
            f"{len(hanging)} of {len(e.readers)} hung",
        ),
    ]


def _queued(e: Evidence) -> Queued | None:
    """Return what the callback server saw of the runs that were queued at the fault."""
    jobs = {run.job for run in e.runs if run.waiting}
    runs = [
        run
        for run in e.counted_runs
        if run.job in jobs and min(run.starts, default=inf) >= e.fault_at
    ]
    if not runs:
        return None
    starts = [round(run.starts[0] - e.fault_at, 2) for run in runs if run.starts]
    last = max(starts) if len(starts) == len(runs) else None
    return Queued(len(runs), count.tally(runs).finished, min(starts, default=None), last)


def _evaluates_return(e: Evidence) -> bool:
    """Tell whether a target owned the VIP or lost power. False if all balancers are targets, since one must take the VIP."""
    all_targeted = frozenset(e.targets) >= e.nodes
    if e.drill.fault == "none" or all_targeted:
        return False
    return e.drill.target == "vip_holder" or bool(e.without_power)


def _return_checks(e: Evidence, line: Sequence[Holders]) -> list[Check]:
    """Check that a returning node neither takes the VIP back nor causes a second gap (row L8)."""
    if not _evaluates_return(e):
        return []
    back = measure.took_back(line, frozenset(e.targets), e.undo_at)
    # A target that recovered in place and still owned the VIP at the undo has not taken it back.
    before = [p for p in line if p.at <= e.undo_at]
    kept = bool(before) and bool(before[-1].owners & frozenset(e.targets))
    found = [
        Check(
            "the recovered node did not take the VIP back",
            kept or not back,
            _points(back, e.fault_at),
        )
    ]
    budget = e.drill.budget
    if budget.kind is BudgetKind.GAP and not e.drill.safety_only:
        limit = budget.limit if "ui" in budget.classes else SECOND_GAP_S
        second = measure.longest_gap(e.requests, "ui", e.undo_at, e.load_end)
        found.append(
            Check("no second outage when the node returned", second <= limit, f"{second:.2f} s")
        )
    return found


def _points(points: Sequence[Holders], origin: float) -> str:
    if not points:
        return ""
    first, last = points[0], points[-1]
    owners = ",".join(sorted(first.owners)) or "nobody"
    return f"{len(points)} samples from {first.at - origin:+.2f} s to {last.at - origin:+.2f} s, first: {owners}"


def judge(evidence: Evidence) -> Record:
    """Return the record of a completed run; it passes only if every check and the budget hold."""
    return recorded(evidence, measured(evidence), checks(evidence))


def recorded(e: Evidence, figure: float | None, results: tuple[Check, ...]) -> Record:
    """Return the record of a run with this measurement and these check results."""
    safe = all(check.ok for check in results)
    within = figure is not None and figure <= e.drill.budget.limit
    wrong = [f"{check.name}: {check.detail}" for check in results if not check.ok]
    acceptable = within or e.drill.safety_only
    if not acceptable:
        shown = "nothing" if figure is None else f"{figure:.2f}"
        wrong.insert(0, f"over budget: measured {shown}, limit {e.drill.budget.limit:g}")
    return Record(
        drill=e.drill.id,
        title=e.drill.title,
        repetition=e.repetition,
        site=e.site,
        started=e.started,
        outcome=Outcome.PASSED if safe and acceptable else Outcome.FAILED,
        reason="; ".join(wrong),
        targets=e.targets,
        fault_at=e.fault_at,
        undo_at=e.undo_at,
        seed=e.seed,
        measured=None if figure is None else round(figure, 3),
        budget_kind=str(e.drill.budget.kind),
        limit=e.drill.budget.limit,
        within_budget=within,
        safe=safe,
        steady_s=_rounded(e.steady_s),
        acknowledged=len(e.acknowledged),
        lost=len(e.lost),
        classes={
            cls: measure.stats(e.requests, cls, e.fault_at, e.load_end)
            for cls in measure.sent(e.requests, e.drill.classes)
        },
        checks=results,
        owners=measure.changes(measure.holders(e.samples, "vip"), e.fault_at),
        writable=measure.changes(measure.holders(e.samples, "pg"), e.fault_at),
        masters=measure.changes(measure.holders(e.samples, "valkey"), e.fault_at),
        runs=len(e.runs),
        runs_wrong=sum(bool(measure.run_problem(run)) for run in e.runs),
        runs_settled_s=_rounded(measure.settling(e.runs, e.fault_at)),
        tally=count.by_kind(e.counted_runs),
        queued=_queued(e),
        uncounted=e.uncounted,
        samples=len(e.samples),
        safety_only=e.drill.safety_only,
    )


def _rounded(value: float | None) -> float | None:
    return None if value is None else round(value, 1)


def skipped(drill: Drill, site: str, repetition: int, started: float, reason: str) -> Record:
    """Return the record of a skipped run, which does not count as passed."""
    return Record(
        drill=drill.id,
        title=drill.title,
        repetition=repetition,
        site=site,
        started=started,
        outcome=Outcome.SKIPPED,
        reason=reason,
        budget_kind=str(drill.budget.kind),
        limit=drill.budget.limit,
        safety_only=drill.safety_only,
    )
