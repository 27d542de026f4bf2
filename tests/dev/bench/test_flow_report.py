"""The target of the flow report's benchmark."""

import pytest
from langflow_ha.dev.bench.flow_report import Cost, judge


@pytest.mark.parametrize(
    ("large", "met"),
    [
        (Cost(10_000, 100, 410, "10000 fine"), True),
        (Cost(10_000, 201, 410, "10000 fine"), False),
        (Cost(10_000, 100, 450, "10000 fine"), False),
        (Cost(10_000, 100, 410, "10000 not checked"), False),
    ],
)
def test_time_memory_and_unchecked_flows_each_miss_the_target(large: Cost, met: bool) -> None:
    assert judge(Cost(1_000, 20, 400, "1000 fine"), large).met is met
