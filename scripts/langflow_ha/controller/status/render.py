"""Terminal output of the status. It fits 80 columns and never relies on colour alone."""

from __future__ import annotations

from collections.abc import Sequence

from rich.console import Console, Group, RenderableType
from rich.table import Table
from rich.text import Text

from langflow_ha.controller import terminal
from langflow_ha.node.cluster_status.model import (
    ClusterView,
    NodeStatus,
    SiteStatus,
    external_database_clients,
)
from langflow_ha.node.cluster_status.sites import is_standby, single_point_of_failure
from langflow_ha.node.cluster_status.words import age, site_facts, slots, tenant_facts


def _ok_or_bad(value: bool | None) -> str:
    return "-" if value is None else "ok" if value else "BAD"


def _database(node: NodeStatus) -> str:
    if not node.postgresql:
        return "BAD" if "postgresql" in node.groups else "-"
    if node.postgresql == "primary":
        return "primary"
    if node.streaming is False:
        return "stale BAD"
    if node.standby_leader:
        return "leader"
    lag = "" if node.lag_bytes is None else f" {node.lag_bytes / 1048576:.0f}M"
    return f"{'sync' if node.synchronous else 'async'}{lag}"


def _valkey(node: NodeStatus) -> str:
    if "valkey" not in node.groups:
        return "-"
    if not node.valkey:
        return "BAD"
    return f"{node.valkey} BAD" if node.valkey_link is False or node.valkey_full else node.valkey


def _row(node: NodeStatus) -> list[str]:
    if not node.reachable:
        return [node.name, "DOWN", *["?"] * 7]
    days = "-" if node.certificate_days is None else f"{node.certificate_days:.0f} d"
    store = _ok_or_bad(node.share if node.store is None else node.store)
    if node.store and node.store_healing:
        store = "heals"
    langflow = "-" if node.langflow is None else ("ready" if node.langflow else "BAD")
    if node.standby and node.langflow is False:
        langflow = "standby"
    return [
        node.name,
        (("active " if node.behind_balancer else "VIP ") if node.holds_vip else "")
        + ("BAD" if node.keepalived is False else node.standing or "-"),
        langflow,
        (node.traffic or "-") + ("" if node.canary is None else f" {node.canary}%"),
        _database(node),
        _ok_or_bad(node.etcd),
        _valkey(node),
        store,
        days,
    ]


def _sites(sites: SiteStatus) -> list[Text]:
    facts = [Text(f"{label}: {text}") for label, text in site_facts(sites).items()]
    if sites.can_switch:
        return [*facts, Text("can switch sites now: yes", style="bold green")]
    reasons = (Text(f"  {reason}") for reason in sites.because)
    return [*facts, Text("can switch sites now: NO, because", style="bold red"), *reasons]


def page(view: ClusterView, more: Sequence[tuple[str, str]] = ()) -> RenderableType:
    """Return the whole page. `more` has further lines, each with its style."""
    front = "external load balancer (not judged)" if view.behind_balancer else "VIP"
    # No borders, because the table would not fit 80 columns.
    table = Table(
        title=Text(f"{view.site}: {front} {', '.join(view.vips)}", style="table.title"),
        title_justify="left",
        box=None,
        pad_edge=False,
    )
    table.add_column("node", overflow="fold")
    for name in ("balancer", "LangFlow", "traffic", "database", "etcd", "Valkey", "store"):
        table.add_column(name, no_wrap=True)
    table.add_column("cert", justify="right", no_wrap=True)
    for node in view.nodes:
        row = _row(node)
        bad = not node.reachable or "BAD" in " ".join(row[1:])
        # As Text, because Rich reads markup and emoji codes in plain strings.
        table.add_row(*map(Text, row), style="red" if bad else None)
    parts: list[RenderableType] = [table]
    for pool in view.pools:
        count = f"{len(pool.serving)} of {len(pool.members)} serving"
        parts.append(Text(f"pool {pool.name}: {', '.join(pool.members)}; {count}"))
    if admission := view.admission:
        runs = ", ".join(f"{n.name} {slots(n.in_flight, n.limit)}" for n in admission.nodes)
        parts.append(Text(f"runs in flight/limit: {runs}; queued: {admission.queued}"))
        parts.append(Text(f"requests shed since HAProxy's last reload: {admission.shed}"))
    for tenant in view.tenants:
        facts = tenant_facts(tenant, standby=is_standby(view.nodes))
        parts.append(Text(f"tenant {tenant.name}: {facts}"))
    parts += [Text(f"{flow.state} flow {flow}", style="yellow") for flow in view.contained_flows]
    if view.versions:
        shown = ", ".join(f"{name} {' / '.join(found)}" for name, found in view.versions.items())
        parts.append(Text(f"versions: {shown}"))
    if view.backup:
        ages = (
            f"{k.kind} {'none' if k.at is None else age(view.at - k.at)}" for k in view.backup.kept
        )
        parts.append(Text(f"newest backups: {', '.join(ages)}"))
    parts += [Text(terminal.printable(line), style=style) for line, style in more]
    parts += [Text(f"warning: {w}", style="yellow") for w in view.verdict.warnings]
    if view.sites:
        parts += _sites(view.sites)
    if view.verdict.can_fail_over:
        exceptions = "".join(
            f", except for the NFS server {name}" for name in view.verdict.except_for
        )
        if external_database_clients(view.nodes):
            exceptions += ", not counting the external PostgreSQL"
        if party := single_point_of_failure(view.sites):
            exceptions += f", except for {party}"
        parts.append(Text(f"can fail over now: yes{exceptions}", style="bold green"))
    else:
        parts.append(Text("can fail over now: NO, because", style="bold red"))
        parts += [Text(f"  {reason}") for reason in view.verdict.because]
    return Group(*parts)


def show(
    view: ClusterView, console: Console | None = None, more: Sequence[tuple[str, str]] = ()
) -> None:
    """Print the page."""
    (console or terminal.console()).print(page(view, more))
