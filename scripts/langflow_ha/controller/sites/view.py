"""What the nodes of both sites report, and the questions that plans and waits ask about it. Pure."""

from __future__ import annotations

from dataclasses import dataclass, field

from langflow_ha.node.site_guard.model import Member, Record, Release
from langflow_ha.node.site_guard.report import Report


@dataclass(frozen=True, slots=True)
class SiteView:
    """One site. `databases` are the names of all its database nodes; `errors` says why a node has no report."""

    name: str
    databases: tuple[str, ...]
    reports: dict[str, Report]
    errors: dict[str, str] = field(default_factory=dict)

    @property
    def record(self) -> Record | None:
        """The record in the site's etcd; None if that has no quorum."""
        records = (report.record for report in self.reports.values() if report.record)
        return max(records, key=lambda record: record.term, default=None)

    @property
    def mode(self) -> str:
        """The site's mode; "" if unknown."""
        return self.record.mode if self.record else ""

    @property
    def database_reports(self) -> dict[str, Report]:
        """The reports of the database nodes that answered."""
        return {name: self.reports[name] for name in self.databases if name in self.reports}

    @property
    def members(self) -> dict[str, Member]:
        """Patroni's status on each database node that answered."""
        return {name: report.member or Member() for name, report in self.database_reports.items()}

    @property
    def releases(self) -> tuple[Release, ...]:
        """What the LangFlow nodes that answered run."""
        return tuple(report.release for report in self.reports.values() if report.release)

    @property
    def serves(self) -> bool:
        """Tell whether a LangFlow is ready. Its unit is active only after it has answered."""
        return any(report.langflow == "active" for report in self.reports.values())

    def holder(self, role: str) -> str:
        """Return the node whose PostgreSQL has this role; "" if there is none."""
        return next((name for name, member in self.members.items() if member.role == role), "")

    def last_primary(self) -> str:
        """Return the node with the most advanced WAL position; "" if none has data."""
        ranks = {
            name: (len(data.history), "recovery" not in data.state, data.checkpoint)
            for name, report in self.database_reports.items()
            if (data := report.data)
        }
        return max(ranks, key=lambda name: ranks[name], default="")


def final_position(site: SiteView) -> int | None:
    """Return the last WAL record of a site whose servers have all stopped, the primary cleanly; None otherwise."""
    reports = site.database_reports
    if len(reports) < len(site.databases) or any(r.postgres_runs for r in reports.values()):
        return None
    last = reports[site.last_primary()].data if site.last_primary() else None
    return last.checkpoint if last and last.state == "shut down" else None


def has_everything(standby: SiteView, stopped: SiteView) -> bool:
    """Tell whether the standby leader has replayed the stopped site's shutdown checkpoint."""
    final, leader = final_position(stopped), standby.holder("standby_leader")
    return final is not None and bool(leader) and standby.members[leader].replayed > final


def streams(standby: SiteView, writer: SiteView) -> bool:
    """Tell whether the standby site has a leader, and all its members that answer stream on the writer's timeline."""
    return bool(standby.holder("standby_leader")) and not not_streaming(standby, writer)


def not_streaming(standby: SiteView, writer: SiteView) -> dict[str, Member]:
    """Return the standby site's members that do not stream on the writer's timeline."""
    primary = writer.holder("primary")
    timeline = writer.members[primary].timeline if primary else None
    return {n: m for n, m in standby.members.items() if not m.streaming or m.timeline != timeline}


def is_only_behind(standby: SiteView, writer: SiteView) -> bool:
    """Tell whether the writer is known to have all the WAL of the standby site."""
    primary = writer.holder("primary")
    target = writer.reports[primary].data
    if target is None or not can_rewind(standby, writer):
        return False
    ends = dict(enumerate((*target.history, writer.members[primary].received), start=1))
    return all(0 < m.received <= ends.get(m.timeline, 0) for m in standby.members.values())


def can_rewind(returning: SiteView, writer: SiteView) -> bool:
    """Tell whether every member's history is a prefix of the writer's.

    If the sites had failovers while apart, they reuse each other's timeline numbers, which Patroni takes for equal histories.
    """
    target = writer.reports[writer.holder("primary")].data
    return target is not None and all(
        report.data is not None
        and report.data.system == target.system
        and report.data.history == target.history[: len(report.data.history)]
        for report in returning.database_reports.values()
    )
