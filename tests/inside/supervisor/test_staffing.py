import pytest
from langflow_ha.inside.supervisor.scoreboard import Role
from langflow_ha.inside.supervisor.staffing import Plan, WorkerState, plan

SPARE, SHARED, ISOLATED, RETIRED = Role
SERVING, READY = WorkerState(1, SHARED), WorkerState(2, SPARE)
UNFIT, BUSY = SERVING._replace(unfit=True), WorkerState(3, ISOLATED, busy=True)


@pytest.mark.parametrize(
    ("workers", "waiting", "roles", "start"),
    [
        ([], False, {}, SHARED),
        ([SERVING._replace(ready=False)], False, {}, None),
        ([SERVING], False, {}, SPARE),
        ([SERVING, READY], False, {}, None),
        ([READY._replace(ready=False)], False, {2: SHARED}, None),
        ([UNFIT, READY._replace(ready=False)], False, {}, None),
        ([UNFIT, READY], True, {1: RETIRED, 2: SHARED}, None),
        ([SERVING, READY, BUSY], True, {2: ISOLATED}, None),
        ([SERVING, READY, BUSY._replace(busy=False)], True, {}, None),
        ([SERVING, READY, BUSY, BUSY._replace(pid=4)], True, {}, None),
        ([SERVING, READY, BUSY._replace(unfit=True)], False, {3: RETIRED}, None),
    ],
)
def test_the_spare_goes_where_it_is_needed_most(workers, waiting, roles, start):
    assert plan(workers, shared=1, isolated=2, waiting=waiting) == Plan(roles, start, [])


def test_only_the_oldest_of_too_many_stalled_workers_is_killed():
    retired = [WorkerState(pid, RETIRED, stalled=pid > 10) for pid in range(10, 15)]
    assert plan([*retired, SERVING, READY], 1, 2, waiting=False).kill == [11]
