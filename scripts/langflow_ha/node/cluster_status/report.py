"""Parse the output of a node's `langflow-ha report --json` into a `NodeStatus`. Pure.

Parsing is lenient, so that a partial report never breaks the status output. A missing or `{"error": …}` section leaves its fields unknown.
An error is also shown as a problem if the inventory puts that component on the node.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from langflow_ha.node.cluster_status import flows
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import (
    Admission,
    BackupStatus,
    ClusterView,
    DrillStatus,
    Kept,
    NodeStatus,
    RunSlots,
    SiteStatus,
    Tenant,
)
from langflow_ha.node.cluster_status.sites import site_status

SENTINEL_UNITS = ("valkey-sentinel.service", "redis-sentinel.service")
LANGFLOW_UNIT = "langflow.service"
KEEPALIVED_UNIT = "keepalived.service"
ETCD_UNIT = "etcd.service"
PATRONI_UNIT = "patroni.service"
POOLER_UNIT = "langflow-ha-pooler.service"
SSO_UNIT = "langflow-ha-sso.service"
VALKEY_FULL = 0.98
"""Share of `maxmemory` that counts as full. Valkey refuses a write that does not fit, so its use stays just below the limit."""
DRILL_KEYS = {"drill", "kind", "budget", "success", "skipped", "lost_writes", "last_run_timestamp"}
SECTION_OF_GROUP = {
    "langflow": "langflow",
    "postgresql": "patroni",
    "etcd": "etcd",
    "valkey": "valkey",
    "minio": "minio",
}


def _section(report: Mapping[str, Any], name: str) -> dict[str, Any]:
    """Return a section, {} when it is missing or an error."""
    value = report.get(name)
    return value if isinstance(value, dict) and "error" not in value else {}


def certificate_days(ends: Mapping[str, Any], now: datetime) -> float | None:
    """Return the days until the first certificate expires. The dates are in OpenSSL's format (`Jan  2 03:04:05 2030 GMT`)."""
    days = []
    for text in ends.values():
        try:
            end = datetime.strptime(str(text), "%b %d %H:%M:%S %Y %Z").replace(tzinfo=UTC)
        except ValueError:
            continue
        days.append((end - now).total_seconds() / 86400)
    return min(days, default=None)


def _wal_position(member: Mapping[str, Any]) -> tuple[int, ...]:
    wal = _section(member, "xlog")
    end = max(wal.get("received_location") or 0, wal.get("replayed_location") or 0)
    return (member["timeline"], end) if end and member.get("timeline") else ()


def _patroni(node: str, report: Mapping[str, Any]) -> dict[str, Any]:
    """Return the PostgreSQL fields from Patroni's `/cluster` (all members), or else from `/patroni` (this one)."""
    own = _section(report, "patroni_member")
    section, identity = _section(report, "patroni") or own, _section(own, "patroni")
    name = str(identity.get("name", node))
    if members := section.get("members"):
        mine: dict[str, Any] = next((m for m in members if m.get("name") == name), {})
        role, state = str(mine.get("role", "")), str(mine.get("state", ""))
        lag = mine.get("lag")
    else:
        role, state = str(section.get("role", "")), str(section.get("state", ""))
        lag = None
        if section.get("sync_standby"):
            role = "sync_standby"
        state = str(section.get("replication_state", state))
    running = state in ("running", "streaming", "in archive recovery")
    primary = role in ("leader", "primary", "master")
    off = _section(report, "patroni_corrections").get("off")
    confirming = [
        s for s in own.get("replication", ()) if s.get("sync_state") in ("sync", "quorum")
    ]
    strict = _section(report, "patroni_mode").get("strict") is True
    return {
        "wal_position": _wal_position(own),
        "writes_wait": strict and own.get("role") == "primary" and running and not confirming,
        "postgresql": ("primary" if primary else "replica") if running and role else "",
        "postgresql_state": state,
        "standby_leader": running and role == "standby_leader",
        "synchronous": role in ("sync_standby", "quorum_standby"),
        "streaming": state == "streaming" if running and role and not primary else None,
        "patroni_member": (str(identity["scope"]), name) if "scope" in identity else (),
        "lag_bytes": int(lag) if isinstance(lag, int) else None,
        "patroni_paused": bool(section.get("pause")),
        "patroni_corrections_off": tuple(map(str, off)) if isinstance(off, list) else None,
    }


def _valkey_full(info: Mapping[str, Any]) -> bool:
    limit = int(info.get("maxmemory", 0))
    used = int(info.get("used_memory", 0)) - int(info.get("mem_not_counted_for_evict", 0))
    refuses = info.get("role") == "master" and info.get("maxmemory_policy") == "noeviction"
    return refuses and 0 < limit * VALKEY_FULL <= used


def _running(units: Mapping[str, Any], name: str) -> bool | None:
    """Return whether a unit runs, or None if the report does not list it."""
    return units[name].get("active") in ("active", "reloading") if name in units else None


def _crashing(unit: Mapping[str, Any]) -> bool:
    restarted = int(unit.get("restarts", 0)) > 0 or str(unit.get("sub")).startswith("auto-restart")
    return unit.get("active") == "failed" or (unit.get("active") == "activating" and restarted)


def _backup(section: Mapping[str, Any]) -> BackupStatus | None:
    """Return the result of the last backup check, or None if the node makes no backups or has not checked yet."""
    if "states" not in section:
        return None
    kept = tuple(
        Kept(
            kind=str(state["kind"]),
            at=float(state["newest"]["at"]) if state.get("newest") else None,
            limit_hours=float(state["limit_hours"]),
        )
        for state in section["states"]
    )
    return BackupStatus(float(section["at"]), kept, tuple(map(str, section["problems"])))


def _admission(section: Mapping[str, Any]) -> Admission | None:
    if not section:
        return None
    nodes = tuple(
        RunSlots(str(n["name"]), int(n["in_flight"]), n["limit"]) for n in section["nodes"]
    )
    return Admission(nodes, int(section["queued"]), int(section["shed"]))


def _tenants(rows: object) -> tuple[Tenant, ...]:
    return tuple(
        Tenant(str(t["name"]), str(t["host"]), tuple(t["nodes"]), tuple(t["ready"]), int(t["shed"]))
        for t in (rows if isinstance(rows, list) else [])
    )


def _guard(section: Mapping[str, Any]) -> SiteStatus | None:
    if not section:
        return None
    own = SiteStatus(
        site=str(section["site"]),
        peer=str(section["peer"]),
        writer=str(section["writer"] or ""),
        epoch=int(section["epoch"] or 0),
        mode=str(section["mode"]),
    )
    if not (pair := section.get("pair")):
        return own
    database, files = pair["database_lag_seconds"], pair["files_lag_seconds"]
    return replace(
        own,
        peer_mode=str(pair["peer_mode"]),
        database_lag_seconds=None if database is None else float(database),
        files_lag_seconds=None if files is None else float(files),
        automatic=bool(pair["automatic"]),
        witness_reachable=pair["witness_reachable"],
        can_switch=bool(pair["can_switch"]),
        because=tuple(map(str, pair["because"])),
    )


def _unit_problem(unit: str, state: Mapping[str, Any]) -> str:
    """Return the unit's problem, or an empty string if there is none.

    systemd reports a unit in a crash loop as `activating` most of the time.
    """
    active = state.get("active")
    if active == "activating" and str(state.get("sub", "")).startswith("auto-restart"):
        return f"{unit} has exited and is being restarted"
    return "" if active in ("active", "activating", "reloading") else f"{unit} is {active}"


def _disks(section: Mapping[str, Any]) -> dict[str, float]:
    """Return the usage of each data file system in percent. As in df, space reserved for root is not available."""
    found = {}
    for path, space in section.items():
        used, available = int(space["used_bytes"]), int(space["available_bytes"])
        found[path] = 100 * used / (used + available) if used + available else 0.0
    return found


def traffic(reports: Mapping[str, Mapping[str, Any]]) -> dict[str, str]:
    """Return node → state of its LangFlow in the balancers; differing views are joined with "/"."""
    seen: dict[str, set[str]] = {}
    for report in reports.values():
        rows = report.get("haproxy")
        for row in rows if isinstance(rows, list) else []:
            if row.get("pxname") == "langflow" and row.get("svname") not in ("BACKEND", "FRONTEND"):
                # "UP 1/3" is a server whose checks are failing: it still gets traffic.
                seen.setdefault(str(row["svname"]), set()).add(
                    str(row.get("status", "")).split(" ")[0]
                )
    return {name: "/".join(sorted(states)) for name, states in seen.items()}


def drills(reports: Iterable[Mapping[str, Any]]) -> tuple[DrillStatus, ...]:
    """Return the last run of each drill across all nodes, newest first. A node that missed the last run reports an older one."""
    drill_lists = [rows for report in reports if isinstance(rows := report.get("drills"), list)]
    # A truncated metrics file gives incomplete rows.
    complete = (row for rows in drill_lists for row in rows if row.keys() >= DRILL_KEYS)
    runs = sorted(map(_drill, complete), key=lambda run: run.at)
    last = {run.drill: run for run in runs}
    return tuple(run for run in reversed(runs) if run is last[run.drill])


def _drill(row: Mapping[str, Any]) -> DrillStatus:
    skipped = row["skipped"] and not row.get("failed")
    outcome = "passed" if row["success"] else "skipped" if skipped else "failed"
    return DrillStatus(
        drill=str(row["drill"]),
        kind=str(row["kind"]),
        outcome=outcome,
        measured=row.get("measured"),
        budget=float(row["budget"]),
        lost_writes=int(row["lost_writes"]),
        at=float(row["last_run_timestamp"]),
    )


def node_status(
    name: str,
    groups: frozenset[str],
    report: Mapping[str, Any],
    now: datetime,
    traffic_state: str = "",
) -> NodeStatus:
    """Return what a node reports, as far as it could be read."""
    agent, vip = _section(report, "agent"), _section(report, "vip")
    langflow, etcd = _section(report, "langflow"), _section(report, "etcd")
    valkey, minio = _section(report, "valkey"), _section(report, "minio")
    units = _section(report, "units")
    sentinel = [units[u]["active"] == "active" for u in SENTINEL_UNITS if u in units]
    role = str(valkey.get("role", ""))
    versions = {k: str(v) for k, v in _section(report, "versions").items()}
    if langflow.get("version"):
        versions["langflow"] = str(langflow["version"])
    guard = _guard(_section(report, "site"))
    standby = report.get("site_standby") is True
    watched = {u: state for u, state in units.items() if not (standby and u == LANGFLOW_UNIT)}
    problems = [text for unit, state in watched.items() if (text := _unit_problem(unit, state))]
    if "site" in report and guard is None:
        problems.append(f"its site guard is silent: {report['site'].get('error')}")
    if units_error := (report.get("units") or {}).get("error"):
        problems.append(f"could not read the state of its systemd units: {units_error}")
    # Without unit states from systemd, Keepalived's state is unknown and only the agent's standing counts.
    runs = _section(units, KEEPALIVED_UNIT).get("active") == "active" if units else None
    for group, section in SECTION_OF_GROUP.items():
        value = None if standby and group == "langflow" else report.get(section)
        if group in groups and isinstance(value, dict) and "error" in value:
            problems.append(f"{section}: {value['error']}")
    spare = report.get("minio_spare")
    if minio.get("live") and isinstance(spare, dict) and "error" in spare:
        problems.append(
            f"could not check whether the object store can lose this node: {spare['error']}"
        )
    if _section(agent, "healing").get("busy"):
        problems.append("LangFlow's event loop is blocked by work that is within its time limit")
    reason = str(etcd.get("reason", ""))
    share = _section(agent.get("checks", {}), "share")
    if share.get("up") is False:
        problems.append(f"shared files: {share.get('detail')}")
    return NodeStatus(
        name=name,
        groups=groups,
        holds_vip=bool(vip.get("held", agent.get("vip_held", False))),
        standing=str(agent.get("standing", "")) or ("unknown" if "balancer" in groups else ""),
        standing_reason=", ".join(agent.get("reasons", ())),
        behind_balancer=bool(vip.get("external")),
        keepalived=runs if "balancer" in groups and not vip.get("external") else None,
        sso=_running(units, SSO_UNIT),
        weight=agent.get("weight"),
        traffic=traffic_state,
        declined=str(agent.get("agent_check", "")).startswith("down"),
        langflow=bool(langflow.get("ready")) if "langflow" in groups else None,
        skipped_patches=tuple(map(str, _section(report, "skipped_patches").get("names", ()))),
        langflow_release=str(
            _section(report, "langflow_release").get("version") or langflow.get("version") or ""
        ),
        langflow_restarts=int(_section(units, LANGFLOW_UNIT).get("restarts", 0)),
        canary=agent.get("canary_weight"),
        **(_patroni(name, report) if "postgresql" in groups else {}),
        reaches_database=_section(agent.get("checks", {}), "postgresql").get("up"),
        patroni=_running(units, PATRONI_UNIT),
        pooler=_running(units, POOLER_UNIT),
        etcd=(str(etcd.get("health", "false")).lower() == "true") if "etcd" in groups else None,
        etcd_alarm=reason.removeprefix("ALARM ") if reason.startswith("ALARM ") else "",
        etcd_crashing=_crashing(_section(units, ETCD_UNIT)),
        valkey={"slave": "replica"}.get(role, role),
        valkey_link=(valkey.get("master_link_status") == "up") if role == "slave" else None,
        valkey_full=_valkey_full(valkey),
        sentinel=any(sentinel) if sentinel else None,
        units_unknown=bool(units_error),
        store=bool(minio.get("live")) if "minio" in groups else None,
        store_spare=_section(report, "minio_spare").get("possible"),
        store_healing=bool(_section(report, "minio_healing").get("pending")),
        rejected_logins=tuple(_section(report, "rejected_logins").get("of", ())),
        share=share.get("up"),
        versions=versions,
        certificate_days=certificate_days(_section(report, "certificates"), now),
        disks=_disks(_section(report, "disks")),
        problems=tuple(problems),
        backup=_backup(_section(report, "backup")),
        admission=_admission(_section(report, "admission")),
        tenants=_tenants(report.get("tenants")),
        paired="site" in report,
        guard=guard,
        standby=standby,
    )


def cluster_view(
    site: str,
    vips: tuple[str, ...],
    groups: Mapping[str, frozenset[str]],
    answers: Mapping[str, dict[str, Any] | str],
    at: float,
) -> ClusterView:
    """Return the cluster view at time `at` (epoch) from the nodes' groups and reports.

    A node's entry in `answers` is either its report or an error message.
    """
    reports = {name: answer for name, answer in answers.items() if isinstance(answer, dict)}
    states = traffic(reports)
    now = datetime.fromtimestamp(at, UTC)
    nodes = []
    for name, of_node in groups.items():
        answer = answers[name]
        if isinstance(answer, dict):
            nodes.append(node_status(name, of_node, answer, now, states.get(name, "")))
        else:
            nodes.append(NodeStatus(name, of_node, error=answer))
    verdict, last_drills = decide(nodes, at), drills(reports.values())
    sites, contained = site_status(nodes), flows.merge(reports.values())
    return ClusterView(site, vips, at, tuple(nodes), verdict, last_drills, sites, contained)
