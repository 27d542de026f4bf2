"""The slowest upload decides the row of the file copy."""

import math

import pytest
from langflow_ha.dev.bench.site_files import judge


@pytest.mark.parametrize(("slowest", "met"), [(5.0, True), (5.1, False), (math.inf, False)])
def test_one_late_or_lost_file_misses_the_target(slowest, met):
    assert judge(0, [0.1, 0.1, slowest], 1.0).met is met
