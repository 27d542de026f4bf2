"""Check that the pools divide the group `langflow`, and that each can lose a node."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.preflight.model import Problem, Site, listing
from langflow_ha.node.cluster_status.model import POOLS

GROUPS = tuple(POOLS.values())


def _has_pools(site: Site) -> bool:
    return any(site.members(group) for group in GROUPS)


def partition(site: Site) -> Iterator[Problem]:
    """Require that every LangFlow node, and no other host, is in exactly one pool."""
    if not _has_pools(site):
        return
    for host in site.hosts:
        pools = [group for group in GROUPS if host in site.members(group)]
        runs_langflow = host in site.members("langflow")
        if len(pools) > 1:
            why = f"{host} is in {listing(pools)}, but a node runs one LangFlow, which can serve only one pool"
            yield _problem(pools[-1], host, why, f"keep {host} in one of these groups")
        elif pools and not runs_langflow:
            why = f"{host} is in {pools[0]} but not in langflow, so it would run no LangFlow"
            yield _problem(pools[0], host, why, f"add {host} to the group langflow")
        elif runs_langflow and not pools:
            why = f"the site has pools, and {host} is in none, so it would get no requests"
            yield _problem("langflow", host, why, f"add {host} to one of {listing(GROUPS)}")


def sizes(site: Site) -> Iterator[Problem]:
    """Require editors and runners, and in production two members in each pool."""
    if not _has_pools(site):
        return
    for group in GROUPS:
        members = site.members(group)
        if not members and group != POOLS["worker"]:
            why = "a site with pools needs editors and runners"
            yield _problem(group, "empty", why, f"put two hosts into {group}, or use no pools")
        elif len(members) == 1 and site.value("site_environment") == "production":
            why = "a pool with one member is empty during each restart, upgrade or failure"
            fix = f"put a second host into {group}, or set site_environment to test"
            yield _problem(group, members[0], why, fix)


def mode(site: Site) -> Iterator[Problem]:
    """Reject pools on a site where only one LangFlow serves."""
    if _has_pools(site) and site.value("langflow_ha_mode") == "active_standby":
        yield Problem(
            "pools",
            "langflow_ha_mode",
            "active_standby",
            "sends all requests to one LangFlow, and pools need several at once",
            "set it to active_active, or use no pools",
        )


def _problem(group: str, value: str, why: str, fix: str) -> Problem:
    return Problem("pools", f"group {group}", value, why, fix)


CHECKS = (partition, sizes, mode)
