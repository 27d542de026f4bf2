"""The changes that site.yml and the controller make to a site's record. Each raises `Refused` or `OSError`."""

from __future__ import annotations

import fcntl
import json
import sys
import time
from contextlib import suppress
from dataclasses import replace

from langflow_ha.node.lib import strict
from langflow_ha.node.site_guard import act, database, gather, keep
from langflow_ha.node.site_guard.config import RUNTIME, Config
from langflow_ha.node.site_guard.decide import adopted
from langflow_ha.node.site_guard.model import (
    ARMED,
    DETACHED,
    FOLLOWING,
    MANUAL,
    OWN,
    PEER,
    STOPPED,
    WITNESS,
    WRITING,
    Record,
    Register,
    granted_epoch,
    next_epoch,
)
from langflow_ha.node.site_guard.registers import Store, stores

_TRIES = 5
"""The guards may rewrite a record, unchanged, between a read and a write."""
_STOP_SECONDS = 60


class Refused(Exception):  # noqa: N818
    """The site is not in the state that the command needs."""


def first_record(
    config: Config, own: Register, peer: Record | None, *, has_data: bool, writes: bool = False
) -> Record:
    """Return the record of a site that has none. `writes`: it has a running primary. Pure."""
    site, other = config.site.name, config.peer.name
    last = own.unpaired
    if last and has_data and (peer is None or peer.term <= last.term):
        if config.first_writer != site and not (peer and peer.writer == site):
            raise Refused(
                f"first_writing_site is {other}, but {site} wrote last. Set it to {site}."
            )
        # Not the current time, which would override a failover that this site has not heard of.
        return replace(last, epoch=last.epoch + 1, kind=DETACHED)
    if peer and peer.writer == site:
        if not has_data:
            raise Refused(
                f"{other} follows {site}, which has no database. Run playbooks/site_failover.yml with the inventory of {other} first."
            )
        return replace(peer, mode=WRITING)
    if peer and config.first_writer == site and not has_data:
        raise Refused(f"first_writing_site is {site}, but {other} writes now. Set it to {other}.")
    if config.first_writer == site and not peer:
        return Record(1, site, MANUAL, WRITING)
    if peer is None:
        raise Refused(
            f"{other} is the first_writing_site, but does not answer. Run site.yml with its inventory first."
        )
    if has_data and "standby_cluster" not in (own.patroni or {}):
        if peer.epoch == 1:
            raise Refused(
                f"{site} has a database of its own, which following {other} would replace. Deploy the standby site on empty nodes."
            )
        if writes or config.first_writer == site:
            raise Refused(
                f"{site} has a database of its own, but {other} is recorded as the writer. To keep the data of"
                f" {site}, deploy {other} on empty nodes. To keep that of {other}, make it the first_writing_site,"
                f" and stop Patroni at {site} before you run this again."
            )
        return replace(peer, mode=STOPPED)
    return replace(peer, mode=FOLLOWING)


def initialize(config: Config) -> bool:
    """Give the site its first record, and tell whether it had none."""
    places = stores(config)
    own = places[OWN].read_any()
    if own.record and own.record.kind == ARMED and not config.witness:
        raise Refused(
            "Automatic failover is armed. Run `langflow-ha sites disarm` before you remove the witness."
        )
    if own.record:
        return False
    record = gather.saved_record()
    if record is None:
        peer = None
        with suppress(OSError):
            peer = places[PEER].read_any().record
        if peer is None and gather.SAVED.exists():
            # The damaged record may have said that the other site has taken over.
            raise Refused(
                f"{gather.SAVED} is damaged, and {config.peer.name} gives no record. Run the playbook again when it answers."
                f" If {config.peer.name} is permanently lost, move the file away first."
            )
        writes = "primary" in gather.roles(config, config.site).values()
        has_data = writes or database.inspect(config) is not None
        record = first_record(config, own, peer, has_data=has_data, writes=writes)
    if not places[OWN].write(own, record):
        raise Refused("The site's record changed meanwhile. Run the playbook again.")
    if record.epoch == 1 and record.mode == WRITING and gather.saved_record() is None:
        act.CONFIRMED.touch()
    return True


def leave(config: Config, *, check: bool) -> None:
    """Make the writing site a single site again. `check` only refuses."""
    store = Store(config, config.site.etcd, own=True)
    own = store.read_any()
    if own.record and (own.record.mode != WRITING or own.record.kind == ARMED):
        raise Refused(
            f"peer_inventory is not set, but {config.site.name} is {own.record.mode} ({own.record.kind}). Set it again. Only the writing"
            " site can become a single site, and only after `langflow-ha sites disarm`."
        )
    if own.record and config.has_database and not act.CONFIRMED.exists():
        raise Refused(
            f"{config.site.name} cannot tell whether {config.peer.name} has taken over. Set peer_inventory again."
            f" If {config.peer.name} is lost, run playbooks/site_failover.yml first."
        )
    if not check and not store.forget(own):
        raise Refused("The site's record changed meanwhile. Run the playbook again.")


def change(config: Config, expected: tuple[int, str], record: Record, *, clone: bool) -> None:
    """Replace the record if it still has the `expected` epoch and mode."""
    store = Store(config, config.site.etcd, own=True)
    if expected[1] == FOLLOWING and record.mode == WRITING:
        record = replace(record, fork_xid=database.oldest_transaction(config))
    for _ in range(_TRIES):
        own = store.read_any()
        if own.record is None or (own.record.epoch, own.record.mode) != expected:
            raise Refused(
                f"The record of {config.site.name} changed meanwhile. Is another command running?"
            )
        if store.write(own, record, clone=clone):
            if record.mode == WRITING:
                act.CONFIRMED.touch()
            return
    raise Refused(f"The record of {config.site.name} keeps changing.")


def end_lease(config: Config, kind: str = MANUAL) -> None:
    """Start an epoch of the writer without automatic failover.

    An armed writer may give up its lease only after the witness or the standby site has the new record. At the
    witness, it rules out a grant. At the standby site, it outranks a grant that the site has not stored yet.
    """
    places, site = stores(config), config.site.name
    own = places[OWN].read_any()
    others = {}
    for place in (WITNESS, PEER) if config.witness else (PEER,):
        with suppress(OSError):
            others[place] = places[place].read_any()
    records = [register.record for register in (own, *others.values()) if register.record]
    if own.record is None or max(records, key=lambda record: record.term).writer != site:
        raise Refused(f"{site} is not the writing site. See `langflow-ha status`.")
    reaches_standby = PEER in others and others[PEER].record is not None
    if own.record.kind == ARMED and WITNESS not in others and not reaches_standby:
        raise Refused(
            f"{site} reaches neither the witness nor {config.peer.name}, which may take over. If {config.peer.name}"
            f" is lost, run playbooks/site_failover.yml with the inventory of {site}."
        )
    # A silent or unpaired site may have been promoted by an operator, and that epoch must stay the higher one.
    at_least = max(time.time(), granted_epoch(own.record) + 1) if reaches_standby else 0
    epoch = next_epoch(at_least, *records)
    fork_xid = 0 if kind == DETACHED else own.record.fork_xid
    record = Record(epoch, site, kind, own.record.mode, fork_xid)
    for place, before in (others | {OWN: own}).items():
        if before.record is None:
            continue
        copy = adopted(config.peer.name, before.record, record) if place == PEER else record
        if not places[place].write(before, copy):
            # A guard may have been quicker to pass the record on.
            stored = places[place].read_any().record
            if stored is None or stored.term != record.term:
                raise Refused(f"The record in the {place} etcd changed meanwhile. Try again.")


def detach(config: Config) -> None:
    """Stop the standby site before a restore, so that Patroni does not rewind it. A silent one stops on its return."""
    if "primary" in gather.roles(config, config.peer).values():
        raise Refused(f"{config.peer.name} has a primary. Restore there.")
    end_lease(config, DETACHED)
    deadline = time.monotonic() + _STOP_SECONDS
    while running := gather.roles(config, config.peer):
        if time.monotonic() > deadline:
            raise Refused(
                f"PostgreSQL at {config.peer.name} still runs on {', '.join(running)}, and would be rewound."
                " Start langflow-ha-site or stop Patroni there, and try again."
            )
        time.sleep(1)


def fence(record: Record) -> None:
    """Notify this node's guard of a newer record. This needs no etcd."""
    saved = gather.saved_record()
    if saved is None or saved.term < record.term:
        act.save(replace(record, mode=STOPPED))


def arm(config: Config, record: Record) -> None:
    """Give the witness the writer's record, which lets the standby take over automatically."""
    store = stores(config)[WITNESS]
    witness = store.read_any()
    if witness.record and witness.record.term > record.term:
        raise Refused(f"The witness has a newer record: {witness.record}")
    if not store.write(witness, record):
        raise Refused("The witness's record changed meanwhile.")


def disarm(config: Config) -> None:
    """Empty the witness, so that a later switchover or rejoin does not arm it again."""
    store = stores(config)[WITNESS]
    store.forget(store.read_any())


def _require_stopped(config: Config) -> None:
    record = Store(config, config.site.etcd, own=True).read_any().record
    if record is None or record.mode != STOPPED or record.writer == config.site.name:
        raise Refused(f"{config.site.name} is not waiting to rejoin.")
    if gather.postgres_runs(config):
        raise Refused("PostgreSQL is still running.")


def keep_once(config: Config, epoch: int, fork_xid: int) -> str:
    """Keep the previous writer's data unless that is done, and return the report as JSON."""
    # An interrupted controller can leave the previous command running.
    with (RUNTIME / "keep.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        report = keep.report_file(epoch)
        with suppress(FileNotFoundError, strict.ConfigError):
            return json.dumps(strict.read_json(report))
        _require_stopped(config)
        if report.exists():
            # The dumps beside a torn report may be torn too.
            aside = report.parent.rename(keep.KEPT / f"damaged-{epoch}-{int(time.time())}")
            print(f"{report} is damaged. That copy is kept as {aside}.", file=sys.stderr)
        return json.dumps(keep.keep(config, epoch, fork_xid))


def discard(config: Config) -> None:
    """Remove this member's data, so that it is cloned."""
    _require_stopped(config)
    database.discard(config)
