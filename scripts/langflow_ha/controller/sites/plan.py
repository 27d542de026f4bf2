"""The steps that remain for a switchover, failover or rejoin, from the sites' present state. Pure.

Because a plan depends on nothing else, an interrupted command resumes when it is run again.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from enum import Enum

from langflow_ha.controller.sites.view import SiteView, can_rewind, streams
from langflow_ha.node.site_guard.model import (
    ARMED,
    DETACHED,
    DRAINING,
    FOLLOWING,
    STOPPED,
    SWITCHOVER,
    WRITING,
    Record,
)
from langflow_ha.node.site_guard.status import differences


class RefusedError(Exception):
    """The command must not run. Nothing has been changed."""


class Step(Enum):
    """A step and its description. `here` is the site that the inventory names."""

    DRAIN = "Stop LangFlow at {there}, after its requests and executing runs"
    COPY_FILES = "Copy the last files to {here}"
    STOP_DATABASE = "Stop PostgreSQL at {there}, and wait until {here} has replayed everything"
    HAND_OVER = "Make {there} a standby site"
    CLAIM = "Record {here} as the writer, so that {there} cannot write again"
    FENCE = "Stop whatever answers at {there}"
    PROMOTE = "Let PostgreSQL at {here} accept writes"
    SERVE = "Wait until LangFlow at {here} is ready"
    LIST_MISSING_FILES = "List the files that did not reach {here}"
    AWAIT_STANDBY = "Wait until {there} streams from {here}"
    KEEP = "Keep a copy of the databases, and of the rows and files that only {here} has"
    REWIND = "Make {here} follow {there}: rewind, or clone if that fails"
    CLONE = "Replace the database at {here} with a clone of {there}"
    AWAIT_REJOIN = "Wait until {here} streams from {there}, and clone if it cannot"
    ARM = "Arm automatic failover"
    DISARM = "Disarm automatic failover"


@dataclass(frozen=True, slots=True)
class Plan:
    """Steps, and what the operator should know before confirming them."""

    steps: tuple[Step, ...]
    notes: tuple[str, ...] = field(default=())


def _refuse(reasons: Iterable[str]) -> None:
    if found := list(dict.fromkeys(reasons)):
        raise RefusedError("; ".join(found))


def _record(site: SiteView) -> Record:
    if site.record is None:
        why = (
            "; ".join(site.errors.values())
            or "its etcd has no quorum, or site.yml has not paired it"
        )
        raise RefusedError(f"{site.name} does not answer: {why}")
    return site.record


def _missing(site: SiteView) -> list[str]:
    """Return what keeps a site from being stopped or checked as a whole."""
    found = [f"{name} does not answer: {error}" for name, error in site.errors.items()]
    found += [
        f"the site guard of {n} is not running"
        for n, r in site.reports.items()
        if not r.guard_epoch
    ]
    paused = any(member.paused for member in site.members.values())
    return found + [f"Patroni is paused at {site.name}"] * paused


def _leaderless(site: SiteView) -> list[str]:
    found = site.mode == FOLLOWING and not site.holder("standby_leader")
    paused = any(member.paused for member in site.members.values())
    return [f"{site.name} has no standby leader"] * found + [
        f"Patroni is paused at {site.name}"
    ] * paused


def roles(here: SiteView, there: SiteView) -> tuple[SiteView, SiteView]:
    """Return the writing site and the other one."""
    newest = max(_record(here), _record(there), key=lambda record: record.term)
    return (here, there) if newest.writer == here.name else (there, here)


def known_writer(here: SiteView, there: SiteView) -> SiteView:
    """Return the writing site, even if the other one is lost."""
    for site, other in ((here, there), (there, here)):
        if other.record is None and site.record and site.record.writer == site.name:
            return site
    return roles(here, there)[0]


def _follows(standby: SiteView, writer: SiteView) -> bool:
    """Tell whether a site follows, and is not about to stop for a restore that it has not heard of yet."""
    own, newest = _record(standby), _record(writer)
    return own.mode == FOLLOWING and (newest.kind != DETACHED or own.term == newest.term)


def _has_witness(*sites: SiteView) -> bool:
    return all(report.has_witness for site in sites for report in site.reports.values())


def _is_armed(writer: SiteView) -> bool:
    record = _record(writer)
    at_witness = (report.witness_record for report in writer.reports.values())
    return record.kind == ARMED and any(r and r.term == record.term for r in at_witness)


def switchover(here: SiteView, there: SiteView) -> Plan:
    """Plan a switchover to `here`."""
    writer, _ = roles(here, there)
    # A pair that was armed is armed again; the switchover's own record has replaced that fact at the witness.
    witnessed = any(report.witness_record for report in here.reports.values())
    arm_again = (Step.ARM,) if witnessed and _has_witness(here, there) else ()
    finish = (Step.PROMOTE, Step.SERVE, Step.AWAIT_STANDBY, *arm_again)
    if writer is here:
        if here.mode in (DRAINING, STOPPED):
            return Plan(finish[:2], (f"This cancels the unfinished switchover to {there.name}.",))
        if here.mode == FOLLOWING:
            if there.mode != FOLLOWING:
                raise RefusedError(
                    f"a failover to {here.name} has not finished: run playbooks/site_failover.yml"
                )
            return Plan(finish)
        unfinished = _record(here).kind == SWITCHOVER and there.mode == FOLLOWING
        settled = here.serves and streams(there, here) and not arm_again
        return Plan(
            finish[1:] if unfinished and not settled else (), (f"{here.name} is the writer.",)
        )
    if not _follows(here, there):
        raise RefusedError(
            f"{here.name} is not a standby site: run playbooks/site_rejoin.yml with its inventory"
        )
    if there.mode == FOLLOWING:
        raise RefusedError(
            f"{there.name} is about to be promoted: finish that command with its inventory"
        )
    _refuse([*_missing(there), *_leaderless(here)])
    if there.mode == WRITING:
        leader = here.reports[here.holder("standby_leader")]
        _refuse(leader.because if leader.guard_epoch else _missing(here))
    steps = (Step.DRAIN, Step.COPY_FILES, Step.STOP_DATABASE, Step.HAND_OVER, *finish)
    return Plan(steps[1:] if there.mode == STOPPED else steps)


def still_writes(here: SiteView, there: SiteView) -> list[str]:
    """Return the evidence that `there` has a primary."""
    seen = [there.holder("primary"), *(report.peer_primary for report in here.reports.values())]
    primary = next((name for name in seen if name), "")
    return [f"{there.name} still writes ({primary} is a primary)"] if primary else []


def failover(here: SiteView, there: SiteView, *, witness_hears_it: bool) -> Plan:
    """Plan to make `here` write without `there`. `witness_hears_it`: new heartbeats arrive at the witness."""
    record = _record(here)
    is_writer = record.writer == here.name
    if is_writer and record.mode == WRITING and here.holder("primary"):
        if not here.serves:
            return Plan((Step.SERVE, Step.LIST_MISSING_FILES), (f"{here.name} is the writer.",))
        hint = f"`langflow-ha-site-files missing` on {here.holder('primary')} lists the files that it lacks."
        return Plan((), (f"{here.name} is the writer.", hint))
    reached = there.record or any(report.peer_record for report in here.reports.values())
    evidence = still_writes(here, there)
    if witness_hears_it and not reached and not is_writer:
        evidence.append(f"{there.name} is cut off but alive (the witness receives its heartbeats)")
    if evidence:
        raise RefusedError(
            f"{evidence[0]}. Use playbooks/site_switchover.yml, or power it off first"
        )
    _refuse(_leaderless(here))
    if not here.last_primary() and not is_writer:
        raise RefusedError(f"{here.name} has no database, because its clone has not finished")
    steps = (Step.CLAIM, Step.FENCE, Step.PROMOTE, Step.SERVE)
    if record.mode != FOLLOWING:
        lost = f"If {there.name} has taken over meanwhile, everything that it wrote since is lost."
        return Plan(steps, (lost,))
    leader = here.reports[here.holder("standby_leader")]
    progress = leader.progress
    if progress.writer_releases:
        names = (here.name, there.name)
        found = differences(names, here.releases, progress.writer_releases, ("version", "key"))
        _refuse(f"{text}: run site.yml with the inventory of {here.name} first" for text in found)
    losses = (
        f"{what} that {there.name} stored "
        + (f"in the last {max(leader.at - at, 0):.0f} s" if at else "since an unknown time")
        + " may be lost."
        for what, at in (("Rows", progress.database_at), ("Files", progress.files_at))
    )
    return Plan((*steps, Step.LIST_MISSING_FILES), tuple(losses))


def rejoin(here: SiteView, there: SiteView) -> Plan:
    """Plan to make `here` a standby of `there`."""
    writer, _ = roles(here, there)
    if writer is here:
        raise RefusedError(
            f"{here.name} is the writer: run this with the inventory of {there.name}"
        )
    if there.mode != WRITING or not there.holder("primary"):
        raise RefusedError(f"{there.name} has no primary to follow")
    was_witnessed = any(report.witness_record for report in there.reports.values())
    needs_arming = was_witnessed and _has_witness(here, there) and not _is_armed(there)
    arm_again = (Step.ARM,) if needs_arming else ()
    if _follows(here, there) and streams(here, there):
        return Plan(arm_again, (f"{here.name} streams from {there.name}.",))
    # A node that returned later would be rewound without a copy.
    _refuse(_missing(here))
    if _follows(here, there):
        return Plan((Step.AWAIT_REJOIN, *arm_again))
    keep = (Step.KEEP,) if here.last_primary() else ()
    # A rewind needs the WAL back to the fork, which a restore can put days in the past.
    rewinds = can_rewind(here, there) and _record(there).kind != DETACHED
    follow = Step.REWIND if rewinds else Step.CLONE
    return Plan((*keep, follow, Step.AWAIT_REJOIN, *arm_again))


def arm(here: SiteView, there: SiteView) -> Plan:
    """Plan to turn automatic failover on."""
    writer, standby = roles(here, there)
    _refuse([*_missing(here), *_missing(there)])
    if not _has_witness(here, there):
        raise RefusedError(
            "not all nodes know the witness: add the group witness to both inventories, and run site.yml with each"
        )
    if _is_armed(writer):
        return Plan((), ("Automatic failover is armed.",))
    if writer.mode != WRITING or not _follows(standby, writer):
        raise RefusedError(
            f"{writer.name} is {writer.mode} and {standby.name} is {standby.mode}: finish the switchover or rejoin first"
        )
    # The lease starts before the witness can renew it.
    _refuse(
        f"{node} does not reach etcd at {standby.name}"
        for node, report in writer.database_reports.items()
        if not report.peer_record
    )
    return Plan((Step.ARM,))


def disarm(here: SiteView, there: SiteView) -> Plan:
    """Plan to turn automatic failover off."""
    armed = _record(known_writer(here, there)).kind == ARMED
    return Plan((Step.DISARM,)) if armed else Plan((), ("Automatic failover is not armed.",))
