"""Who is blamed, from samples of a worker whose event loop is thread 1."""

import pytest
from langflow_ha.runtime.workers.board import IMPORTS, Board, Note
from langflow_ha.runtime.workers.ledger import (
    Ledger,
    Sample,
    Thread,
    account,
    beside,
    findings,
    hung,
    suspects,
)
from langflow_ha.runtime.workers.notes import Notes
from langflow_ha.runtime.workers.settings import MIB, Limits

A, B = Note("a", "flow-a", "", "If-Else"), Note("b", "flow-b", "", "Chat Input")
LIMITS = Limits(component_cpu=10, run_cpu=30, memory=400 * MIB, blocked=60)


def watch(
    seconds, threads, moving=False, importing=False, growth=0, other_cpu=0, alone=False, **facts
):
    """`threads` has each one's note, share of a CPU and state. `growth` is in MiB a second."""
    ledger = Ledger()
    for tick in range(int(seconds * 5) + 1):
        now = tick / 5
        seen = {
            id_: Thread(note, share * now, state) for id_, (note, share, state) in threads.items()
        }
        cpu = sum(thread.cpu for thread in seen.values()) + other_cpu * now
        sample = Sample(1, tick * moving, tick * importing, cpu, int(growth * now * MIB), seen)
        ledger = account(ledger, sample, 0.2, alone=alone, **facts)
    return ledger


def verdicts(*arguments, **options):
    found = findings(watch(*arguments, **options), LIMITS)
    return [(f.note.key, f.cause, f.limit.rpartition(" ")[2]) for f in found]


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
    assert [found.note for found in suspects(swollen, [B], killed=True)] == [A]
    assert [found.note for found in suspects(lean, [A, B, A], killed=False)] == [A, B]


def test_a_crash_names_the_component_that_began_last():
    board, later = Board(), A._replace(component="Own Code", number=7)
    for slot, note in enumerate((A, later, A._replace(number=6))):
        board.enter(slot, slot, note.packed())
    (found,) = suspects(Ledger(), [note for _, note in board.notes()], killed=False)
    assert found.note == later


def test_a_long_name_is_cut_and_stays_text():
    board = Board()
    board.enter(3, 42, A._replace(component="報" * 100).packed())
    assert list(board.notes()) == [(42, A._replace(component="報" * 42))]
    board.leave(3)
    assert list(board.notes()) == []


def test_a_wait_for_a_helper_thread_is_no_block_in_the_moment_after_its_end():
    ledger = watch(2, {1: (A, 0, "S"), 2: (A, 0, "S")})
    causes = []
    for _ in range(9):
        ledger = account(ledger, Sample(1, 0, 0, 0, 0, {1: Thread(A, 0, "S")}), 0.2, alone=False)
        causes.append([found.cause for found in findings(ledger, LIMITS)])
    assert (causes[0], causes[-1]) == ([], ["blocked"])


def ends_for_others(ledger):
    return [f.note.key for f in findings(ledger, LIMITS, others_wait=True) if not f.final]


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
    ledger = watch(19, {1: (A, 0.4, "R")}, alone=True)
    for tick in range(12):
        cpu = 7.6 + tick / 5
        ledger = account(ledger, Sample(1, 1, 0, cpu, 0, {1: Thread(B, cpu, "R")}), 0.2, alone=True)
    assert ends_for_others(ledger) == ["b"]


def test_an_import_beside_a_computation_does_not_start_its_count_again():
    ledger = Ledger()
    for tick in range(60):
        threads = {1: Thread(None, 0, "S"), 2: Thread(A, tick / 5, "R")}
        ledger = account(
            ledger, Sample(1, tick, tick // 10, tick / 5, 0, threads), 0.2, alone=False
        )
    assert "langflow_component_cpu_seconds" in next(findings(ledger, LIMITS)).limit


def test_an_import_that_fails_again_is_no_progress():
    notes = Notes(board := Board(), print)
    for name in ("missing", "missing", "other", "missing"):
        notes.find_spec(name, None)
    assert board.numbers[IMPORTS] == 2
