"""The rows of the run queue miss their targets when they should, and idle CPU has none."""

from dataclasses import replace

import pytest
from langflow_ha.controller.cost.decide import Sample, costs
from langflow_ha.dev.bench import idle, run_queue
from langflow_ha.dev.bench.run_queue import Memory
from langflow_ha.drills.model import Outcome, Queued, Record, Run

RUN = Run("webhook", "t", 100, 8, 202, replied=101, starts=[102], ran_on=["n1"], ends=[120])


@pytest.mark.parametrize(
    ("changes", "pid", "met"),
    [
        ({}, 7, [True, True]),
        ({}, 8, [True, False]),
        ({"status": 503}, 7, [False, True]),
        ({"ends": []}, 7, [False, True]),
        ({"starts": [102, 103]}, 7, [False, True]),
    ],
)
def test_a_burst_needs_every_run_once_and_no_restart(changes, pid, met):
    runs = [RUN, replace(RUN, **changes)]
    targets = run_queue.judge_burst(runs, [Memory(7, 500, 999)], [Memory(pid, 600, 800)])
    assert [target.met for target in targets] == met
    assert "800 MiB (before: 500 MiB)" in targets[1].measured


@pytest.mark.parametrize(
    ("cookies", "without", "met"), [([123], [122], True), ([152], [122], False), ([123], [], False)]
)
def test_cookies_must_not_slow_a_batch(cookies, without, met):
    batches = [replace(RUN, ends=cookies)], [replace(RUN, ends=without)]
    assert run_queue.judge_spread(*batches).met is met


@pytest.mark.parametrize(
    ("queued", "met"),
    [
        (Queued(5, 5, 1, 29), True),
        (Queued(5, 5, 1, 31), False),
        (Queued(5, 4, 1, 2), False),
        (None, False),
    ],
)
def test_the_last_queued_run_of_the_worst_drill_counts(queued, met):
    good = Record("runs-power", "", 1, "demo", 0, Outcome.PASSED, queued=Queued(5, 5, 1, 2))
    assert run_queue.judge_move([good, replace(good, queued=queued), good]).met is met


def test_idle_cpu_adds_up_all_units_of_all_nodes():
    after = Sample(100, {"haproxy.service": (2, 0), "langflow.service": (10, 0)}, 0)
    nodes = {n: costs(n, Sample(0, {}, 0), after, every_unit=True) for n in ("n1", "n2", "n3")}
    assert (idle.judge(nodes).measured[:5], idle.judge(nodes).verdict) == ("0.360", "no target")
    assert idle.table(nodes)[1] == ("langflow.service", "10.0%", "10.0%", "10.0%", "30.0%")
