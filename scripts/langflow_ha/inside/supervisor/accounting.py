"""Charge a worker's CPU time, memory and stalls to its runs, and decide which are careless. Pure.

The master samples a few times a second, as a profiler does. A thread is charged for an interval only if it worked for
the same run at both ends. An interval with a first import counts as progress and is charged to nobody: each process
needs that once.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from langflow_ha.inside.config.settings import MIB, Limits
from langflow_ha.inside.supervisor.scoreboard import Activity, Phase

STALL_SECONDS = 1.5
"""A run that stops the event loop for this long is isolated."""
UNEXPLAINED_SECONDS = 5.0
"""A worker whose event loop stops for this long is replaced, even without a suspect."""
HELPER_SECONDS = 30.0
"""LangFlow blocks its loop while a helper thread asks the database. A failover must not isolate every such flow."""
THREAD_SECONDS = 3.0
"""The CPU time of one call in a thread. Such a thread slows every request, because they share the interpreter."""
FROZEN_SECONDS = 20.0
"""How long a worker's other runs wait for those that stop its event loop, by the clock."""
MEMORY_SHARE = 0.25
TRANSITION_SECONDS = 900.0
"""For a worker's start, and for its stop after the wait for its runs. Both take seconds on an idle node."""


class Thread(NamedTuple):
    """`state` is the letter in /proc."""

    activity: Activity | None
    cpu: float
    state: str


class Sample(NamedTuple):
    """A worker at one moment. `threads` has the event loop's, under the ID `pid`, and those with an activity."""

    pid: int
    callbacks: int
    imports: int
    cpu: float
    memory: int
    threads: Mapping[int, Thread]


class Usage(NamedTuple):
    """What one run has used. `baseline` is the worker's memory when the run was first seen."""

    activity: Activity
    baseline: int
    cpu: float = 0.0
    memory: float = 0.0
    unseen: float = 0.0


class Finding(NamedTuple):
    """A careless run. With a `limit`, it has to end."""

    activity: Activity
    cause: str
    limit: str = ""
    final: bool = True
    """It would end in the same way in a process of its own."""

    @property
    def message(self) -> str:
        where = f' in the component "{self.activity.component}"' if self.activity.component else ""
        hint = "" if self.final else " The flow's next run has a process to itself."
        return f"The run was ended{where}, because it {self.limit}.{hint}"


@dataclass(frozen=True)
class Account:
    """What one worker and its runs have used."""

    last: Sample | None = None
    usage: Mapping[str, Usage] = field(default_factory=dict)
    calls: Mapping[int, float] = field(default_factory=dict)
    """For each thread, the CPU time of its current call."""
    stalled: float = 0.0
    """Seconds since the event loop made progress, without the time spent waiting for a CPU."""
    stalled_cpu: float = 0.0
    helped: float = 0.0
    """The value of `stalled` when the loop's run was last seen with a helper thread."""
    frozen: float = 0.0
    """The length of this stall by the clock, without the time in which it may have waited for the database."""
    frozen_before: float = 0.0
    """The same for all earlier stalls that a run has caused since the worker was retired."""
    still: float = 0.0
    """Seconds by the clock since the event loop made progress."""

    @property
    def waits_briefly(self) -> bool:
        """Stock components wait on the event loop for a slow server. That is no reason to isolate their flow."""
        return self.stalled < UNEXPLAINED_SECONDS and self.stalled_cpu < self.stalled / 2

    @property
    def blocked(self) -> bool:
        """Whether the event loop has stopped, although nobody has suspended the process."""
        return self.stalled >= STALL_SECONDS and self.silent

    @property
    def silent(self) -> bool:
        """Whether it may miss heartbeats. At a low priority on a busy node, a lease ends before it counts as blocked."""
        suspended = self.last and self.last.threads[self.last.pid].state in "Tt"
        return self.still >= STALL_SECONDS and not suspended


def add_sample(
    account: Account, now: Sample, seconds: float, *, alone: bool, database_up: bool = True
) -> Account:
    """Add a sample. `alone` says that the worker takes no other work, so its busiest run pays for everything."""
    if not (before := account.last):
        return Account(now)
    importing = now.imports != before.imports
    moving = importing or now.callbacks != before.callbacks
    spent, calls = {}, {}
    for id_, thread in now.threads.items():
        earlier = before.threads.get(id_)
        if not (earlier and earlier.activity and thread.activity):
            continue
        if earlier.activity.key == thread.activity.key:
            spent[id_] = 0.0 if importing else thread.cpu - earlier.cpu
        if earlier.activity == thread.activity and not (moving and id_ == now.pid):
            calls[id_] = account.calls.get(id_, 0.0) + spent[id_]
    usage = _charge(account.usage, before, now, spent, seconds, alone and not importing)
    if moving:
        frozen = account.frozen_before + account.frozen * bool(stalled_by(account))
        return Account(now, usage, calls, frozen_before=frozen * alone)
    cpu = now.cpu - before.cpu
    runnable = any(thread.state == "R" for thread in now.threads.values())
    stalled = account.stalled + (min(cpu, seconds) if runnable else seconds)
    loop = now.threads[now.pid].activity
    same_run = [
        t for t in now.threads.values() if loop and t.activity and t.activity.key == loop.key
    ]
    helped = stalled if len(same_run) > 1 else account.helped
    # A thread that waits for the interpreter or for a server is runnable now and then, but uses next to no CPU.
    computing = runnable and account.stalled_cpu + cpu >= stalled / 2
    frozen = account.frozen + seconds * (computing or (database_up and bool(stalled_by(account))))
    stalled_cpu, still = account.stalled_cpu + cpu, account.still + seconds
    return Account(
        now, usage, calls, stalled, stalled_cpu, helped, frozen, account.frozen_before, still
    )


def _charge(
    earlier: Mapping[str, Usage],
    before: Sample,
    now: Sample,
    spent: Mapping[int, float],
    seconds: float,
    alone: bool,
) -> dict[str, Usage]:
    """Divide the worker's CPU time and growth by the CPU time that each thread has `spent`."""
    cpu, growth = now.cpu - before.cpu, now.memory - before.memory
    imported = growth if now.imports != before.imports else 0
    usage = {
        key: used._replace(unseen=used.unseen + seconds, baseline=used.baseline + imported)
        for key, used in earlier.items()
        if used.unseen < (600 if used.cpu > 1 or used.memory > 16 * MIB else 10)
    }
    shares = []
    for id_, thread in now.threads.items():
        if activity := thread.activity:
            used = usage.get(activity.key) or Usage(activity, before.memory + imported)
            # Between two components, the last one is the best lead.
            activity = activity._replace(component=activity.component or used.activity.component)
            usage[activity.key] = used._replace(activity=activity, unseen=0.0)
            shares.append((min(1.0, spent.get(id_, 0.0) / max(cpu, 0.01)), activity.key))
    for share, key in [(1.0, max(shares)[1])] if alone and shares else shares:
        used = usage[key]
        grown = now.memory - used.baseline
        memory = grown if alone else min(used.memory + share * growth, grown)
        usage[key] = used._replace(cpu=used.cpu + share * cpu, memory=max(memory, 0))
    return usage


def stalled_by(account: Account) -> Activity | None:
    """Return the run that keeps the event loop from running, if there is evidence."""
    if not (sample := account.last) or not account.blocked:
        return None
    if account.stalled_cpu >= account.stalled / 2:
        # The loop may have lost the interpreter in the middle of an innocent callback.
        id_ = max(account.calls, key=account.calls.__getitem__, default=0)
        return (
            sample.threads[id_].activity
            if id_ and account.calls[id_] >= account.stalled / 2
            else None
        )
    loop = sample.threads[sample.pid]
    # A process that waits for a disk or a share is in the state D.
    if not loop.activity or loop.state != "S":
        return None
    # A sample can fall between two helpers, or just after the last one.
    by_itself = account.stalled - account.helped >= STALL_SECONDS
    return loop.activity if by_itself or account.stalled >= HELPER_SECONDS else None


def beside(others: Iterable[Account], limits: Limits) -> Limits:
    """Lower the memory limit beside other workers' runs, so that all fit into one and a half limits."""
    used = [run.memory for other in others for run in other.usage.values() if run.unseen < 2]
    large = sum(memory >= MEMORY_SHARE * limits.memory for memory in used)
    room = max(1.5 * limits.memory / max(2, large + 1), 1.5 * limits.memory - sum(used))
    return replace(limits, memory=int(min(limits.memory, room)))


def findings(account: Account, limits: Limits, *, others_wait: bool = False) -> Iterator[Finding]:
    """Yield the worst finding for each run that is at work now."""
    threads = account.last.threads if account.last else {}
    stalling, seen = stalled_by(account), set()
    for id_ in sorted(threads, key=lambda id_: -account.calls.get(id_, 0.0)):
        if not (activity := threads[id_].activity) or activity.key in seen:
            continue
        seen.add(activity.key)
        used, call = (
            account.usage.get(activity.key) or Usage(activity, 0),
            account.calls.get(id_, 0.0),
        )
        activity = activity._replace(component=activity.component or used.activity.component)
        stalls = stalling is not None and stalling.key == activity.key
        if used.memory >= limits.memory:
            limit = (
                f"needed over {limits.memory // MIB} MiB of memory (langflow_run_memory_megabytes)"
            )
            yield Finding(activity, "memory", limit)
        elif call >= limits.component_cpu:
            limit = f"computed for over {limits.component_cpu:g} s at once (langflow_component_cpu_seconds)"
            yield Finding(activity, "cpu", limit)
        elif used.cpu >= limits.run_cpu:
            limit = f"used over {limits.run_cpu:g} s of CPU time (langflow_run_cpu_seconds)"
            yield Finding(activity, "cpu", limit)
        elif stalls and account.stalled >= limits.blocked:
            limit = f"blocked its process for over {limits.blocked:g} s (langflow_worker_timeout)"
            yield Finding(activity, "blocked", limit)
        elif stalls and others_wait and account.frozen_before + account.frozen >= FROZEN_SECONDS:
            limit = f"froze a process whose other runs had waited for {FROZEN_SECONDS:g} s"
            yield Finding(activity, "blocked", limit, final=False)
        elif stalls:
            yield Finding(activity, "blocked")
        elif used.memory >= MEMORY_SHARE * limits.memory:
            yield Finding(activity, "memory")
        elif call >= THREAD_SECONDS:
            yield Finding(activity, "cpu")


def hung(account: Account, limits: Limits) -> bool:
    """Tell whether a worker has to be killed although no run is to blame."""
    spent = account.stalled >= limits.blocked or account.stalled_cpu >= 2 * limits.component_cpu
    return spent and not stalled_by(account)


def overdue(phase: Phase, seconds: float, stop_seconds: float) -> bool:
    """Tell whether a worker has to be killed after so long in one phase. Its event loop may well be running."""
    if phase is Phase.STOPPING:
        return seconds >= stop_seconds + TRANSITION_SECONDS
    return phase is Phase.STARTING and seconds >= TRANSITION_SECONDS


def allowed_growth(limits: Limits, workers: int, *, unit_is_large: bool) -> int:
    """Return by how much a worker may outgrow its start. A large unit is restarted unless its workers give memory back."""
    return 128 * MIB if unit_is_large else max(512 * MIB, limits.memory // workers)


def suspects(account: Account, activities: list[Activity], *, killed: bool) -> list[Finding]:
    """Evaluate a worker that has died with these activities. SIGKILL comes from an operator, or for want of memory."""
    # A thread can still be logging for a component that has finished, so the latest one counts.
    by_run = {
        activity.key: activity
        for activity in sorted(activities, key=lambda activity: activity.number)
    }
    if not killed:
        return [Finding(activity, "crash", "crashed its process") for activity in by_run.values()]
    largest = max(account.usage.values(), key=lambda used: used.memory, default=None)
    if largest and largest.memory >= 128 * MIB and largest.unseen < 2:
        return [
            Finding(largest.activity, "memory", "used up the node's memory (langflow_memory_max)")
        ]
    return []
