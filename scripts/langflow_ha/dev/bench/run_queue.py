"""Measure the run queue with counted runs: a burst of webhooks, and the spread of background runs."""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.dev.bench.targets import Target
from langflow_ha.drills.model import Outcome, Record, Run
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import Runs, counted_runs
from langflow_ha.drills.session import logged_in, only_one

WEBHOOKS, SENDERS = 1000, 100
BATCH, BATCH_RUN_S = 30, 8
COOKIE_FACTOR = 1.25
"""Below the 1.5 that one more round of runs on a node would give."""
MOVE_S = 30.0
QUIET_S = 120.0
"""Runs count as lost when none has started or ended for this long."""
# Writing 5 to clear_refs resets the peak: proc_pid_clear_refs(5).
PEAK = """
for file in $(grep -ls '/langflow.service$' /proc/[0-9]*/cgroup); do
  process=${file%/cgroup}
  awk -v pid="${process#/proc/}" '/^VmHWM/ {peak = $2} /^VmRSS/ {print pid, $2, peak}' "$process/status"
  echo 5 > "$process/clear_refs"
done | sort -nk2 | tail -n1
"""


@dataclass(frozen=True, slots=True)
class Memory:
    """The resident memory of a node's largest LangFlow process."""

    pid: int
    mib: float
    peak_mib: float
    """Since the previous sample."""


@contextlib.asynccontextmanager
async def runs_of(site: Site) -> AsyncIterator[Runs]:
    """Yield the senders of a new user, while no drill can start."""
    with only_one(site):
        admin = await logged_in(site)
        try:
            async with counted_runs(site, admin) as runs:
                yield runs
        finally:
            await admin.close()


async def memory(site: Site, remote: Remote) -> list[Memory]:
    """Sample every LangFlow node; raises RemoteError."""
    found = []
    for node in site.nodes:
        if "langflow" in node.groups:
            done = await remote.run(node, PEAK)
            if not done.stdout.strip():
                raise RemoteError(f"{node.name} has no LangFlow process. {done.stderr}".strip())
            pid, kib, peak = map(int, done.stdout.split())
            found.append(Memory(pid, kib / 1024, peak / 1024))
    return found


async def burst(site: Site, remote: Remote, runs: Runs) -> list[Target]:
    """Send the burst of webhooks, and wait for their runs."""

    async def sender() -> None:
        for _ in range(WEBHOOKS // SENDERS):
            await runs.webhook(seconds=0)

    before = await memory(site, remote)
    await asyncio.gather(*(sender() for _ in range(SENDERS)))
    await runs.settle(QUIET_S)
    return judge_burst(runs.all, before, await memory(site, remote))


async def batch(runs: Runs, *, cookies: bool) -> list[Run]:
    """Send background runs one after another, so that each has the previous answer's cookies, and wait for them."""
    sent = [await runs.background(seconds=BATCH_RUN_S, cookies=cookies) for _ in range(BATCH)]
    await runs.settle(QUIET_S)
    return sent


def duration(runs: Sequence[Run]) -> float:
    """Return the seconds from the first request to the last end; infinity unless each run was accepted and ran once."""
    tally = count.tally(runs)
    if tally.finished < tally.sent or tally.twice:
        return math.inf
    return max(run.ends[0] for run in runs) - min(run.sent for run in runs)


def judge_burst(
    runs: Sequence[Run], before: Sequence[Memory], after: Sequence[Memory]
) -> list[Target]:
    """Compare a burst with its targets."""
    answered = max(run.replied or math.inf for run in runs) - min(run.sent for run in runs)
    restarted = sum(old.pid != new.pid for old, new in zip(before, after, strict=True))
    return [
        Target(
            f"{WEBHOOKS:,} webhooks, sent {SENDERS} at a time, are accepted and run once",
            f"{count.tally(runs)}; answered in {answered:.0f} s, finished in {duration(runs):.0f} s",
            math.isfinite(duration(runs)),
        ),
        Target(
            "the burst restarts no LangFlow",
            f"{restarted} restarted; peak memory of a process {max(m.peak_mib for m in after):.0f} MiB "
            f"(before: {max(m.mib for m in before):.0f} MiB)",
            not restarted,
        ),
    ]


def judge_spread(with_cookies: Sequence[Run], without: Sequence[Run]) -> Target:
    """Compare the two batches."""

    def text(runs: Sequence[Run]) -> str:
        nodes = sorted(Counter(node for run in runs for node in run.ran_on).items())
        return f"{duration(runs):.0f} s ({', '.join(f'{n} on {node}' for node, n in nodes)})"

    return Target(
        f"{BATCH} background runs of {BATCH_RUN_S} s take at most {COOKIE_FACTOR:g} times as long with cookies",
        f"{text(with_cookies)}; without cookies {text(without)}",
        duration(with_cookies) <= COOKIE_FACTOR * duration(without) < math.inf,
    )


def judge_move(records: Sequence[Record]) -> Target:
    """Compare the worst of the drills with the target. `records` must not be empty."""
    queued = [record.queued for record in records if record.queued]
    accepted, finished = sum(q.accepted for q in queued), sum(q.finished for q in queued)
    worst = max(
        r.queued.last_start_s if r.queued and r.queued.last_start_s is not None else math.inf
        for r in records
    )
    failed = sum(record.outcome is Outcome.FAILED for record in records)
    return Target(
        f"a node loses power: its queued runs start elsewhere within {MOVE_S:g} s",
        f"the last after {worst:.1f} s (worst of {len(records)}); {finished} of {accepted} finished"
        + f"; the drill failed in {failed}" * bool(failed),
        worst <= MOVE_S and finished == accepted,
    )
