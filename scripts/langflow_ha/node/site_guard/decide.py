"""Decide whether this site may write, and whether the standby takes over. Pure.

The writer's guards write a heartbeat into the other site's etcd and the witness's. A write succeeds only while that etcd holds the writer's
record, so it acknowledges the record. With automatic failover armed, two writers are impossible because:

- a database node of the writer needs an acknowledgement that is at most `lease` seconds old;
- the standby replaces the record at the witness only after `silence` seconds without a heartbeat there, in a transaction that fails if one
  arrives meanwhile;
- it then replaces its own record, and is promoted only after `silence` seconds without a heartbeat in its own etcd.

Each guard measures these times on its own monotonic clock. A restart of the standby's guard only lengthens the wait.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from langflow_ha.node.site_guard.config import Config
from langflow_ha.node.site_guard.model import (
    ARMED,
    DETACHED,
    DRAINING,
    FOLLOWING,
    GRANTED,
    MANUAL,
    OWN,
    PEER,
    STOPPED,
    WITNESS,
    WRITING,
    Record,
    Seen,
    granted_epoch,
)

PERMIT_SECONDS = 20.0
"""A permit expires, so that a dead guard permits nothing."""
QUORUM_LOSS_SECONDS = 60.0
"""After this long without etcd, the site may have been declared lost, and a standby server needs a new confirmation."""
REPLICAS_FIRST_SECONDS = 4.0
"""In a switchover the primary stops this much later than its replicas, so that none of them is promoted."""
FENCED_SECONDS = 15.0
"""LangFlow stops when no database node has had a lease for this long, so that DNS drops the site."""
STOP, KILL = "stop", "kill"


@dataclass(frozen=True, slots=True)
class Memory:
    """What a guard remembers between rounds. Times are on its monotonic clock."""

    acknowledged_at: float = float("-inf")
    """When this node sent its last successful heartbeat to the other site or the witness."""
    heartbeats: dict[str, tuple[int, float]] = field(default_factory=dict)
    """For each etcd: the heartbeat's revision, and when this guard first saw it."""
    quorum_at: float | None = None
    stopped_at: float | None = None


@dataclass(frozen=True, slots=True)
class Decision:
    """What the guard does after one round of observations."""

    memory: Memory
    record: Record | None = None
    """This site's valid record."""
    serves: bool = False
    """Whether LangFlow should run."""
    confirmed: bool = False
    writes: dict[str, Record] = field(default_factory=dict)
    """Records to store. Each write must fail if that etcd's record or, for a grant, its heartbeat has changed."""
    heartbeat_to: tuple[str, ...] = ()
    may_promote_until: float = 0.0
    may_start_until: float = 0.0
    fence: str = ""
    """STOP or KILL if PostgreSQL must not run on this node."""
    may_rewind_until: float | None = None
    """None at the writing site, where a rewind needs no permit."""


def decide(config: Config, before: Memory, seen: Seen, now: float, wall: float) -> Decision:
    """Return the decision at the monotonic time `now`, which must be read after the observations."""
    memory = _note(before, seen, now)
    record = valid_record(config, seen)
    if record is None:
        return Decision(memory)
    fenced = record.kind == ARMED and silence(memory, seen, OWN, now) >= FENCED_SECONDS
    serves = record.mode == WRITING and not fenced
    if seen.member is None:
        return Decision(memory, record, serves)
    writer = record.writer == config.site.name
    stopped_at = now if memory.stopped_at is None else memory.stopped_at
    memory = replace(memory, stopped_at=stopped_at if record.mode == STOPPED else None)
    writes = _writes(config, memory, seen, record, now, wall)
    promoted = record.mode == FOLLOWING and OWN in writes and writes[OWN].mode == WRITING
    confirmed = writer and (promoted or _confirmed(before, memory, seen, record, now))

    lease_end = memory.acknowledged_at + config.limits.lease if record.kind == ARMED else None
    may_write = confirmed and record.mode in (WRITING, DRAINING)
    permit = min(now + PERMIT_SECONDS, now + PERMIT_SECONDS if lease_end is None else lease_end)
    may_promote_until = permit if may_write else 0.0

    fence = ""
    if record.mode == STOPPED:
        waits = seen.member.role == "primary" and now - stopped_at < REPLICAS_FIRST_SECONDS
        fence = KILL if not writer else "" if waits else STOP
    if writer and record.mode != FOLLOWING and lease_end is not None and now >= lease_end:
        fence = KILL

    sends_heartbeat = writer and record.mode != FOLLOWING
    # Only the writer's record tells a failover there from a restore, after which this site has the newer data.
    may_rewind = record.mode == FOLLOWING and not writer and _holds(seen, PEER, record)
    return Decision(
        memory,
        record,
        serves,
        confirmed,
        writes,
        heartbeat_to=tuple(
            place
            for place in seen.registers
            if sends_heartbeat
            and _holds(seen, place, record)
            and (place != OWN or (confirmed and permit > now))
        ),
        may_promote_until=may_promote_until,
        may_start_until=now + PERMIT_SECONDS if record.mode == FOLLOWING else may_promote_until,
        fence=fence,
        may_rewind_until=None if sends_heartbeat else now + PERMIT_SECONDS if may_rewind else 0.0,
    )


def valid_record(config: Config, seen: Seen) -> Record | None:
    """Return this site's record, or its version of a newer one. None until the site has been initialized."""
    own = seen.registers[OWN].record if OWN in seen.registers else None
    current = own or seen.saved
    if current is None:
        return None
    others = [register.record for register in seen.registers.values() if register.record]
    newest = max([current, *others, seen.saved or current], key=lambda record: record.term)
    if newest.term != current.term:
        return adopted(config.site.name, current, newest)
    peer = seen.registers[PEER].record if PEER in seen.registers else None
    rejoined = current.kind == DETACHED and peer == replace(current, mode=FOLLOWING)
    return replace(current, kind=MANUAL) if rejoined else current


def adopted(site: str, current: Record, newer: Record) -> Record:
    """Return a site's version of a newer record."""
    # A previous writer does not follow automatically: that would rewind the writes that only it has.
    follows = current.mode == FOLLOWING and newer.kind != DETACHED
    keeps_mode = follows or newer.writer == site == current.writer
    return replace(newer, mode=current.mode if keeps_mode else STOPPED)


def silence(memory: Memory, seen: Seen, place: str, now: float) -> float:
    """Return for how long an etcd is known to have had no heartbeat; 0 if it does not answer."""
    return now - memory.heartbeats[place][1] if place in seen.registers else 0.0


def _note(memory: Memory, seen: Seen, now: float) -> Memory:
    heartbeats = dict(memory.heartbeats)
    for place, register in seen.registers.items():
        if place not in heartbeats or heartbeats[place][0] != register.heartbeat:
            heartbeats[place] = register.heartbeat, now
    quorum_at = now if OWN in seen.registers or memory.quorum_at is None else memory.quorum_at
    return replace(memory, heartbeats=heartbeats, quorum_at=quorum_at)


def _holds(seen: Seen, place: str, record: Record) -> bool:
    stored = seen.registers[place].record if place in seen.registers else None
    return stored is not None and stored.term == record.term


def _confirmed(before: Memory, memory: Memory, seen: Seen, record: Record, now: float) -> bool:
    """Tell whether the site has proof that it was not replaced while this node was down."""
    if seen.member and seen.member.role == "primary":
        return True
    if now - memory.acknowledged_at < PERMIT_SECONDS:
        return True
    own = seen.registers.get(OWN)
    if own is None:
        return seen.confirmed and now - (memory.quorum_at or now) < QUORUM_LOSS_SECONDS
    # Only confirmed guards with a lease write this heartbeat, so a new one shows that the site has kept running.
    new_heartbeat = OWN in before.heartbeats and before.heartbeats[OWN][0] != own.heartbeat
    return seen.confirmed or (new_heartbeat and own.heartbeat_epoch == record.epoch)


def _writes(
    config: Config, memory: Memory, seen: Seen, record: Record, now: float, wall: float
) -> dict[str, Record]:
    writes = {}
    own, witness = seen.registers.get(OWN), seen.registers.get(WITNESS)
    if own and own.record != record:
        writes[OWN] = record
    # Only the controller arms the witness, once every guard of the writer keeps to the lease.
    if witness and witness.record and witness.record.term < record.term and record.kind != ARMED:
        writes[WITNESS] = record
    leads = seen.member is not None and seen.member.role == "standby_leader"
    if writes or own is None or record.mode != FOLLOWING or not leads:
        return writes
    if silence(memory, seen, OWN, now) < config.limits.silence:
        return writes
    if record.writer == config.site.name:
        return {OWN: replace(record, mode=WRITING)} if record.kind == GRANTED else {}
    if (
        record.kind == ARMED
        and _holds(seen, WITNESS, record)
        and silence(memory, seen, WITNESS, now) >= config.limits.silence
        and not promotion_blocker(config, memory, seen, now, wall)
    ):
        return {WITNESS: Record(granted_epoch(record), config.site.name, GRANTED, FOLLOWING)}
    return {}


def promotion_blocker(config: Config, memory: Memory, seen: Seen, now: float, wall: float) -> str:
    """Return why an automatic failover would do harm; "" if it would not."""
    own = seen.registers[OWN]
    last_heartbeat = wall - min(silence(memory, seen, place, now) for place in (OWN, WITNESS))
    complete = own.progress.database_at
    if complete is None or last_heartbeat - complete > config.limits.automatic_loss:
        return f"it could lose more than {config.limits.automatic_loss:g} s of writes"
    copied = own.progress.files_at
    if copied is None or last_heartbeat - copied > config.limits.switchover_files_lag:
        return f"it could lose more than {config.limits.switchover_files_lag:g} s of files"
    here = {(r.version, r.key) for n, r in own.releases.items() if n in config.site.langflows}
    if here != {(r.version, r.key) for r in own.progress.writer_releases}:
        return "the sites have different LangFlow versions or keys"
    return ""


def acknowledged(memory: Memory, place: str, sent_at: float) -> Memory:
    """Return the memory after a heartbeat to `place` succeeded."""
    return replace(memory, acknowledged_at=sent_at) if place in (PEER, WITNESS) else memory
