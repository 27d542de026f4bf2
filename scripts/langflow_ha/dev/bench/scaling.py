"""Times at a usual size and at ten times that: their table, and whether they meet the targets. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from statistics import median

from langflow_ha.dev.bench.page import Cells
from langflow_ha.dev.bench.targets import Target

FACTOR = 10


@dataclass(frozen=True, slots=True)
class Timing:
    """Seconds at the usual size, and at `FACTOR` times that."""

    name: str
    kit: tuple[float, float]
    stock: tuple[float, float] | None = None

    @property
    def growth(self) -> float:
        return self.kit[1] / self.kit[0]

    @property
    def ratios(self) -> list[float]:
        """The kit's time as a share of stock LangFlow's, for each size."""
        return [ours / theirs for ours, theirs in zip(self.kit, self.stock or (), strict=False)]


def judge_growth(timings: Sequence[Timing], things: str) -> Target:
    """Name the one that grows most."""
    worst = max(timings, key=lambda timing: timing.growth)
    return Target(
        f"none of {len(timings)} {things} grows faster than its input",
        f"at most {worst.growth:.1f} times as long for {FACTOR} times the input: {worst.name}",
        worst.growth <= FACTOR,
    )


def judge_stock(timings: Sequence[Timing]) -> Target:
    """Each size of a feature counts as a case."""
    cases = sorted((ratio, timing.name) for timing in timings for ratio in timing.ratios)
    slower, (worst, name) = sum(ratio > 1 for ratio, _ in cases), cases[-1]
    return Target(
        "no feature is slower than on stock LangFlow",
        f"{slower} of {len(cases)} cases are; median ratio {median(r for r, _ in cases):.2f}, worst {worst:.2f}: {name}",
        not slower,
    )


def table(timings: Sequence[Timing], thing: str) -> Cells:
    """The ratios get columns only if there is a baseline."""
    compared = any(timing.stock for timing in timings)
    head = [f"{thing}, at its usual size", "usual", "tenfold", "growth"]
    lines = [head + ["ratio, usual", "ratio, tenfold"] * compared]
    for timing in timings:
        ratios = [f"{ratio:.2f}" for ratio in timing.ratios] or ["-", "-"] * compared
        times = (f"{seconds:.2f} s" for seconds in timing.kit)
        lines.append([timing.name, *times, f"{timing.growth:.1f}", *ratios])
    return lines
