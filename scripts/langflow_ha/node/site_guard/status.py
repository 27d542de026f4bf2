"""The standby's lag, the verdict "can switch sites now", and their metrics. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from langflow_ha.node.lib.prometheus import family, gauge
from langflow_ha.node.site_guard.config import Cluster, Config
from langflow_ha.node.site_guard.decide import Decision
from langflow_ha.node.site_guard.model import (
    ARMED,
    FOLLOWING,
    MODES,
    OWN,
    PEER,
    STOPPED,
    WITNESS,
    WRITING,
    Progress,
    Record,
    Register,
    Release,
    Seen,
)

UNKNOWN = "unknown"
_MOST_SAMPLES = 2000


@dataclass(frozen=True, slots=True)
class Sample:
    """The WAL position of the writer's primary at one time."""

    at: float
    position: int
    received: bool = False


def track(
    config: Config, samples: Sequence[Sample], seen: Seen, began: float, files_at: float | None
) -> tuple[tuple[Sample, ...], Progress]:
    """Return the samples that the standby leader has not replayed yet, and its progress.

    Lag is measured against the writer's position, because the time of the last replayed transaction makes an idle site look behind.
    """
    before = seen.registers[OWN].progress
    pending = [*samples, *([Sample(began, seen.writer_position)] if seen.writer_position else [])]
    received = seen.member.received if seen.member and seen.member.streaming else 0
    pending = [Sample(s.at, s.position, s.received or s.position <= received) for s in pending]
    # A standby whose replay is paused keeps receiving, but cannot be promoted.
    replayed = seen.member.replayed if seen.member else 0
    reached = {sample.at for sample in pending if sample.received and sample.position <= replayed}
    peer = seen.registers.get(PEER)
    progress = Progress(
        database_at=max(reached, default=before.database_at),
        files_at=max((at for at in (files_at, before.files_at) if at), default=None),
        writer_releases=releases(config.peer, peer) if peer else before.writer_releases,
    )
    left = [sample for sample in pending if sample.at not in reached]
    return tuple(left if len(left) < _MOST_SAMPLES else left[::2]), progress


def releases(cluster: Cluster, register: Register) -> tuple[Release, ...]:
    """Return the distinct releases on a site's LangFlow nodes."""
    found = (register.releases.get(name) for name in cluster.langflows)
    return tuple(dict.fromkeys(release for release in found if release))


def differences(
    names: Sequence[str], one: Sequence[Release], other: Sequence[Release], parts: Sequence[str]
) -> list[str]:
    """Return a sentence for each of `parts` (attributes of Release) in which two sites differ."""
    words = {"name": "releases", "version": "versions", "key": "secret keys"}
    found = []
    for part in parts:
        sides = [sorted({getattr(r, part) or "none" for r in site}) for site in (one, other)]
        if sides[0] != sides[1]:
            shown = (f"{n}: {', '.join(s) or UNKNOWN}" for n, s in zip(names, sides, strict=True))
            found.append(f"LangFlow's {words.get(part, part)} differ ({'; '.join(shown)})")
    return found


def _lags(progress: Progress, wall: float) -> list[float | None]:
    times = (progress.database_at, progress.files_at)
    return [None if at is None else round(max(wall - at, 0.0), 1) for at in times]


def _blockers(
    config: Config, record: Record, seen: Seen, lags: Sequence[float | None]
) -> Iterator[str]:
    own, peer = seen.registers.get(OWN), seen.registers.get(PEER)
    modes = {config.site.name: record.mode}
    if own is None:
        yield f"etcd of {config.site.name} has no quorum"
    if peer is None or peer.record is None:
        yield f"{config.peer.name} {'is not deployed yet' if peer else 'does not answer'}"
    else:
        modes[config.peer.name] = peer.record.mode
    for name, mode in modes.items():
        if name == record.writer and mode != WRITING:
            yield f"a switchover or failover has not finished ({name} is {mode})"
        elif name != record.writer and mode != FOLLOWING:
            yield f"{name} has not rejoined: run playbooks/site_rejoin.yml with its inventory"
    if own is None or peer is None or STOPPED in modes.values():
        return
    limits = (config.limits.switchover_database_lag, config.limits.switchover_files_lag)
    for what, lag, limit in zip(("database", "file"), lags, limits, strict=True):
        if lag is None or lag > limit:
            amount = UNKNOWN if lag is None else f"{lag:.0f} s"
            yield f"the {what} lag is {amount}, and the limit is {limit:g} s"
    names = (config.site.name, config.peer.name)
    here, there = releases(config.site, own), releases(config.peer, peer)
    yield from differences(names, here, there, ("name", "components", "key"))


def document(config: Config, seen: Seen, decision: Decision, wall: float) -> dict[str, Any]:
    """Return the content of status.json."""
    record = decision.record
    return {
        "at": wall,
        "site": config.site.name,
        "peer": config.peer.name,
        "writer": record.writer if record else "",
        "epoch": record.epoch if record else 0,
        "mode": record.mode if record else UNKNOWN,
        "database_role": seen.member.role if seen.member else "",
        "pair": _pair(config, record, seen, wall) if record and seen.member else None,
    }


def _pair(config: Config, record: Record, seen: Seen, wall: float) -> dict[str, Any]:
    peer, witness = seen.registers.get(PEER), seen.registers.get(WITNESS)
    standby = peer if record.writer == config.site.name else seen.registers.get(OWN)
    lags = _lags(standby.progress if standby else Progress(), wall)
    blockers = list(_blockers(config, record, seen, lags))
    armed = witness is None or (witness.record is not None and witness.record.term == record.term)
    return {
        "peer_mode": peer.record.mode if peer and peer.record else UNKNOWN,
        "database_lag_seconds": lags[0],
        "files_lag_seconds": lags[1],
        "automatic": record.kind == ARMED and armed,
        "witness_reachable": witness is not None if config.witness else None,
        "can_switch": not blockers,
        "because": blockers,
    }


def metrics(status: Mapping[str, Any], *, may_write: bool) -> Iterator[str]:
    """Yield the metrics for a status document."""
    mode, pair = status["mode"], status["pair"]
    yield from gauge(
        "site_standby",
        "1 while LangFlow is stopped because this site does not write.",
        int(mode not in (WRITING, UNKNOWN)),
    )
    modes = {name: name == mode for name in (*MODES, UNKNOWN)}
    yield from family("site_mode", "gauge", "1 for the site's current mode.", "mode", modes)
    yield from gauge("site_epoch", "Rises whenever the writer is named anew.", status["epoch"])
    yield from gauge("site_status_timestamp_seconds", "The guard's last round.", int(status["at"]))
    if pair is None:
        return
    for name, text, value in (
        ("peer_reachable", "1 if the other site's etcd answers.", pair["peer_mode"] != UNKNOWN),
        ("witness_reachable", "1 if the witness answers.", pair["witness_reachable"]),
        ("automatic", "1 if automatic failover is armed.", pair["automatic"]),
        ("can_switch", "1 if a switchover is possible now.", pair["can_switch"]),
        ("may_write", "1 if this node may run the primary.", may_write),
        ("database_lag_seconds", "Age of the standby's database.", pair["database_lag_seconds"]),
        ("files_lag_seconds", "Age of the standby's files.", pair["files_lag_seconds"]),
    ):
        if value is not None:
            yield from gauge(f"site_{name}", text, value)
