"""The overload benchmark's measurements, and whether they meet the targets. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from langflow_ha.dev.bench.clients import Result
from langflow_ha.drills.measure import quantile

GOODPUT_SHARE = 0.85
SHED_WITHIN_S = 2.0
PAGE_P99_S = 0.3
NORMAL_FACTOR = 2.0
"""After the overload, the median run may take this many times as long as before it."""


@dataclass(frozen=True, slots=True)
class Step:
    """Runs offered at one rate, and the other requests that were sent meanwhile."""

    name: str
    rate: float
    seconds: float
    runs: Sequence[Result]
    pages: Sequence[Result]
    api: Sequence[Result]
    logins: Sequence[Result]

    @property
    def goodput(self) -> float:
        """Successful runs per second."""
        return sum(run.ok for run in self.runs) / self.seconds

    @property
    def shed(self) -> int:
        """Runs that were rejected in time, with a hint when to retry."""
        return sum(
            run.status in (429, 503) and run.retry_after and run.seconds <= SHED_WITHIN_S
            for run in self.runs
        )

    @property
    def lost(self) -> int:
        """Runs that neither succeeded nor were shed."""
        return failed(self.runs) - self.shed


@dataclass(frozen=True, slots=True)
class Measurement:
    """One run of the benchmark."""

    capacity: float
    """Runs per second with closed-loop clients."""
    steps: Sequence[Step]
    """In the order of their rates; the last is the overload."""
    after: Step
    restarted: Sequence[str]
    waiting: Sequence[Result]
    """Runs that wait for a model."""


@dataclass(frozen=True, slots=True)
class Target:
    """One target and what was measured for it."""

    name: str
    measured: str
    met: bool | None
    """None if it could not be measured."""
    baseline: str = ""
    """What the measurement is compared with, from the same run."""
    has_limit: bool = True

    @property
    def verdict(self) -> str:
        if not self.has_limit:
            return "no target"
        return {True: "met", False: "MISSED", None: "NOT MEASURED"}[self.met]


def figure(name: str, measured: str) -> Target:
    """Return a measurement that is reported, but depends too much on the host to have a target."""
    return Target(name, measured, met=True, has_limit=False)


def failed(results: Sequence[Result]) -> int:
    """Count the requests that did not succeed."""
    return sum(not result.ok for result in results)


def latency(results: Sequence[Result], q: float) -> float:
    """Return a quantile of the requests' durations, in seconds."""
    return quantile([result.seconds for result in results], q)


def judge(m: Measurement) -> list[Target]:
    """Compare a measurement with every target."""
    light, overload = m.steps[0], m.steps[-1]
    peak = max(m.capacity, *(step.goodput for step in m.steps))
    share = overload.goodput / peak
    others = [*overload.pages, *overload.logins]
    page = latency(overload.pages, 0.99)
    before, after = latency(light.runs, 0.5), latency(m.after.runs, 0.5)
    failed_after = failed([*m.after.runs, *m.after.pages, *m.after.api, *m.after.logins])
    return [
        Target(
            f"goodput is at least {GOODPUT_SHARE:.0%} of the peak",
            f"{share:.0%} ({overload.goodput:.1f} of {peak:.1f} runs/s)",
            share >= GOODPUT_SHARE,
        ),
        Target(
            f"the other runs get 503 or 429 with Retry-After within {SHED_WITHIN_S:g} s",
            f"{overload.shed} of {failed(overload.runs)}",
            not overload.lost,
        ),
        Target(
            "no page or login fails",
            f"{failed(others)} of {len(others)} failed",
            not failed(others),
        ),
        Target(f"start page p99 is at most {PAGE_P99_S:g} s", f"{page:.2f} s", page <= PAGE_P99_S),
        Target("no LangFlow is restarted", ", ".join(m.restarted) or "none", not m.restarted),
        Target(
            "normal again 5 s after the load",
            f"{failed_after} failed, median run {after:.2f} s (before: {before:.2f} s)",
            not failed_after and after <= NORMAL_FACTOR * before,
        ),
        Target(
            "runs that wait 8 s for a model are served, 32 at once",
            f"{len(m.waiting) - failed(m.waiting)} of {len(m.waiting)}",
            not failed(m.waiting),
        ),
    ]


def steps_table(m: Measurement) -> list[tuple[str, ...]]:
    """Return a head, and one line for each load that was offered."""
    lines: list[tuple[str, ...]] = [
        ("load", "offered/s", "goodput/s", "shed", "lost", "run p50", "page p99", "API p99", "others failed")
    ]  # fmt: skip
    for step in (*m.steps, m.after):
        others = [*step.pages, *step.api, *step.logins]
        lines.append(
            (
                step.name,
                f"{step.rate:.1f}",
                f"{step.goodput:.1f}",
                str(step.shed),
                str(step.lost),
                f"{latency([run for run in step.runs if run.ok], 0.5):.2f} s",
                f"{latency(step.pages, 0.99):.2f} s",
                f"{latency(step.api, 0.99):.2f} s",
                f"{failed(others)} of {len(others)}",
            )
        )
    return lines
