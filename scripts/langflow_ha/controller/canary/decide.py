"""Pure statistical tests that compare the canary with the other nodes.

- Errors: Fisher's exact test. It is valid for any sample size, whereas a normal approximation fails because errors are rare.
- Typical latency: the Mann-Whitney U test, which measures how often a request to the canary is slower than one to another node. A mean would be
  dominated by the few flows that run for minutes.
- Tail latency: Fisher's test on the share of requests above the other nodes' 95th percentile. One hung request in ten would not show in the median.

Each test has a false positive rate of 1 % (`CERTAIN`). Uncertainty is not a pass: too few requests, or extra errors that may be chance, give
"undecided".
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from langflow_ha.node.canary.traffic import STEPS
from langflow_ha.node.cluster_status.model import NodeStatus

CERTAIN = 0.01
"""Significance level: a difference with a lower p-value is treated as real."""
SUSPICIOUS = 0.1
"""Extra errors with a p-value below this prevent promotion."""
SLOWER_OFTEN = 0.65
"""Minimum share of request pairs in which the canary is slower. Without it, enough requests would make even a 10 % slowdown significant."""
SLOW_TIMES = 2.0
"""Factor by which the canary's share of slow requests must exceed that of the other nodes."""

UNHEALTHY = 0.1
"""Error rate above which the other nodes are not a valid baseline."""

PROMOTE, ABORT, UNDECIDED = "promote", "abort", "undecided"
EXIT = {PROMOTE: 0, ABORT: 1, UNDECIDED: 3}


@dataclass(frozen=True, slots=True)
class Traffic:
    """Requests to one or more LangFlows; `times` maps a latency bucket (`look.step_of`) to a count."""

    requests: int = 0
    errors: int = 0
    times: dict[int, int] = field(default_factory=dict)

    def quantile(self, share: float) -> float | None:
        """Return the latency quantile in milliseconds, or None if no request succeeded."""
        step = _quantile(self.times, share)
        return None if step is None else 2 ** (step / STEPS) - 1


@dataclass(frozen=True, slots=True)
class Verdict:
    """What to do, and why."""

    do: str
    because: tuple[str, ...]


def together(parts: Iterable[Traffic]) -> Traffic:
    """Return the sum."""
    requests = errors = 0
    times: dict[int, int] = {}
    for part in parts:
        requests, errors = requests + part.requests, errors + part.errors
        for step, number in part.times.items():
            times[step] = times.get(step, 0) + number
    return Traffic(requests, errors, times)


def decide(canary: Traffic, rest: Traffic, problems: tuple[str, ...], wanted: int) -> Verdict:
    """Return the verdict, given the canary's `problems` (see `health_problems`) and the `wanted` minimum of requests per side."""
    errors = at_least_as_many(canary.errors, canary.requests, rest.errors, rest.requests)
    bad = [*problems]
    if errors < CERTAIN:
        bad.append(f"more errors than the rest{_chance(errors)}")
    bad += _slower(canary.times, rest.times)
    if bad:
        return Verdict(ABORT, tuple(bad))
    caveats = [
        f"not enough requests to {name}: {traffic.requests} of {wanted} wanted"
        for name, traffic in (("the canary", canary), ("the rest", rest))
        if traffic.requests < wanted
    ]
    if errors < SUSPICIOUS:
        caveats.append(f"more errors than the rest, which may be chance{_chance(errors)}")
    if rest.errors > UNHEALTHY * rest.requests:
        caveats.append(
            f"{rest.errors / rest.requests:.0%} of the requests to the rest fail as well"
        )
    if caveats:
        return Verdict(UNDECIDED, tuple(caveats))
    return Verdict(PROMOTE, ("no more errors than the rest, and no slower",))


def health_problems(canary: NodeStatus, rest: Iterable[NodeStatus]) -> tuple[str, ...]:
    """Return the canary's own LangFlow problems, ignoring those that affect every node, such as a database outage."""
    found = []
    if not canary.langflow and any(node.langflow for node in rest):
        found.append("LangFlow is not ready on the canary, but is ready on other nodes")
    if canary.langflow_restarts:
        found.append(f"LangFlow crashed or hung: started again {canary.langflow_restarts} times")
    return tuple(found)


def at_least_as_many(few: int, of_few: int, others: int, of_others: int) -> float:
    """Return the p-value of `few` or more errors among `of_few` requests (one-sided Fisher's exact test)."""
    errors, requests = few + others, of_few + of_others
    log_combinations = _log_combinations(requests, errors)
    max_errors = min(errors, of_few)
    return min(
        1.0,
        math.fsum(
            math.exp(
                _log_combinations(of_few, k)
                + _log_combinations(of_others, errors - k)
                - log_combinations
            )
            for k in range(few, max_errors + 1)
            if errors - k <= of_others
        ),
    )


def slower_in_pairs(canary: Mapping[int, int], rest: Mapping[int, int]) -> tuple[float, float]:
    """Return the share of pairs in which the canary is slower, and its p-value (one-sided Mann-Whitney U test).

    Ties count half.
    """
    m, n = sum(canary.values()), sum(rest.values())
    if not m or not n:
        return 0.5, 1.0
    won, below, tied = 0.0, 0, 0
    for step in sorted({*canary, *rest}):
        here, rest_count = canary.get(step, 0), rest.get(step, 0)
        won += here * (below + rest_count / 2)
        below += rest_count
        tied += (here + rest_count) ** 3 - (here + rest_count)
    total = m + n
    variance = m * n / 12 * (total + 1 - tied / (total * (total - 1)))
    if variance <= 0:
        return 0.5, 1.0
    z = (won - m * n / 2) / math.sqrt(variance)
    return won / (m * n), math.erfc(z / math.sqrt(2)) / 2


def _slower(canary: Mapping[int, int], rest: Mapping[int, int]) -> list[str]:
    m, n = sum(canary.values()), sum(rest.values())
    limit = _quantile(rest, 0.95)
    if not m or limit is None:
        return []
    found = []
    slower_share, chance = slower_in_pairs(canary, rest)
    if slower_share > SLOWER_OFTEN and chance < CERTAIN:
        found.append(
            f"slower than the rest in {slower_share:.0%} of all pairs of requests{_chance(chance)}"
        )
    slow = sum(number for step, number in canary.items() if step > limit)
    usual = sum(number for step, number in rest.items() if step > limit)
    chance = at_least_as_many(slow, m, usual, n)
    if slow / m > SLOW_TIMES * usual / n and chance < CERTAIN:
        found.append(
            f"{slow / m:.0%} of its requests are slower than 95 % of the rest's{_chance(chance)}"
        )
    return found


def _quantile(times: Mapping[int, int], share: float) -> int | None:
    target_count, seen = share * sum(times.values()), 0
    for step in sorted(times):
        seen += times[step]
        if seen >= target_count > 0:
            return step
    return None


def _log_combinations(of: int, choose: int) -> float:
    return math.lgamma(of + 1) - math.lgamma(choose + 1) - math.lgamma(of - choose + 1)


def _chance(p: float) -> str:
    return f" (by chance: {'less than 1 in 10000' if p < 1e-4 else f'1 in {1 / p:.0f}'})"
