"""Planned switchovers lose nothing and need no rewind."""

from __future__ import annotations

import time

import pytest
from lab_pair import CLONED, REWOUND, Pair

pytestmark = pytest.mark.anyio


async def test_three_switchovers_and_back_lose_nothing_and_rewind_nothing(pair: Pair) -> None:
    began, (writer, _) = time.time(), await pair.states()
    for _ in range(3):
        await pair.drill("site-switchover", "--repeat=2")
    log = await pair.patroni_log(began)
    assert "promot" in log
    assert REWOUND not in log
    assert CLONED not in log
    assert (await pair.states())[0].name == writer.name
