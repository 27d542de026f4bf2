"""The verdict on a canary, and its statistics against published values."""

from __future__ import annotations

import math
import random

import pytest
from langflow_ha.controller.canary.decide import (
    ABORT,
    PROMOTE,
    UNDECIDED,
    Traffic,
    Verdict,
    at_least_as_many,
    decide,
    health_problems,
    slower_in_pairs,
    together,
)
from langflow_ha.node.canary.traffic import step_of
from langflow_ha.node.cluster_status.model import NodeStatus

WANTED = 200


def times(*pairs: tuple[float, int]) -> dict[int, int]:
    """Build a latency histogram from (milliseconds, request count) pairs."""
    return {step_of(milliseconds): number for milliseconds, number in pairs}


def traffic(requests: int, errors: int = 0, *pairs: tuple[float, int], like: int = 100) -> Traffic:
    """Return traffic whose successful requests take `like` ms, unless `pairs` gives the latencies."""
    return Traffic(requests, errors, times(*(pairs or ((like, requests - errors),))))


def verdict(canary: Traffic, rest: Traffic, *problems: str) -> Verdict:
    return decide(canary, rest, problems, WANTED)


def test_a_canary_as_good_as_the_other_nodes_is_promoted() -> None:
    assert verdict(traffic(300, 1), traffic(3000, 10)).do == PROMOTE


@pytest.mark.parametrize(
    ("canary", "rest", "doubt"),
    [
        (traffic(0), traffic(5000), "not enough requests to the canary: 0 of 200 wanted"),
        (traffic(199), traffic(5000), "not enough requests to the canary: 199 of 200 wanted"),
        (traffic(500), traffic(0), "not enough requests to the rest: 0 of 200 wanted"),
        (traffic(1, 1), traffic(2), "not enough requests to the canary: 1 of 200 wanted"),
    ],
)
def test_too_few_requests_leave_the_verdict_undecided(
    canary: Traffic, rest: Traffic, doubt: str
) -> None:
    found = verdict(canary, rest)
    assert found.do == UNDECIDED and doubt in found.because


def test_exactly_the_minimum_number_of_requests_is_enough() -> None:
    assert verdict(traffic(200), traffic(200)).do == PROMOTE


def test_a_canary_that_fails_every_request_is_aborted_early() -> None:
    found = verdict(traffic(6, 6), traffic(100))
    assert (
        found.do == ABORT and "more errors than the rest (by chance: less than" in found.because[0]
    )


@pytest.mark.parametrize(
    ("errors", "do"), [(0, PROMOTE), (3, PROMOTE), (8, UNDECIDED), (30, ABORT), (300, ABORT)]
)
def test_verdict_follows_canary_errors_against_a_1_percent_baseline(errors: int, do: str) -> None:
    found = verdict(traffic(400, errors), traffic(4000, 40))
    assert found.do == do, found
    assert do == PROMOTE or "more errors" in found.because[0]


def test_fewer_errors_than_the_rest_are_no_reason_to_abort() -> None:
    assert verdict(traffic(400, 0), traffic(4000, 200)).do == PROMOTE


@pytest.mark.parametrize("errors", [0, 200, 400])
def test_a_site_wide_outage_leaves_the_verdict_undecided(errors: int) -> None:
    found = verdict(traffic(400, errors), traffic(4000, 4000))
    assert found == Verdict(UNDECIDED, ("100% of the requests to the rest fail as well",))


def test_a_canary_that_is_slower_throughout_is_aborted() -> None:
    found = verdict(traffic(300, like=200), traffic(3000, like=100))
    assert found.do == ABORT and "slower than the rest in 100% of all pairs" in found.because[0]


def test_slightly_slower_requests_abort_only_if_the_rest_has_none() -> None:
    canary = traffic(300, 0, (100, 225), (120, 75))
    assert verdict(canary, traffic(3000)).do == ABORT, "no request on the other nodes was this slow"
    usual = traffic(3000, 0, (100, 2700), (120, 300))
    assert verdict(traffic(300, 0, (100, 250), (120, 50)), usual).do == PROMOTE


def test_a_slow_tail_aborts_even_when_typical_latency_is_equal() -> None:
    rest = traffic(3000, 0, (20, 1500), (300, 1480), (60000, 20))
    canary = traffic(300, 0, (20, 135), (300, 135), (30000, 30))
    often, _ = slower_in_pairs(canary.times, rest.times)
    assert often < 0.6
    found = verdict(canary, rest)
    assert found.do == ABORT and "10% of its requests are slower than 95 %" in found.because[0]


def test_a_few_long_flows_do_not_make_a_canary_slow() -> None:
    """Two runs of 120 s make the canary's mean four times that of the rest, but the medians are equal."""
    rest = traffic(3000, 0, (100, 2997), (120000, 3))
    assert verdict(traffic(300, 0, (100, 298), (120000, 2)), rest).do == PROMOTE


def test_an_unhealthy_canary_is_aborted_despite_good_traffic() -> None:
    found = verdict(traffic(3000), traffic(3000), "LangFlow is not ready")
    assert found == Verdict(ABORT, ("LangFlow is not ready",))


def langflow(name: str, ready: bool, restarts: int = 0) -> NodeStatus:
    return NodeStatus(name, frozenset({"langflow"}), langflow=ready, langflow_restarts=restarts)


def test_only_health_problems_specific_to_the_canary_count() -> None:
    up, down = langflow("n1", True), langflow("n2", False)
    assert health_problems(langflow("n3", True), [up, down]) == ()
    assert health_problems(langflow("n3", False), [down]) == ()
    assert "not ready on the canary" in health_problems(langflow("n3", False), [up, down])[0]
    assert "started again 2 times" in health_problems(langflow("n3", True, 2), [up])[0]


def test_fishers_exact_test_matches_published_values() -> None:
    """Fisher's tea tasting: 3 of 4 cups identified, and 1 of the other 4, has a probability of 17/70."""
    assert at_least_as_many(3, 4, 1, 4) == pytest.approx(17 / 70)
    assert at_least_as_many(4, 4, 0, 4) == pytest.approx(1 / 70)
    assert at_least_as_many(0, 4, 3, 4) == pytest.approx(1.0)
    assert at_least_as_many(0, 0, 0, 0) == 1.0


def test_mann_whitney_test_matches_the_textbook_formula() -> None:
    same = {1: 50, 2: 50}
    assert slower_in_pairs(same, same) == pytest.approx((0.5, 0.5))
    assert slower_in_pairs({}, same) == (0.5, 1.0)
    assert slower_in_pairs({3: 9}, {3: 9}) == (0.5, 1.0), "identical latencies show no difference"
    often, chance = slower_in_pairs({9: 50}, {1: 50})
    assert often == 1.0 and chance < 1e-10
    # The textbook formula without ties or continuity correction gives U = 28 of 30 pairs
    # and z = 13 / sqrt(30).
    often, chance = slower_in_pairs(
        {4: 1, 7: 1, 8: 1, 9: 1, 11: 1, 10: 1}, {1: 1, 2: 1, 3: 1, 5: 1, 6: 1}
    )
    assert often == pytest.approx(28 / 30)
    assert chance == pytest.approx(math.erfc(13 / math.sqrt(30) / math.sqrt(2)) / 2)


def test_a_canary_equal_to_the_rest_is_rarely_aborted() -> None:
    """With realistic run times, "certain" means three tests that each have a 1% false positive rate."""
    chance = random.Random(7)

    def drawn(requests: int) -> Traffic:
        found: dict[int, int] = {}
        for _ in range(requests):
            step = step_of(chance.lognormvariate(5, 1.5))
            found[step] = found.get(step, 0) + 1
        errors = sum(chance.random() < 0.01 for _ in range(requests))
        return Traffic(requests, errors, found)

    aborted = sum(verdict(drawn(250), drawn(2500)).do == ABORT for _ in range(200))
    assert aborted <= 8


def test_traffic_is_summed_across_balancers_with_quantiles_in_ms() -> None:
    both = together([traffic(10, 1, (100, 9)), traffic(5, 0, (100, 3), (900, 2))])
    assert (both.requests, both.errors) == (15, 1)
    assert both.quantile(0.5) == pytest.approx(100, rel=0.1)
    assert both.quantile(0.95) == pytest.approx(900, rel=0.1)
    assert Traffic().quantile(0.5) is None
