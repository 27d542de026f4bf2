"""A lagging process stores a burst before it executes it."""

import asyncio
import time

from langflow_ha.inside.queue import rate_limit


def seconds_held(submissions):
    own, held = rate_limit.ClaimRateLimit(), []
    for second in range(200):
        for _ in range(submissions(second)):
            own.submitted(second)
        held += [second] * own.senders_go_first(second)
    return held


def test_only_the_start_of_a_burst_holds_the_queue():
    assert seconds_held(lambda second: second % 2) == []
    assert seconds_held(lambda second: 100 * (second in (0, 100))) == [*range(8), *range(100, 108)]
    assert seconds_held(lambda second: 10) == list(range(45))


def test_a_burst_holds_the_next_claim_only_while_the_process_lags(monkeypatch):
    monkeypatch.setattr(rate_limit, "MAX_PAUSE_SECONDS", 0)
    monkeypatch.setattr(rate_limit, "MAX_LAG_SECONDS", -1)
    monkeypatch.setattr(rate_limit, "BURST_WINDOW_SECONDS", 600)

    async def main():
        own = rate_limit.ClaimRateLimit()
        for _ in range(10):
            own.submitted(time.monotonic())
        waiting = asyncio.create_task(own.wait())
        await asyncio.sleep(0.1)
        assert not waiting.done()
        monkeypatch.setattr(rate_limit, "MAX_LAG_SECONDS", 60)
        await asyncio.wait_for(waiting, 30)

    asyncio.run(main())
