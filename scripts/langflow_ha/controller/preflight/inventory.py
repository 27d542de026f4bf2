"""Level A: checks that need only the inventory and no connection to a node. Pure."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from langflow_ha.controller.preflight.checks import (
    backup_text,
    backups,
    certificates,
    company,
    databases,
    external_balancer,
    external_database,
    firewall,
    gateway,
    monitoring,
    monitoring_text,
    names,
    overload,
    pair,
    pools,
    provided,
    retention,
    sandbox,
    secret_values,
    settings,
    shape,
    sso,
    storage,
    tenants,
    vip,
)
from langflow_ha.controller.preflight.model import (
    Check,
    Note,
    Problem,
    Site,
    Vars,
    World,
    contains_placeholder,
)
from langflow_ha.controller.preflight.specs import Specs

CHECKS: tuple[Check, ...] = (
    *names.CHECKS,
    *shape.CHECKS,
    *pools.CHECKS,
    *vip.CHECKS,
    *external_balancer.CHECKS,
    *settings.CHECKS,
    *firewall.CHECKS,
    *backups.CHECKS,
    *backup_text.CHECKS,
    *storage.CHECKS,
    *secret_values.CHECKS,
    *databases.CHECKS,
    *external_database.CHECKS,
    *certificates.CHECKS,
    *monitoring.CHECKS,
    *monitoring_text.CHECKS,
    *retention.CHECKS,
    *sandbox.CHECKS,
    *overload.CHECKS,
    *company.CHECKS,
    *provided.CHECKS,
    *gateway.CHECKS,
    *tenants.CHECKS,
    *sso.CHECKS,
    *pair.CHECKS,
)

NOTES = (
    databases.notes,
    databases.copies,
    external_balancer.notes,
    names.notes,
    storage.notes,
    monitoring.notes,
    retention.notes,
    certificates.notes,
    tenants.notes,
    settings.notes,
)


def _site_name(variables: Vars, specs: Specs) -> str:
    name = variables.get("site_name", specs.site["site_name"].default)
    return "" if contains_placeholder(name) else str(name)


def sites(
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    specs: Specs,
    known: Collection[str],
    world: World,
) -> list[Site]:
    """Split an inventory into its sites, by the hosts' `site_name`."""
    by_name: dict[str, dict[str, Vars]] = {}
    for host, variables in hosts.items():
        by_name.setdefault(_site_name(variables, specs), {})[host] = variables
    return [Site(name, members, groups, specs, known, world) for name, members in by_name.items()]


def notes(
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    specs: Specs,
    known: Collection[str],
    world: World,
) -> list[Note]:
    """Return the warnings that an operator should read before deploying a valid inventory."""
    return [
        note
        for site in sites(hosts, groups, specs, known, world)
        for subject in NOTES
        for note in subject(site)
    ]


def problems(
    hosts: Mapping[str, Vars],
    groups: Mapping[str, Sequence[str]],
    specs: Specs,
    known: Collection[str],
    world: World,
    skip: Collection[str] = (),
) -> list[Problem]:
    """Return all problems of an inventory, without duplicates.

    `hosts` holds each host's evaluated variables (Unreadable where evaluation failed), `groups` the hosts
    of each group, `known` the variable names that roles read, and `skip` the names of checks to ignore.
    """
    if not hosts:
        return [
            Problem(
                "sizes",
                "inventory",
                "",
                "no host is in a group of the kit, such as cluster",
                "pass the site's inventory directory: ansible-playbook -i inventories/<site> …",
            )
        ]
    found = sites(hosts, groups, specs, known, world)
    every = [problem for site in found for check in CHECKS for problem in check(site)]
    every += vip.between_sites(found)
    return [problem for problem in dict.fromkeys(every) if problem.check not in skip]
