"""Text formatting shared by all views of a cluster. Pure."""

from __future__ import annotations

import math

from langflow_ha.node.cluster_status.model import SiteStatus, Tenant

UNITS = {"failed": "requests", "moves": "moves"}
"""Units of the drill budgets that are counts. All other budgets are in seconds."""
_MODES = {"following": "standby"}


def age(seconds: float) -> str:
    """Format an age for display: 3 h, 12 days."""
    hours = seconds / 3600
    if hours < 1:
        return f"{seconds / 60:.0f} min"
    return f"{hours:.0f} h" if hours < 48 else f"{hours / 24:.0f} days"


def site_facts(sites: SiteStatus) -> dict[str, str]:
    """Return what the views say about a pair of sites, by label."""
    peer = _MODES.get(sites.peer_mode, sites.peer_mode)
    automatic = "armed" if sites.automatic else "not armed"
    if sites.witness_reachable is False:
        automatic += ", the witness is unreachable"
    return {
        "this site": _MODES.get(sites.mode, sites.mode),
        "other site": f"{sites.peer} ({peer})" if sites.peer else "unknown",
        "writing site": sites.writer or "unknown",
        "database lag": _lag(sites.database_lag_seconds),
        "file lag": _lag(sites.files_lag_seconds),
        "automatic failover": automatic,
    }


def _lag(seconds: float | None) -> str:
    if seconds is None:
        return "unknown"
    return f"{seconds:.0f} s" if seconds < 120 else age(seconds)


def slots(in_flight: int, limit: int | None) -> str:
    """Return runs in flight and their limit: 3/8."""
    return f"{in_flight}/{'unlimited' if limit is None else limit}"


def tenant_facts(tenant: Tenant, *, standby: bool) -> str:
    """Return what the views say about a tenant. At a `standby` site it is stopped on purpose."""
    serving = f"served by {tenant.serving}" if tenant.serving else "NOT served"
    state = f"{serving}; {len(tenant.ready)} of {len(tenant.nodes)} ready; {tenant.shed} shed"
    if standby and not tenant.ready:
        state = "stopped, standby"
    return f"{tenant.host}; {state}" if tenant.host else state


def figure(value: float, kind: str) -> str:
    """Format a drill measurement for display: seconds with two decimals, counts as integers, and "-" for no value."""
    if math.isnan(value):
        return "-"
    if math.isinf(value):
        return "never"
    return f"{value:.0f}" if kind in UNITS else f"{value:.2f} s"
