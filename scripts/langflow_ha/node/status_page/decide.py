"""Pure functions that turn node reports into the page's content.

`langflow_ha.node.cluster_status.decide` decides whether a failover is possible and what blocks it. This module only arranges the result.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, TypeVar

from langflow_ha.node.cluster_status.decide import (
    CERTIFICATE_WARNING_DAYS,
    LAG_WARNING_BYTES,
    backup_warnings,
    conflicts,
    losses,
    silent,
    suspended,
    unmet_requirements,
    waiting_writes,
)
from langflow_ha.node.cluster_status.model import Admission, ClusterView, NodeStatus
from langflow_ha.node.cluster_status.report import cluster_view, drills, node_status, traffic
from langflow_ha.node.cluster_status.sites import is_standby
from langflow_ha.node.cluster_status.words import age, slots, tenant_facts
from langflow_ha.node.lib import lost_runs
from langflow_ha.node.lib.probing.checks import PEER
from langflow_ha.node.status_page.config import Config
from langflow_ha.node.status_page.model import (
    Alert,
    Alerting,
    Answer,
    Chip,
    Event,
    Layer,
    Level,
    Loss,
    Page,
)
from langflow_ha.node.status_page.sentences import sentence

MOST_EVENTS = 30
ALWAYS_FIRES = "LangflowDeadMansSwitch"
_SEVERITIES = ("critical", "page", "error", "warning", "info", "none")
_PATH = re.compile(r"(?<![\w:/.])/(?:[\w.@+-]+/)+([\w.@+-]*)")

V = TypeVar("V")


def page(config: Config, answers: Mapping[str, Answer], alerting: Alerting, at: float) -> Page:
    """Return the page's content at time `at` (seconds since the epoch)."""
    groups = {member.name: frozenset(member.groups) for member in config.nodes}
    answers = {
        name: readable(name, groups[name], without_paths(answers[name]), at) for name in groups
    }
    cluster = cluster_view(config.site, config.vips, groups, answers, at)
    nodes = cluster.nodes
    open_now = unmet_requirements(nodes, nodes) + waiting_writes(nodes)
    return Page(
        cluster=cluster,
        served_by=config.node,
        addresses={member.name: member.address for member in config.nodes},
        service=service(cluster),
        broken=bool(open_now),
        wrong=(
            *unresponsive_messages(nodes, answers),
            *open_now,
            *conflicts(nodes),
            *suspended(nodes),
        ),
        losses=grouped(losses(nodes)),
        layers=(*layers(cluster), *_lost_runs(answers)),
        events=events(answers),
        alerting=replace(alerting, error=without_paths(alerting.error)),
    )


def readable(name: str, groups: frozenset[str], answer: Answer, at: float) -> Answer:
    """Return the report, or an error text if it is malformed, so that one bad report cannot break the page."""
    if isinstance(answer, dict):
        if isinstance(rows := answer.get("drills"), list):
            answer = {**answer, "drills": list(filter(_is_drill, rows))}
        try:
            node_status(name, groups, answer, datetime.fromtimestamp(at, UTC))
            traffic({name: answer})
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            return f"its report cannot be read ({error!r}); it may run another release of the kit"
    return answer


def _is_drill(row: object) -> bool:
    """Return whether a drill's record is complete. A power cut can truncate the file, which says nothing about the node's health."""
    try:
        for drill in drills([{"drills": [row]}]):
            datetime.fromtimestamp(drill.at, UTC)
    except (AttributeError, KeyError, OSError, OverflowError, TypeError, ValueError):
        return False
    return True


def without_paths(value: V) -> V:
    """Return the value with absolute paths in its strings reduced to file names."""
    found: Any = value
    if isinstance(found, str):
        return _PATH.sub(r"\1", found)  # type: ignore[return-value]
    if isinstance(found, Mapping):
        return {without_paths(k): without_paths(v) for k, v in found.items()}  # type: ignore[return-value]
    if isinstance(found, list | tuple):
        return type(found)(without_paths(item) for item in found)  # type: ignore[return-value]
    return value


def service(cluster: ClusterView) -> str:
    """Summarise the service in one line: ready LangFlows, the VIP owner and the primary."""
    langflows = [node for node in cluster.nodes if "langflow" in node.groups]
    parts = [f"{len(cluster.ready_langflows)} of {len(langflows)} LangFlows ready"]
    leader = ("primary", "postgresql", cluster.primaries)
    if is_standby(cluster.nodes):
        parts = ["LangFlow is stopped, because this site does not write"]
        if not cluster.primaries:
            leader = ("standby leader", "postgresql", cluster.standby_leaders)
    front = "active balancer" if cluster.behind_balancer else "virtual IP"
    for what, group, names in ((front, "balancer", cluster.vip_owners), leader):
        if any(group in node.groups for node in cluster.nodes):
            parts.append(f"{what}: {_names(names) if names else 'none'}")
    return " · ".join(parts)


def grouped(lost: Mapping[str, Sequence[str]]) -> tuple[Loss, ...]:
    """Group the nodes whose loss would break the same things, in node order."""
    by_unmet: dict[tuple[str, ...], list[str]] = {}
    for node, new in lost.items():
        if new:
            by_unmet.setdefault(tuple(new), []).append(node)
    return tuple(Loss(tuple(nodes), new) for new, nodes in by_unmet.items())


def unresponsive_messages(
    nodes: Sequence[NodeStatus], answers: Mapping[str, Answer]
) -> Iterator[str]:
    """Yield a message for each unresponsive node, including whether other health agents reach it."""
    for name, text in silent(nodes).items():
        reachability = {other: _sees(report, name) for other, report in answers.items()}
        seen = [other for other, reachable in reachability.items() if reachable]
        not_seen_by = [other for other, reachable in reachability.items() if reachable is False]
        if seen:
            text += f"; the node is up, because {_names(seen)} reached its health agent"
        elif not_seen_by:
            text += f"; {_names(not_seen_by)} cannot reach its health agent either, so it is down or cut off"
        yield text


def _sees(report: Answer, name: str) -> bool | None:
    """Return whether a report's agent reaches the agent of node `name`, or None if unknown."""
    value: Any = report
    for key in ("agent", "checks", PEER + name, "up"):
        value = value.get(key) if isinstance(value, dict) else None
    return value if isinstance(value, bool) else None


def _names(names: Sequence[str]) -> str:
    return " and ".join([", ".join(names[:-1]), names[-1]] if len(names) > 1 else names)


def events(answers: Mapping[str, Answer]) -> tuple[Event, ...]:
    """Return the last events of all nodes, newest first."""
    found = []
    for node, report in answers.items():
        rows = report.get("events") if isinstance(report, dict) else None
        for row in filter(_is_object, rows if isinstance(rows, list) else []):
            words = (str(row.get(key, "")) for key in ("time", "level", "event", "detail"))
            time, level, event, detail = words
            found.append(
                Event(time, node, level, event, detail, sentence(node, event, detail, answers))
            )
    return tuple(sorted(found, key=lambda event: event.time, reverse=True)[:MOST_EVENTS])


def firing(answers: Sequence[Any]) -> Alerting:
    """Return the firing alerts in the Alertmanagers' responses (`GET /api/v2/alerts`), most severe first.

    Duplicates are merged. Silenced and inhibited alerts are omitted, as is the dead man's switch (severity none).
    """
    found: dict[str, Alert] = {}
    switch_fires = False
    alerts = (alert for answer in answers if isinstance(answer, list) for alert in answer)
    for alert in map(without_paths, filter(_is_object, alerts)):
        labels, notes = alert.get("labels", {}), alert.get("annotations", {})
        switch_fires = switch_fires or labels.get("alertname") == ALWAYS_FIRES
        if alert.get("status", {}).get("state") != "active":
            continue
        if labels.get("severity") == "none":
            continue
        where = [labels[key] for key in ("node", "instance") if key in labels][:1]
        summary = str(notes.get("summary") or notes.get("description") or "")
        found[str(alert.get("fingerprint", len(found)))] = Alert(
            name=" ".join([str(labels.get("alertname", "alert")), *where]),
            severity=str(labels.get("severity", "none")),
            summary=summary,
            since=str(alert.get("startsAt", "")),
            runbook=str(notes.get("runbook_url", "")),
        )
    return Alerting(
        configured=True, firing=tuple(sorted(found.values(), key=_severity_order)), fed=switch_fires
    )


def _is_object(value: object) -> bool:
    return isinstance(value, dict)


def _severity_order(alert: Alert) -> tuple[int, str]:
    known = alert.severity in _SEVERITIES
    return (_SEVERITIES.index(alert.severity) if known else 0, alert.name)


def layers(cluster: ClusterView) -> list[Layer]:
    """Return the cluster's layers, omitting those that no node runs."""
    front = "Behind load balancer" if cluster.behind_balancer else "Virtual IP"
    rows: list[tuple[str, str, str, Callable[[NodeStatus], tuple[str, Level]]]] = [
        ("balancer", front, ", ".join(cluster.vips), lambda n: _balancer(n, cluster)),
        ("langflow", "LangFlow", "readiness, state in HAProxy", _langflow),
        ("postgresql", "PostgreSQL", "", _database),
        ("etcd", "etcd", "elects the primary", lambda n: _up(n.etcd, "healthy", "NOT healthy")),
        ("valkey", "Valkey", "queue", _valkey),
        ("minio", "Object storage", "files", lambda n: _up(n.store, "up", "NO answer")),
    ]
    found = [
        Layer(title, note, tuple(_chip(n, describe) for n in cluster.nodes if group in n.groups))
        for group, title, note, describe in rows
    ]
    if cluster.admission:
        after_langflow = [layer.title for layer in found].index("LangFlow") + 1
        found.insert(after_langflow, _admission(cluster.admission))
    if any(node.share is not None for node in cluster.nodes):
        sharing = [n for n in cluster.nodes if n.share is not None or (n.error and n.langflow)]
        chips = tuple(_chip(n, lambda n: _up(n.share, "writable", "NOT writable")) for n in sharing)
        found.append(Layer("Shared files", "", chips))
    found.append(Layer("Certificates", "days left", tuple(_chip(n, _days) for n in cluster.nodes)))
    found.append(Layer("Backups", "newest", _backups(cluster)))
    short = _short_names([node.name for node in cluster.nodes])
    return [
        replace(layer, chips=tuple(replace(c, name=short.get(c.name, c.name)) for c in layer.chips))
        for layer in found
        if layer.chips
    ] + _tenants(cluster)


def _lost_runs(answers: Mapping[str, Answer]) -> list[Layer]:
    chips = tuple(
        Chip(tenant or "LangFlow", f"{count} to retry or dismiss", Level.WARN)
        for tenant, count in sorted(lost_runs.merge(answers.values()).items())
        if count
    )
    return [Layer("Lost runs", "langflow-ha runs list", chips)] if chips else []


def _tenants(cluster: ClusterView) -> list[Layer]:
    standby = is_standby(cluster.nodes)
    chips = []
    for tenant in cluster.tenants:
        level = Level.WARN if tenant.ready else Level.BAD
        if standby or 1 < len(tenant.ready) == len(tenant.nodes):
            level = Level.OK
        chips.append(Chip(tenant.name, tenant_facts(tenant, standby=standby), level))
    return [Layer("Tenants", "shed since HAProxy's last reload", tuple(chips))] if chips else []


def _short_names(names: Sequence[str]) -> dict[str, str]:
    """Map each name to its first label if all nodes have the same domain, so that the chips stay narrow."""
    domains = {name.partition(".")[2] for name in names}
    return {name: name.partition(".")[0] for name in names} if len(domains) == 1 else {}


def _admission(admission: Admission) -> Layer:
    chips = (
        *(Chip(n.name, slots(n.in_flight, n.limit), Level.OK) for n in admission.nodes),
        Chip("queued", str(admission.queued), Level.WARN if admission.queued else Level.OK),
        Chip("shed", f"{admission.shed} since HAProxy's last reload", Level.OK),
    )
    return Layer("Flow runs", "in flight/limit", chips)


def _chip(node: NodeStatus, describe: Callable[[NodeStatus], tuple[str, Level]]) -> Chip:
    text, level = ("no answer", Level.UNKNOWN) if node.error else describe(node)
    return Chip(node.name, text, level)


def _up(value: bool | None, good: str, bad: str) -> tuple[str, Level]:
    if value is None:
        return "unknown", Level.UNKNOWN
    return (good, Level.OK) if value else (bad, Level.BAD)


def _balancer(node: NodeStatus, cluster: ClusterView) -> tuple[str, Level]:
    standing = "Keepalived NOT running" if node.keepalived is False else node.standing
    fit = standing == "fit"
    if not node.holds_vip:
        return ("standby", Level.OK) if fit else (standing, Level.BAD)
    alone = len(cluster.vip_owners) == 1
    owner = "ACTIVE" if node.behind_balancer else "OWNER"
    words = [owner if alone else "one of SEVERAL owners"] + ([] if fit else [standing])
    return ", ".join(words), Level.OK if fit and alone else Level.BAD


def _langflow(node: NodeStatus) -> tuple[str, Level]:
    if node.standby and not node.langflow:
        return "stopped, standby", Level.OK
    if not node.langflow:
        return f"NOT ready, {node.traffic or 'traffic unknown'}", Level.BAD
    if node.traffic == "UP":
        return "ready, UP", Level.OK
    return f"ready, {node.traffic or 'traffic unknown'}", Level.WARN


def _database(node: NodeStatus) -> tuple[str, Level]:
    if not node.postgresql:
        return f"NOT running {node.postgresql_state}".strip(), Level.BAD
    if node.postgresql == "primary":
        return "PRIMARY", Level.OK
    role = "sync standby" if node.synchronous else "standby"
    if node.standby_leader:
        role = "STANDBY LEADER"
    if node.streaming is False:
        return f"{role}, NOT streaming", Level.BAD
    if not node.lag_bytes:
        return role, Level.OK
    lagging = node.lag_bytes > LAG_WARNING_BYTES
    return f"{role}, lag {node.lag_bytes / 1048576:.0f} MiB", Level.WARN if lagging else Level.OK


def _valkey(node: NodeStatus) -> tuple[str, Level]:
    if not node.valkey:
        return "NO answer", Level.BAD
    words, level = ["MASTER" if node.valkey == "master" else node.valkey], Level.OK
    if node.valkey_link is False:
        words, level = [*words, "NO link to the master"], Level.BAD
    if node.sentinel is False:
        words, level = [*words, "Sentinel NOT running"], Level.BAD
    return ", ".join(words), level


def _days(node: NodeStatus) -> tuple[str, Level]:
    if node.certificate_days is None:
        return "unknown", Level.UNKNOWN
    if node.certificate_days <= 0:
        return "EXPIRED", Level.BAD
    expires_soon = node.certificate_days < CERTIFICATE_WARNING_DAYS
    return f"{node.certificate_days:.0f} days", Level.WARN if expires_soon else Level.OK


def _backups(cluster: ClusterView) -> tuple[Chip, ...]:
    backup = cluster.backup
    if is_standby(cluster.nodes):
        return (Chip("standby", "only the writing site makes backups", Level.OK),)
    if backup is None:
        return (Chip("none", "backups are off, or no database node answers", Level.UNKNOWN),)
    chips = [
        Chip(
            kept.kind,
            "none" if kept.at is None else f"{age(cluster.at - kept.at)} old",
            Level.WARN if kept.age_warning(cluster.at) else Level.OK,
        )
        for kept in backup.kept
    ]
    warnings = backup_warnings(cluster.nodes, cluster.at)
    age_warning_count = sum(bool(kept.age_warning(cluster.at)) for kept in backup.kept)
    if more := len(warnings) - age_warning_count:
        chips.append(Chip("check", f"{more} warning{'s' * (more > 1)}, see above", Level.WARN))
    return tuple(chips)
