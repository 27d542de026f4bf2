"""Who is blamed, from samples of a worker whose event loop is thread 1."""

import pytest
from langflow_ha.inside.config.settings import MIB, Limits
from langflow_ha.inside.supervisor.accounting import (
    Account,
    Sample,
    Thread,
    add_sample,
    allowed_growth,
    beside,
    findings,
    hung,
    overdue,
    suspects,
)
from langflow_ha.inside.supervisor.scoreboard import Activity, Phase, Scoreboard
from langflow_ha.inside.supervisor.tracking import Tracker

A, B = Activity("a", "flow-a", "", "If-Else"), Activity("b", "flow-b", "", "Chat Input")
LIMITS = Limits(component_cpu=10, run_cpu=30, memory=400 * MIB, blocked=60)


def watch(
    seconds, threads, moving=False, importing=False, growth=0, other_cpu=0, alone=False, **facts
):
    """`threads` has each one's activity, share of a CPU and state. `growth` is in MiB a second."""
    account = Account()
    for tick in range(int(seconds * 5) + 1):
        now = tick / 5
        seen = {
            id_: Thread(activity, share * now, state)
            for id_, (activity, share, state) in threads.items()
        }
        cpu = sum(thread.cpu for thread in seen.values()) + other_cpu * now
        sample = Sample(1, tick * moving, tick * importing, cpu, int(growth * now * MIB), seen)
        account = add_sample(account, sample, 0.2, alone=alone, **facts)
    return account


def verdicts(*arguments, **options):
    found = findings(watch(*arguments, **options), LIMITS)
    return [(f.activity.key, f.cause, f.limit.rpartition(" ")[2]) for f in found]


@pytest.mark.parametrize(
    ("seconds", "expected"),
    [
        (1, []),
        (2, [("a", "blocked", "")]),
        (11, [("a", "cpu", "(langflow_component_cpu_seconds)")]),
    ],
)
def test_the_thread_that_holds_the_interpreter_is_blamed_and_not_the_loops_run(seconds, expected):
    assert verdicts(seconds, {1: (B, 0, "S"), 2: (A, 1, "R")}) == expected


@pytest.mark.parametrize(
    ("seconds", "limit"), [(2, ""), (45, ""), (61, "(langflow_worker_timeout)")]
)
def test_a_sleep_on_the_loop_is_isolated_at_once_and_ended_late(seconds, limit):
    assert verdicts(seconds, {1: (A, 0, "S"), 2: (B, 0, "S")}) == [("a", "blocked", limit)]


@pytest.mark.parametrize(
    ("threads", "options"),
    [
        ({1: (A, 0.05, "R")}, {}),
        ({1: (A, 1, "R")}, {"importing": True, "growth": 50}),
        ({1: (A, 0, "S"), 2: (A, 0, "S")}, {}),
        ({1: (A, 0, "T")}, {}),
        ({1: (A, 0, "D")}, {}),
        ({1: (A, 0, "S")}, {"other_cpu": 1}),
        ({1: (A, 1, "R")}, {"moving": True}),
        ({1: (None, 1, "R"), 2: (A, 0, "S")}, {"moving": True, "growth": 50}),
    ],
    ids=["starved", "import", "database", "suspended", "disk", "unknown thread", "busy", "upload"],
)
def test_a_run_is_not_blamed_for_its_circumstances(threads, options):
    assert verdicts(20, threads, **options) == []


@pytest.mark.parametrize(
    ("state", "moving", "silent"), [("R", False, True), ("R", True, False), ("T", False, False)]
)
def test_a_starved_worker_gets_its_heartbeats_written_before_it_is_blamed(state, moving, silent):
    account = watch(2, {1: (None, 0, state), 2: (A, 0.05, state)}, moving=moving)
    assert (account.silent, account.blocked) == (silent, False)


def test_a_run_that_yields_is_ended_by_its_total():
    expected = [("a", "cpu", "(langflow_run_cpu_seconds)")]
    assert verdicts(31, {1: (A, 1, "R")}, moving=True) == expected


def test_memory_is_charged_to_the_run_that_works():
    threads = {1: (None, 0, "S"), 2: (A, 1, "R"), 3: (B, 0, "S")}
    assert verdicts(1, threads, moving=True, growth=150) == [("a", "memory", "")]
    expected = [("a", "memory", "(langflow_run_memory_megabytes)")]
    assert verdicts(1, threads, moving=True, growth=450) == expected
    # Its helper threads do the work.
    assert (
        verdicts(1, {1: (A, 0, "S")}, moving=True, growth=450, other_cpu=1, alone=True) == expected
    )


@pytest.mark.parametrize(
    ("used", "allowed"),
    [([100], 400), ([250], 350), ([390], 300), ([390, 20], 300), ([250, 250], 200)],
)
def test_large_runs_share_one_and_a_half_limits(used, allowed):
    others = [watch(1, {1: (A, 1, "R")}, moving=True, growth=mib, alone=True) for mib in used]
    assert beside(others, LIMITS).memory == pytest.approx(allowed * MIB, abs=MIB)


def test_a_worker_without_a_suspect_is_killed_at_the_same_limit():
    idle = {1: (None, 0, "S")}
    assert [hung(watch(seconds, idle), LIMITS) for seconds in (59, 61)] == [False, True]


def test_a_kill_blames_only_a_run_that_has_grown_and_a_crash_all_at_work():
    lean, swollen = (watch(2, {1: (A, 1, "R")}, moving=True, growth=mib) for mib in (1, 100))
    assert suspects(lean, [A, B], killed=True) == []
    assert [found.activity for found in suspects(swollen, [B], killed=True)] == [A]
    assert [found.activity for found in suspects(lean, [A, B, A], killed=False)] == [A, B]


def test_a_crash_names_the_component_that_began_last():
    scoreboard, later = Scoreboard(), A._replace(component="Own Code", number=7)
    for slot, activity in enumerate((A, later, A._replace(number=6))):
        scoreboard.enter(slot, slot, activity.packed())
    (found,) = suspects(
        Account(), [activity for _, activity in scoreboard.activities()], killed=False
    )
    assert found.activity == later


def test_a_long_name_is_cut_and_stays_text():
    scoreboard = Scoreboard()
    scoreboard.enter(3, 42, A._replace(component="報" * 100).packed())
    assert list(scoreboard.activities()) == [(42, A._replace(component="報" * 42))]
    scoreboard.leave(3)
    assert list(scoreboard.activities()) == []


def test_a_wait_for_a_helper_thread_is_no_block_in_the_moment_after_its_end():
    account = watch(2, {1: (A, 0, "S"), 2: (A, 0, "S")})
    causes = []
    for _ in range(9):
        account = add_sample(
            account, Sample(1, 0, 0, 0, 0, {1: Thread(A, 0, "S")}), 0.2, alone=False
        )
        causes.append([found.cause for found in findings(account, LIMITS)])
    assert (causes[0], causes[-1]) == ([], ["blocked"])


def ends_for_others(account):
    return [f.activity.key for f in findings(account, LIMITS, others_wait=True) if not f.final]


@pytest.mark.parametrize(
    "threads",
    [{1: (B, 0, "S"), 2: (A, 0.1, "R")}, {1: (A, 0.1, "R")}, {1: (A, 0, "S")}],
    ids=["regex on a busy node", "on the loop", "sleep"],
)
def test_a_freeze_ends_by_the_clock_only_if_other_runs_wait(threads):
    assert [ends_for_others(watch(seconds, threads)) for seconds in (19, 23)] == [[], ["a"]]
    assert verdicts(40, threads) == [("a", "blocked", "")]


@pytest.mark.parametrize(
    ("threads", "options"),
    [
        ({1: (A, 0, "S")}, {"database_up": False}),
        ({1: (A, 0, "S"), 2: (A, 0, "S")}, {}),
        ({1: (A, 0, "T")}, {}),
        ({1: (A, 0, "D")}, {}),
        ({1: (A, 0.01, "R")}, {}),
        ({1: (None, 0, "S"), 2: (A, 0.2, "R")}, {"moving": True}),
    ],
    ids=["failover", "helper", "suspended", "disk", "starved", "the loop goes on"],
)
def test_these_are_no_freeze(threads, options):
    assert ends_for_others(watch(45, threads, **options)) == []


def test_the_next_careless_run_in_a_retired_worker_gets_no_time_of_its_own():
    account = watch(19, {1: (A, 0.4, "R")}, alone=True)
    for tick in range(12):
        cpu = 7.6 + tick / 5
        account = add_sample(
            account, Sample(1, 1, 0, cpu, 0, {1: Thread(B, cpu, "R")}), 0.2, alone=True
        )
    assert ends_for_others(account) == ["b"]


def test_an_import_beside_a_computation_does_not_start_its_count_again():
    account = Account()
    for tick in range(60):
        threads = {1: Thread(None, 0, "S"), 2: Thread(A, tick / 5, "R")}
        account = add_sample(
            account, Sample(1, tick, tick // 10, tick / 5, 0, threads), 0.2, alone=False
        )
    assert "langflow_component_cpu_seconds" in next(findings(account, LIMITS)).limit


def test_an_import_that_fails_again_is_no_progress():
    activities = Tracker(scoreboard := Scoreboard(), print)
    for name in ("missing", "missing", "other", "missing"):
        activities.find_spec(name, None)
    assert scoreboard.from_worker.imports == 2


@pytest.mark.parametrize(
    ("seconds", "killed"),
    [(899, []), (900, [Phase.STARTING]), (4500, [Phase.STARTING, Phase.STOPPING])],
)
def test_only_a_start_and_a_stop_have_a_deadline(seconds, killed):
    assert [phase for phase in Phase if overdue(phase, seconds, stop_seconds=3600)] == killed


def test_workers_may_grow_less_while_the_unit_is_above_its_threshold():
    allowed = [
        allowed_growth(Limits(), workers, unit_is_large=large) // MIB
        for large in (False, True)
        for workers in (1, 4)
    ]
    assert allowed == [1024, 512, 128, 128]
