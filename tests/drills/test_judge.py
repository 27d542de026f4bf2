from __future__ import annotations

import io
from dataclasses import replace

import pytest
from langflow_ha.drills.catalogue import ALL, CATALOGUE, WIDE
from langflow_ha.drills.engine import for_safety_only
from langflow_ha.drills.faults import FAULTS
from langflow_ha.drills.judge import Evidence, judge, skipped
from langflow_ha.drills.measure import recovered
from langflow_ha.drills.model import (
    Acknowledged,
    BackgroundRun,
    Budget,
    BudgetKind,
    Check,
    ClassStats,
    Outcome,
    Request,
    Sample,
)
from langflow_ha.drills.record import exit_code, markdown, summarise, table
from rich.console import Console

DRILLS = {drill.id: drill for drill in CATALOGUE}
NODES = ("n1", "n2", "n3")
FAULT, UNDO, END = 100.0, 110.0, 130.0


def requests(failing: tuple[float, float] = (0, 0), cls: tuple[str, ...] = ALL) -> list[Request]:
    return [
        Request(c, 90 + i * 0.05, 90.01 + i * 0.05, not failing[0] <= 90 + i * 0.05 < failing[1])
        for c in cls
        for i in range(800)
    ]


def owners(moved_at: float = 100.9, back_at: float = 0, dead: bool = True) -> list[Sample]:
    """Return VIP samples: n1 owns the VIP until it loses power at FAULT, then n2 takes over. Nodes with power send samples throughout."""
    samples = []
    for i in range(800):
        at = 90 + i * 0.05
        if not (dead and FAULT <= at < UNDO):
            samples.append(Sample("n1", at, "vip", at < FAULT or (0 < back_at <= at)))
        samples.append(Sample("n2", at, "vip", at >= moved_at))
        samples.append(Sample("n3", at, "vip", False))
    return samples


def evidence(drill: str = "vip-power", /, **changes: object) -> Evidence:
    base = Evidence(
        drill=DRILLS[drill],
        site="test",
        repetition=1,
        started=89.0,
        targets=("n1",),
        nodes=frozenset(NODES),
        without_power=frozenset({"n1"}),
        fault_at=FAULT,
        undo_at=UNDO,
        load_end=END,
        steady_s=15.0,
        requests=requests((100.0, 100.9)),
        samples=owners(),
        acknowledged=[Acknowledged("flow", "1", 95, "a")],
    )
    return replace(base, **changes)  # type: ignore[arg-type]


def test_a_good_run_passes() -> None:
    record = judge(evidence())
    assert record.reason == ""
    assert record.outcome is Outcome.PASSED
    assert record.measured == pytest.approx(0.95, abs=0.06)
    assert [who for _, who in record.owners] == [("n1",), (), ("n2",)]


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"requests": requests((100.0, 102.0))}, "over budget"),
        (
            {"lost": [Acknowledged("flow", "1", 95, "a")]},
            "acknowledged writes are intact: 1 of 1",
        ),
        ({"unverified": "no answer"}, "acknowledged writes are intact: no answer"),
        ({"steady_s": None, "unsteady": "n1 does not answer"}, "steady state afterwards: n1 does"),
        ({"samples": []}, "VIP ownership was sampled"),
        ({"samples": owners(moved_at=103.0)}, "exactly one VIP owner"),
        ({"samples": owners(back_at=115.0)}, "did not take the VIP back"),
        ({"requests": requests((112.0, 114.0))}, "no second outage"),
        ({"integrity": "files missing"}, "check-integrity: files missing"),
        ({"execution_error": "undo on n1: no answer"}, "drill execution: undo"),
        (
            {"samples": owners() + [Sample(n, 105.0, "pg", True) for n in ("n2", "n3")]},
            "never two writable databases",
        ),
    ],
)
def test_every_check_can_fail(changes: dict[str, object], reason: str) -> None:
    record = judge(evidence(**changes))
    assert record.outcome is Outcome.FAILED
    assert reason in record.reason


GOOD = BackgroundRun("1", "a", 101, "completed", 102, "completed", 1)


@pytest.mark.parametrize(
    ("drill", "changes", "reason"),
    [
        ("node-power", {"samples": owners(back_at=115.0)}, "did not take the VIP back"),
        ("primary-power", {"requests": requests((112.0, 114.0), WIDE)}, "no second outage"),
        ("primary-power", {"runs": [replace(GOOD, executions=2)]}, "ran once: 1 of 1, first: exec"),
        ("valkey-freeze", {"restarted": ["n2"]}, "without a restart: n2"),
        ("valkey-freeze", {"requests": [Request("api", 101, 111, False)]}, "in time: 10.0 s"),
        ("valkey-all", {"requests": [Request("build", 101, 102, False, 500)]}, "clean 503s: 1"),
        (
            "postgres-freeze",
            {"samples": [Sample(n, 105, "pg_ack", True) for n in NODES]},
            "never two databases that acknowledge",
        ),
    ],
)
def test_drill_specific_checks_can_fail(
    drill: str, changes: dict[str, object], reason: str
) -> None:
    good = {"requests": requests(cls=DRILLS[drill].classes), "runs": [GOOD]}
    assert reason not in judge(evidence(drill, **good)).reason
    assert reason in judge(evidence(drill, **{**good, **changes})).reason


def test_two_writable_databases_are_tolerated_only_in_a_freeze_drill() -> None:
    open_ = [*owners(), *(Sample(n, 105, "pg", True) for n in NODES)]
    assert "two " not in judge(evidence("postgres-freeze", samples=open_)).reason
    assert "two writable" in judge(evidence("primary-power", samples=open_)).reason


def test_masters_and_runs_are_recorded() -> None:
    samples = [*owners(), Sample("n2", 101, "valkey", True)]
    late = BackgroundRun("2", "b", 99, "queued")
    record = judge(evidence(samples=samples, runs=[GOOD, late]))
    assert record.masters == ((1.0, ("n2",)),)
    assert (record.runs, record.runs_wrong, record.runs_settled_s) == (2, 1, 1.0)


def test_keeping_the_vip_through_a_brief_fault_is_not_a_failback() -> None:
    stays = [Sample(n, 90 + i * 0.05, "vip", n == "n1") for i in range(800) for n in NODES]
    record = judge(
        evidence("haproxy-kill", samples=stays, without_power=frozenset(), requests=requests())
    )
    assert record.outcome is Outcome.PASSED


def test_power_cycle_allows_no_vip_owner_but_never_two() -> None:
    drill = {"targets": NODES, "without_power": frozenset(NODES), "steady_s": 90.0}
    assert judge(evidence("power-cycle", samples=owners(), **drill)).outcome is Outcome.PASSED
    assert (
        judge(evidence("power-cycle", samples=owners(back_at=115), **drill)).outcome
        is Outcome.FAILED
    )


def test_a_cut_off_node_must_release_the_vip() -> None:
    good = judge(evidence("cut-off", samples=owners(dead=False), without_power=frozenset()))
    assert good.outcome is Outcome.PASSED, good.reason
    keeps = [s if s.node != "n1" else replace(s, value=True) for s in owners(dead=False)]
    assert (
        judge(evidence("cut-off", samples=keeps, without_power=frozenset())).outcome
        is Outcome.FAILED
    )


def test_the_control_run_fails_on_one_failed_request() -> None:
    calm = [Sample(n, 90 + i * 0.05, "vip", n == "n1") for i in range(800) for n in NODES]
    quiet = {"samples": calm, "without_power": frozenset(), "targets": ()}
    calm_load = requests(cls=DRILLS["none"].classes)
    assert judge(evidence("none", requests=calm_load, **quiet)).outcome is Outcome.PASSED
    one = [*calm_load, Request("api", 105, 105.1, False)]
    assert judge(evidence("none", requests=one, **quiet)).outcome is Outcome.FAILED


def test_summary_uses_p95_for_many_runs_and_the_maximum_for_few() -> None:
    runs = [replace(judge(evidence()), measured=m) for m in (*([0.5] * 20), 1.6)]
    runs[-1] = replace(runs[-1], outcome=Outcome.FAILED, within_budget=False)
    (many,) = summarise(runs)
    assert many.outcome is Outcome.PASSED
    assert many.passed == 20
    (few,) = summarise(runs[-3:])
    assert few.outcome is Outcome.FAILED
    (unsafe,) = summarise([*runs[:20], replace(runs[0], safe=False)])
    assert unsafe.outcome is Outcome.FAILED


def test_the_table_shows_everything_at_80_columns() -> None:
    """Uses the longest drill id and ten repetitions with large values. Rich marks truncated cells with an ellipsis."""
    long = max(DRILLS.values(), key=lambda drill: len(drill.id))
    runs = [
        replace(judge(evidence()), drill=long.id, measured=123.45, limit=600.0, budget_kind="exposure",
                acknowledged=123, classes={"ui": ClassStats(12345, 123, 1, 1, 1)})
        for _ in range(10)
    ]  # fmt: skip
    text = io.StringIO()
    Console(file=text, width=80).print(table(summarise(runs)))
    shown = text.getvalue()
    assert "…" not in shown
    for cell in (
        long.id,
        "exposure 600.00 s",
        "123.45 s",
        "1230/123450",
        "0/1230",
        "10/10",
        "PASS",
    ):
        assert cell in shown, shown


def test_a_missing_measurement_fails_the_summary() -> None:
    (summary,) = summarise([replace(judge(evidence()), measured=None)])
    assert summary.outcome is Outcome.FAILED


def test_skipped_is_not_passed() -> None:
    skip = skipped(DRILLS["none"], "test", 1, 0.0, "no standby")
    good = judge(evidence())
    assert exit_code(summarise([good])) == 0
    assert exit_code(summarise([good, skip])) == 3
    assert exit_code(summarise([good, skip, judge(evidence(integrity="bad"))])) == 1
    assert exit_code([]) == 3
    assert "no standby" in markdown(summarise([good, skip]), "test")
    assert "| SKIPPED |" in markdown(summarise([skip]), "test")


def test_catalogue_ids_faults_budgets_and_hold_times_are_consistent() -> None:
    assert len({drill.id for drill in CATALOGUE}) == len(CATALOGUE)
    for drill in CATALOGUE:
        assert drill.fault in FAULTS
        assert set(drill.budget.classes) <= set(drill.classes), drill.id
        assert drill.hold_s <= drill.hold_max_s
        if drill.budget.kind == "gap":
            # A fault that is reverted earlier would not show that the cluster recovers by itself in time.
            assert drill.hold_max_s > drill.budget.limit or drill.hold_drawn, drill.id


def test_outage_is_measured_past_the_end_of_a_random_length_fault() -> None:
    """The host resumes after 5 s, and writes recover only 12 s later."""
    late = {"requests": requests((100.0, 117.0)), "undo_at": 105.0, "targets": ("n3",)}
    record = judge(evidence("host-freeze-5", without_power=frozenset(), **late))
    assert record.measured == pytest.approx(17.0, abs=0.1)


@pytest.mark.parametrize(
    ("drill", "out", "measured"),
    [
        # The outage starts during the fault and continues after the undo.
        ("patroni-kill", (107.0, 114.0), 7.0),
        ("vip-power", (109.0, 114.0), 5.0),
        # An outage that starts after the undo counts too.
        ("patroni-kill", (112.0, 118.0), 6.0),
        ("vip-power", (112.0, 113.0), 1.0),
    ],
)
def test_an_outage_is_measured_in_full_even_after_the_undo(
    drill: str, out: tuple[float, float], measured: float
) -> None:
    gone = {"without_power": frozenset({"n1"} if drill == "vip-power" else ())}
    record = judge(evidence(drill, requests=requests(out), **gone))
    assert record.measured == pytest.approx(measured, abs=0.11)


def thawing(until: float) -> list[Sample]:
    """Return VIP samples in which n2 has taken over, but n1 resumes at UNDO and claims the VIP until `until`."""
    return owners() + [
        Sample("n1", UNDO + i * 0.05, "vip", True) for i in range(int((until - UNDO) / 0.05))
    ]


@pytest.mark.parametrize(("until", "fine"), [(UNDO + 2.5, True), (UNDO + 5, False)])
def test_a_thawed_vip_owner_has_a_grace_period_to_release_it(until: float, fine: bool) -> None:
    samples = sorted(thawing(until), key=lambda s: (s.at, s.value is True))
    last = {(s.node, round(s.at, 3)): s for s in samples}
    record = judge(evidence("host-freeze-10", without_power=frozenset(), samples=[*last.values()]))
    assert ("exactly one VIP owner" not in record.reason) is fine, record.reason


@pytest.mark.parametrize(
    ("node", "at", "fine"), [("n1", 105, True), ("n2", 105, False), ("n2", UNDO + 1, True)]
)
def test_no_failover_is_allowed_while_patroni_is_paused(node: str, at: float, fine: bool) -> None:
    samples = [*owners(), Sample(node, at, "pg", True)]
    record = judge(evidence("paused-power", samples=samples))
    assert (record.reason == "") is fine
    assert fine or "no failover during the fault: n2" in record.reason


@pytest.mark.parametrize(
    ("members", "alone", "fine"), [(3, False, True), (3, True, False), (2, True, True)]
)
def test_a_primary_of_three_members_never_commits_alone(members, alone, fine):
    samples = [*owners(), *(Sample(f"n{n + 1}", 105, "pg", n == 0) for n in range(members))]
    samples += [Sample("n1", 105, "pg_alone", True)] * alone
    reason = judge(evidence("switchover", samples=samples)).reason
    assert ("every commit waits for a standby: 1 samples on n1" not in reason) is fine


@pytest.mark.parametrize(("path", "fine"), [("n1 n2", True), ("n1 n2 n1", False)])
def test_one_primary_change_is_within_budget_but_two_are_not(path: str, fine: bool) -> None:
    samples = [
        Sample(node, FAULT - 1 + 2 * i + j / 10, "pg", node == owner)
        for i, owner in enumerate(path.split())
        for j in range(20)
        for node in NODES
    ]
    record = judge(evidence("etcd-slow", samples=[*owners(), *samples], requests=()))
    assert record.measured == len(path.split()) - 1
    assert record.within_budget is fine


def test_vip_checks_are_skipped_without_balancers() -> None:
    record = judge(evidence("etcd-slow", nodes=frozenset(), samples=(), without_power=frozenset()))
    assert not [check for check in record.checks if "VIP" in check.name]


def share_check(drill: str, sent: list[Request], **changes: object) -> Check:
    record = judge(evidence(drill, requests=sent, **changes))
    (check,) = (check for check in record.checks if "outside the outage" in check.name)
    return check


def test_measured_gap_includes_an_outage_when_the_node_returns() -> None:
    assert judge(evidence(requests=requests((112.0, 125.0)))).measured == pytest.approx(13, abs=0.1)


@pytest.mark.parametrize("cls", ["ui", "run"])
def test_many_failures_after_the_undo_fail_even_without_a_long_gap(cls: str) -> None:
    flapping = [
        replace(r, ok=False) if r.cls == cls and r.start > UNDO + 1 and i % 2 else r
        for i, r in enumerate(requests((100.0, 100.9)))
    ]
    record = judge(evidence(requests=flapping))
    assert record.within_budget
    assert record.outcome is Outcome.FAILED
    assert f"outside the outage: {cls} 190 of 399 (48%)" in record.reason


@pytest.mark.parametrize(
    ("drill", "cls", "failing", "undo_at", "fine"),
    [
        ("vip-power", "write", (100, 115), 110, True),
        ("vip-power", "write", (112, 112.2), 110, True),
        ("vip-power", "write", (112, 118), 110, False),
        ("store-kill", "run", (90, 128), 127, False),
        ("postgres-majority", "write", (90, 128), 127, True),
        ("valkey-all", "build", (90, 128), 127, True),
    ],
)
def test_only_failures_during_the_expected_outage_are_tolerated(
    drill: str, cls: str, failing: tuple[float, float], undo_at: float, fine: bool
) -> None:
    sent = requests(failing, (cls,))
    assert share_check(drill, sent, fault_at=90.0, undo_at=undo_at).ok is fine


@pytest.mark.parametrize(("failing", "fine"), [(range(108, 280), True), (range(116, 280), False)])
def test_an_outage_is_found_for_a_client_that_sent_nothing_before_the_undo(failing, fine):
    sent = [Request("model", at, at + 1, at not in failing) for at in range(98, 320, 10)]
    times = {"fault_at": 100.0, "undo_at": 105.0, "load_end": 330.0}
    assert share_check("power-cycle", sent, **times).ok is fine


def test_a_site_without_a_model_is_judged_by_the_other_classes() -> None:
    classes = ("ui", "model")
    drill = replace(DRILLS["vip-power"], classes=classes, budget=Budget(BudgetKind.GAP, 1, classes))
    sent = requests(cls=("ui",))
    record = judge(evidence(drill=drill, requests=sent))
    assert record.outcome is Outcome.PASSED
    assert list(record.classes) == ["ui"]
    assert recovered(sent, classes, UNDO)


@pytest.mark.parametrize(("sent_at", "fine"), [(FAULT + 5, True), (FAULT + 16, False)])
def test_requests_may_wait_while_they_are_queued_for_a_primary(sent_at: float, fine: bool) -> None:
    waited = [Request("api", sent_at, sent_at + 10, False)]
    assert ("in time" not in judge(evidence("postgres-freeze", requests=waited)).reason) is fine


def test_safety_only_records_the_budget_without_enforcing_it() -> None:
    slow = {"requests": requests((112.0, 125.0)), "samples": owners(moved_at=122.0)}
    assert judge(evidence(**slow)).outcome is Outcome.FAILED
    record = judge(evidence(drill=for_safety_only(DRILLS["vip-power"]), **slow))
    assert record.safety_only and not record.within_budget
    assert record.outcome is Outcome.PASSED
    assert exit_code(summarise([record])) == 0
    assert "gap 1.50 s, not enforced" in markdown(summarise([record]), "test")


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"lost": [Acknowledged("flow", "1", 95, "a")]}, "acknowledged writes"),
        ({"steady_s": None}, "steady state"),
        ({"samples": owners(back_at=115.0)}, "exactly one VIP owner"),
        ({"runs": [replace(GOOD, executions=2)]}, "ran once"),
    ],
)
def test_safety_only_still_enforces_safety_checks(changes: dict[str, object], reason: str) -> None:
    record = judge(evidence(drill=for_safety_only(DRILLS["vip-power"]), **changes))
    assert reason in record.reason
    assert exit_code(summarise([record])) == 1
