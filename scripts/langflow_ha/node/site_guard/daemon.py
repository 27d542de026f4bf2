"""Main loop: gather, decide, act."""

from __future__ import annotations

import json
import ssl
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.prometheus import page
from langflow_ha.node.site_guard import act, database, gather, status
from langflow_ha.node.site_guard.config import RUNTIME, Config
from langflow_ha.node.site_guard.decide import Decision, Memory, acknowledged, decide
from langflow_ha.node.site_guard.model import FOLLOWING, OWN, WITNESS, WRITING, Register, Seen
from langflow_ha.node.site_guard.registers import patroni_settings, stores

STATUS = RUNTIME / "status.json"
_LEASE = RUNTIME / "acknowledged-at"
"""Lets a restarted guard keep its lease."""
_ROUND_SECONDS = 1.5


class Guard:
    """The guard of one node."""

    def __init__(self, config: Config) -> None:
        self._config = config
        self._stores = stores(config)
        self._pool = ThreadPoolExecutor(5)
        self._tls = ssl.create_default_context(cafile=config.tls.ca_file)
        self._writers = list(config.peer.databases)
        self._samples: tuple[status.Sample, ...] = ()
        self._memory = Memory()
        with suppress(OSError, ValueError):
            self._memory = Memory(acknowledged_at=float(_LEASE.read_text()))

    def step(self) -> str:
        """Run one round, and return a line that describes the site."""
        config, started = self._config, time.time()
        seen = self._gather()
        decision = decide(config, self._memory, seen, boottime(), time.time())
        # Fence first: the writes below may wait for timeouts.
        if config.has_database and act.control_database(config, decision):
            print(f"fenced PostgreSQL ({decision.fence}): {decision.record}")
        if decision.confirmed and not seen.confirmed:
            act.CONFIRMED.touch()
        elif seen.confirmed and not decision.confirmed:
            act.CONFIRMED.unlink(missing_ok=True)
        if decision.record:
            act.control_langflow(config, serves=decision.serves)
        may_write = decision.may_promote_until > boottime()
        document = status.document(config, seen, decision, time.time())
        write_atomically(STATUS, json.dumps(document))
        with suppress(OSError):  # a full disk must not stop the guard
            if decision.record and decision.record != seen.saved == gather.saved_record():
                print(f"new record: {decision.record}")
                act.save(decision.record)
            text = page(status.metrics(document, may_write=may_write)).decode()
            write_atomically(Path(config.metrics_file), text)
        self._memory = decision.memory
        self._write_all(seen, decision, started)
        waits = config.has_database and document["mode"] == WRITING and not may_write
        return f"{document['mode']}, writer {document['writer']}" + (", unconfirmed" * waits)

    def _gather(self) -> Seen:
        config, saved = self._config, gather.saved_record()
        # Read before etcd: a command confirms the node only after it has stored the record.
        confirmed = act.CONFIRMED.exists()
        reads = {place: self._pool.submit(store.read) for place, store in self._stores.items()}
        follows = config.has_database and saved is not None and saved.mode == FOLLOWING
        position = self._pool.submit(self._writer_position) if follows else None
        member = gather.member(config.address, self._tls) if config.has_database else None
        registers = {}
        for place, read in reads.items():
            with suppress(OSError):
                registers[place] = read.result()
        return Seen(registers, saved, confirmed, member, position.result() if position else None)

    def _writer_position(self) -> int | None:
        writer = gather.member(self._writers[0], self._tls)
        if writer.role == "primary":
            return writer.received
        self._writers.append(self._writers.pop(0))
        return None

    def _write_all(self, seen: Seen, decision: Decision, started: float) -> None:
        sent_at = boottime()
        jobs = {
            p: self._pool.submit(self._write, p, seen, decision, started) for p in seen.registers
        }
        for place, job in jobs.items():
            with suppress(OSError):
                if job.result():
                    self._memory = acknowledged(self._memory, place, sent_at)
        write_atomically(_LEASE, repr(self._memory.acknowledged_at))

    def _write(self, place: str, seen: Seen, decision: Decision, started: float) -> bool:
        """Make this round's write to one etcd. Return True if it was a heartbeat that succeeded."""
        store, register = self._stores[place], seen.registers[place]
        if record := decision.writes.get(place):
            # A grant or a promotion; other writes only pass on a record.
            new = record != decision.record
            if new and place != WITNESS:
                with suppress(subprocess.SubprocessError):
                    record = replace(record, fork_xid=database.oldest_transaction(self._config))
            if store.write(register, record, silent=new):
                print(f"stored in the {place} etcd: {record}")
            return False
        if place == OWN:
            self._publish(register, seen, started)
        return place in decision.heartbeat_to and store.beat(register)

    def _publish(self, own: Register, seen: Seen, started: float) -> None:
        config, store = self._config, self._stores[OWN]
        release = gather.release() if config.has_langflow else None
        if release and release != own.releases.get(config.node):
            store.publish_release(release)
        if own.record is None or seen.member is None:
            return
        # Patroni's first configuration lacks the slot, and the other site's members can change.
        if own.patroni and own.patroni != patroni_settings(config, own.patroni, own.record.mode):
            store.write(own, own.record)
        elif seen.member.role == "standby_leader":
            files_at = gather.files_copied_at()
            self._samples, progress = status.track(config, self._samples, seen, started, files_at)
            if progress != own.progress:
                store.publish_progress(own, progress)


def run(config: Config) -> None:
    """Run until SIGTERM or SIGINT."""
    guard = Guard(config)

    def step() -> str:
        next_round = boottime() + _ROUND_SECONDS
        line = guard.step()
        time.sleep(max(next_round - boottime(), 0.1))
        return line

    Loop().run(step, _ROUND_SECONDS)
