"""What the guards of two sites share through etcd, and what one guard observes. No I/O."""

from __future__ import annotations

from dataclasses import dataclass, field

WRITING = "writing"
DRAINING = "draining"
"""LangFlow is stopped for a switchover, and the database still has a primary."""
STOPPED = "stopped"
"""PostgreSQL is stopped and its data is left alone: in a switchover, or until a previous writer rejoins."""
FOLLOWING = "following"
"""Patroni runs a standby cluster."""
MODES = (WRITING, DRAINING, STOPPED, FOLLOWING)

MANUAL, SWITCHOVER, FAILOVER = "manual", "switchover", "failover"
ARMED = "armed"
"""Automatic failover is on, so the writer needs a lease."""
GRANTED = "granted"
"""The witness has granted this epoch to the standby site."""
DETACHED = "detached"
"""The writer was restored or paired again. The other site may have data that it lacks, and stops until its rejoin."""

OWN, PEER, WITNESS = "own", "peer", "witness"
"""The three etcd clusters."""


@dataclass(frozen=True, slots=True)
class Record:
    """Which site may write. The record with the highest epoch is the valid one."""

    epoch: int
    writer: str
    kind: str
    """How the epoch started: MANUAL, SWITCHOVER, FAILOVER, ARMED, GRANTED or DETACHED."""
    mode: str
    """The state of the site whose etcd holds this copy."""
    fork_xid: int = 0
    """The oldest transaction that the writer had not replayed when it was promoted; 0 if unknown."""

    @property
    def term(self) -> tuple[int, str]:
        """Return what orders records, and what is equal in all copies of one record."""
        return self.epoch, self.writer


def next_epoch(wall: float, *records: Record | None) -> int:
    """Return an epoch above all of `records`.

    It is at least the current time, so that the later of two forced promotions wins even if the sites could not see each other.
    """
    return max([int(wall), *(record.epoch + 1 for record in records if record)])


def granted_epoch(armed: Record) -> int:
    """Return the epoch of an automatic failover. It depends on no clock, so a disarm can outrank a grant unseen."""
    return armed.epoch + 1


@dataclass(frozen=True, slots=True)
class Release:
    """What a LangFlow node runs."""

    name: str
    """The version and the hash of its packages, as in `1.13.0-950b8e8f1da6`."""
    components: str
    key: str
    """A fingerprint of the key that encrypts stored credentials."""

    @property
    def version(self) -> str:
        """Return LangFlow's version, which decides the database schema."""
        return self.name.rpartition("-")[0]


@dataclass(frozen=True, slots=True)
class Progress:
    """How current the standby site is. Times are in seconds since 1970, or None if unknown."""

    database_at: float | None = None
    """The standby has every transaction that was committed before this time."""
    files_at: float | None = None
    writer_releases: tuple[Release, ...] = ()
    """Kept here, because a failover cannot ask the lost site."""


@dataclass(frozen=True, slots=True)
class Register:
    """The guards' keys in one etcd cluster, at one revision. A revision of 0 means that the key does not exist."""

    record: Record | None = None
    revision: int = 0
    heartbeat: int = 0
    """The revision of the key that the writing site's guards keep rewriting."""
    heartbeat_epoch: int = 0
    progress: Progress = Progress()
    releases: dict[str, Release] = field(default_factory=dict)
    patroni: dict[str, object] | None = None
    """Patroni's dynamic configuration; read only from the site's own etcd."""
    patroni_revision: int = 0
    unpaired: Record | None = None
    """The record with which the site last left a pair."""


@dataclass(frozen=True, slots=True)
class Member:
    """What Patroni reports about one database server."""

    role: str = ""
    """`primary`, `standby_leader` or `replica`; "" unless PostgreSQL runs."""
    state: str = ""
    """Patroni's name for the state, such as `creating replica`; "" if Patroni does not answer."""
    streaming: bool = False
    timeline: int = 0
    received: int = 0
    """WAL position in bytes. On a primary, the write position."""
    replayed: int = 0
    paused: bool = False


@dataclass(frozen=True, slots=True)
class Seen:
    """One round of observations. A register is missing if its etcd did not answer."""

    registers: dict[str, Register]
    saved: Record | None = None
    """This node's own copy of the record, for when etcd has no quorum."""
    confirmed: bool = False
    """Since it booted, this node has had proof that its site is still the writer."""
    member: Member | None = None
    """None on a node without a database."""
    writer_position: int | None = None
    """The WAL position of the other site's primary, if it has one that answers."""
