"""What a node reports to the controller during a switchover, failover or rejoin."""

from __future__ import annotations

import json
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.node.site_guard import database, gather, keep
from langflow_ha.node.site_guard.config import Config
from langflow_ha.node.site_guard.daemon import STATUS
from langflow_ha.node.site_guard.database import Data
from langflow_ha.node.site_guard.model import OWN, PEER, WITNESS, Member, Progress, Record, Release
from langflow_ha.node.site_guard.registers import stores

_FRESH_SECONDS = 15


@dataclass(frozen=True, slots=True)
class Report:
    """One node's view. None means: not on this node, or no answer."""

    at: float
    record: Record | None
    """From the site's etcd."""
    progress: Progress
    guard_epoch: int = 0
    """The epoch that this node's guard acts on; 0 if the guard is not running."""
    because: tuple[str, ...] = ()
    """The guard's reasons against a switchover."""
    release: Release | None = None
    langflow: str = ""
    """The unit's state."""
    member: Member | None = None
    postgres_runs: bool = False
    copying: bool = False
    """A rewind or clone is in progress."""
    data: Data | None = None
    kept: tuple[int, ...] = ()
    """The epochs for which this node has kept the previous writer's data."""
    has_witness: bool = False
    witness_record: Record | None = None
    witness_heartbeat: int = 0
    peer_record: Record | None = None
    peer_primary: str = ""
    """The address of the other site's primary."""


def _copying() -> bool:
    for file in Path("/proc").glob("[0-9]*/comm"):
        with suppress(OSError):
            if file.read_text().strip() in ("pg_rewind", "pg_basebackup"):
                return True
    return False


def report(config: Config, *, beyond: bool) -> Report:
    """Observe the node now. `beyond` also asks the other site and the witness, which takes seconds if they are lost."""
    tls = ssl.create_default_context(cafile=config.tls.ca_file)
    beyond = beyond and config.has_database
    registers = {}
    guard: dict[str, Any] = {}
    with ThreadPoolExecutor(8) as pool:
        queried = {place: s for place, s in stores(config).items() if beyond or place == OWN}
        reads = {place: pool.submit(store.read_any) for place, store in queried.items()}
        peers = {a: pool.submit(gather.member, a, tls) for a in config.peer.databases if beyond}
        member = gather.member(config.address, tls) if config.has_database else None
        for place, read in reads.items():
            with suppress(OSError):
                registers[place] = read.result()
    with suppress(OSError):
        status = json.loads(STATUS.read_bytes())
        guard = status if time.time() - status["at"] < _FRESH_SECONDS else {}
    own, peer, witness = (registers.get(place) for place in (OWN, PEER, WITNESS))
    # Before the control file is read, so that the file of a stopped server is final.
    runs = gather.postgres_runs(config)
    return Report(
        at=time.time(),
        record=own.record if own else None,
        progress=own.progress if own else Progress(),
        guard_epoch=guard.get("epoch", 0),
        because=tuple((guard.get("pair") or {}).get("because", ())),
        release=gather.release() if config.has_langflow else None,
        langflow=gather.langflow_state() if config.has_langflow else "",
        member=member,
        postgres_runs=runs,
        copying=_copying(),
        data=database.inspect(config) if config.has_database else None,
        kept=tuple(int(file.parent.name) for file in keep.KEPT.glob("[0-9]*/report.json")),
        has_witness=bool(config.witness),
        witness_record=witness.record if witness else None,
        witness_heartbeat=witness.heartbeat if witness else 0,
        peer_record=peer.record if peer else None,
        peer_primary=next((a for a, job in peers.items() if job.result().role == "primary"), ""),
    )
