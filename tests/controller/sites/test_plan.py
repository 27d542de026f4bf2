"""Plans resume from every state that an interruption can leave, and refuse what would lose data."""

from dataclasses import replace

import pytest
from langflow_ha.controller.sites import plan
from langflow_ha.controller.sites.plan import RefusedError, Step
from langflow_ha.controller.sites.view import SiteView, has_everything
from langflow_ha.node.site_guard.database import Data
from langflow_ha.node.site_guard.model import (
    DRAINING,
    FAILOVER,
    FOLLOWING,
    MANUAL,
    STOPPED,
    SWITCHOVER,
    WRITING,
    Member,
    Progress,
    Record,
    Release,
)
from langflow_ha.node.site_guard.report import Report

RELEASE = Release("1.13.0-abc", "", "k1")
DATA = Data("7001", "in production", 500, (100,))
FIRST = Record(1, "north", MANUAL, WRITING)
SWITCHED = Record(2, "south", SWITCHOVER, WRITING)
FAILED_OVER = Record(2, "south", FAILOVER, WRITING)
ROLES = {
    WRITING: ("primary", "replica"),
    DRAINING: ("primary", "replica"),
    FOLLOWING: ("standby_leader", "replica"),
    STOPPED: ("", ""),
}


def site(name, record, mode, *, streaming=True, **changes):
    names = (f"{name[0]}1", f"{name[0]}2")
    reports = {
        node: replace(
            Report(
                at=100.0,
                record=replace(record, mode=mode),
                progress=Progress(97.0, 40.0, (RELEASE,)),
                guard_epoch=record.epoch,
                release=RELEASE,
                langflow="active" if mode == WRITING else "inactive",
                member=Member(role, streaming=streaming, timeline=2, replayed=500),
                postgres_runs=bool(role),
                data=DATA,
            ),
            **changes,
        )
        for node, role in zip(names, ROLES[mode], strict=True)
    }
    return SiteView(name, names, reports)


STANDBY = site("south", FIRST, FOLLOWING)
WRITER = site("north", FIRST, WRITING)
LOST = SiteView("north", ("n1", "n2"), {}, {"n1": "timed out", "n2": "timed out"})


@pytest.mark.parametrize(
    ("south", "north", "first"),
    [
        (STANDBY, WRITER, Step.DRAIN),
        (STANDBY, site("north", FIRST, DRAINING), Step.DRAIN),
        (STANDBY, site("north", FIRST, STOPPED), Step.COPY_FILES),
        (STANDBY, site("north", SWITCHED, FOLLOWING), Step.PROMOTE),
        (site("south", SWITCHED, FOLLOWING), site("north", SWITCHED, FOLLOWING), Step.PROMOTE),
        (
            site("south", SWITCHED, WRITING, langflow="activating"),
            site("north", SWITCHED, FOLLOWING),
            Step.SERVE,
        ),
        (site("south", SWITCHED, WRITING), site("north", SWITCHED, FOLLOWING), None),
    ],
)
def test_an_interrupted_switchover_resumes_at_the_right_step(south, north, first):
    assert next(iter(plan.switchover(south, north).steps), None) == first


def test_a_switchover_to_the_stopped_writer_cancels():
    assert plan.switchover(site("north", FIRST, STOPPED), STANDBY).steps == (
        Step.PROMOTE,
        Step.SERVE,
    )


@pytest.mark.parametrize(
    ("here", "there", "text"),
    [
        (
            site("south", FIRST, FOLLOWING, because=("the database lag is 40 s",)),
            WRITER,
            "lag is 40 s",
        ),
        (STANDBY, LOST, "north does not answer: timed out"),
        (STANDBY, replace(WRITER, errors={"n2": "no route"}), "n2 does not answer"),
        (STANDBY, site("north", FIRST, WRITING, guard_epoch=0), "guard of n1 is not running"),
        (
            site("north", FAILED_OVER, STOPPED),
            site("south", FAILED_OVER, WRITING),
            "site_rejoin.yml",
        ),
    ],
)
def test_a_switchover_is_refused_when_either_site_is_not_ready(here, there, text):
    with pytest.raises(RefusedError, match=text):
        plan.switchover(here, there)


@pytest.mark.parametrize(
    ("state", "checkpoint", "runs", "complete"),
    [
        ("shut down", 400, False, True),
        ("shut down", 500, False, False),
        ("in production", 400, False, False),
        ("shut down", 400, True, False),
    ],
)
def test_standby_is_caught_up_only_past_the_writers_shutdown_checkpoint(
    state, checkpoint, runs, complete
):
    data = replace(DATA, state=state, checkpoint=checkpoint)
    stopped = site("north", FIRST, STOPPED, data=data, postgres_runs=runs)
    assert has_everything(STANDBY, stopped) is complete


def test_a_failover_needs_nothing_from_the_lost_site_and_shows_the_loss():
    todo = plan.failover(STANDBY, LOST, witness_hears_it=False)
    assert todo.steps == (Step.CLAIM, Step.FENCE, Step.PROMOTE, Step.SERVE, Step.LIST_MISSING_FILES)
    assert todo.notes == (
        "Rows that north stored in the last 3 s may be lost.",
        "Files that north stored in the last 60 s may be lost.",
    )


@pytest.mark.parametrize(
    ("here", "there", "heard", "text"),
    [
        (STANDBY, WRITER, False, "north still writes"),
        (site("south", FIRST, FOLLOWING, peer_primary="198.18.0.11"), LOST, False, "still writes"),
        (STANDBY, LOST, True, "the witness receives its heartbeats"),
        (
            site("south", FIRST, FOLLOWING, release=replace(RELEASE, name="1.12.8-abc")),
            LOST,
            False,
            "versions differ",
        ),
    ],
)
def test_a_failover_is_refused_if_the_writer_is_alive_or_versions_differ(here, there, heard, text):
    with pytest.raises(RefusedError, match=text):
        plan.failover(here, there, witness_hears_it=heard)


@pytest.mark.parametrize(
    ("data", "steps"),
    [
        (DATA, (Step.KEEP, Step.REWIND)),
        (replace(DATA, history=(100, 450)), (Step.KEEP, Step.CLONE)),
        (replace(DATA, system="7002"), (Step.KEEP, Step.CLONE)),
        (None, (Step.CLONE,)),
    ],
    ids=["common history", "same timeline number", "another cluster", "already discarded"],
)
def test_rejoin_keeps_a_copy_first_and_rewinds_only_a_common_history(data, steps):
    writer = site("south", FAILED_OVER, WRITING, data=replace(DATA, history=(100, 400)))
    returning = site("north", FAILED_OVER, STOPPED, data=data)
    assert plan.rejoin(returning, writer).steps == (*steps, Step.AWAIT_REJOIN)


def test_rejoin_refuses_the_writer_and_an_incomplete_site():
    with pytest.raises(RefusedError, match="north is the writer"):
        plan.rejoin(WRITER, STANDBY)
    partial = replace(site("north", FAILED_OVER, STOPPED), errors={"n2": "no route"})
    with pytest.raises(RefusedError, match="n2 does not answer"):
        plan.rejoin(partial, site("south", FAILED_OVER, WRITING))
