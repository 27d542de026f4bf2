"""Check what PostgreSQL, Patroni, etcd and Valkey can take: connections, passwords and member names."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from langflow_ha.controller.filters import pgbouncer
from langflow_ha.controller.filters.connections import (
    KIT_PER_TENANT_NODE,
    OTHER_WORKERS,
    RUN_QUEUE,
    SIDE_POOLS,
)
from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.secret_values import ROTATE
from langflow_ha.controller.preflight.checks.tenant_entries import resolved
from langflow_ha.controller.preflight.model import Note, Problem, Site, whole
from langflow_ha.controller.site.secret_forms import weakness

KIT_PER_SITE = 10
"""Connections for the superuser's reserve, Patroni, backups and an operator."""
KIT_PER_NODE = 2
"""Connections of a LangFlow node's exporter and background-run daemon."""
PGBOUNCER_LOGINS = 4
"""The connections on which PgBouncer looks up logins."""
SMALLEST_POOL = 10
"""A request or a start of LangFlow can hold one connection and wait for another."""

NOT_A_HASH = r"(?!md5[0-9a-f]{32}\Z|SCRAM-SHA-256\$)"
PATRONI_LOGIN = (
    re.compile(NOT_A_HASH + r"(?!.*\$\$)[ -~]+"),
    "must be printable ASCII without $$, and must not be a password hash: Patroni could not create the user",
)
PASSWORDS = {
    "secret_postgresql_superuser_password": PATRONI_LOGIN,
    "secret_postgresql_replication_password": PATRONI_LOGIN,
    "secret_postgresql_rewind_password": PATRONI_LOGIN,
    "secret_patroni_rest_password": (
        re.compile(r"[ -~]+"),
        "must be printable ASCII: patronictl could not log in",
    ),
    "secret_langflow_database_password": (
        re.compile(NOT_A_HASH + r"[^\x00-\x1f\x7f]+"),
        "must have no line break or other control character, and must not be a password hash",
    ),
    "secret_valkey_password": (
        re.compile(r"[A-Za-z0-9._~-]+"),
        "may have only letters, digits and ._~-: it is written unquoted into configuration files and URLs",
    ),
}
"""Secret → the form that its consumers need, and why."""


@dataclass(frozen=True)
class Connections:
    """What the site may ask of the primary, and the primary's limit."""

    workers: int
    main_pools: int
    side_pools: int
    kit: int
    limit: int
    tenants: bool
    pooled: bool

    @property
    def peak(self) -> int:
        """The connections when every pool is full."""
        return self.main_pools + self.side_pools + self.kit

    @property
    def fix(self) -> str:
        """What to set."""
        more = f"set postgresql_max_connections to {self.peak} or more, or lower "
        if self.pooled:
            tenants = " or the tenants' database_connections" if self.tenants else ""
            return f"{more}pgbouncer_pool_size{tenants}"
        tenants = ", or give tenants fewer nodes or database_connections" if self.tenants else ""
        return (
            f"{more}langflow_workers or langflow_database_max_overflow{tenants}, "
            "or share the connections with pgbouncer_enabled: true (docs/sizing.md)"
        )


def _setting(site: Site, host: str, role: str, name: str) -> Any:
    return site.hosts[host].get(name, site.specs.roles[role]["main"][name].default)


def _limit(site: Site, host: str) -> int | None:
    limit = _setting(site, host, "postgresql", "postgresql_max_connections")
    for name in ("postgresql_parameters", "postgresql_extra_parameters"):
        if isinstance(parameters := site.hosts[host].get(name), Mapping):
            limit = parameters.get("max_connections", limit)
    return whole(limit)


def _connections(site: Site) -> Connections | None:
    """Add up the connections; None if a setting is no number, which the role's own spec reports."""
    servers, nodes = site.members("postgresql"), site.members("langflow")
    limit = _limit(site, servers[0]) if servers else None
    workers = main_pools = 0
    for host in nodes:
        count, size, overflow = (
            whole(_setting(site, host, "langflow", f"langflow_{name}"))
            for name in ("workers", "database_pool_size", "database_max_overflow")
        )
        if count is None or size is None or overflow is None:
            return None
        workers += count
        main_pools += count * (size + overflow)
    kit = KIT_PER_SITE + KIT_PER_NODE * len(nodes)
    tenants = resolved(site)
    for tenant in tenants:
        # A standby has its pools too. The overflow is as large as the pool.
        count = len(tenant["nodes"])
        workers += count
        main_pools += count * 2 * int(tenant["database_connections"])
        kit += count * KIT_PER_TENANT_NODE
    side_pools = workers * SIDE_POOLS
    if pooled := bool(site.value("pgbouncer_enabled")):
        if (size := site.value("pgbouncer_pool_size")) is None:
            return None
        pools = pgbouncer.pools(size, tenants)
        main_pools = sum(pool["size"] for pool in pools if pgbouncer.for_requests(pool))
        side_pools = sum(pool["size"] for pool in pools) - main_pools
        kit += PGBOUNCER_LOGINS
    # The run queue's connections, which do not go through PgBouncer.
    side_pools += workers * RUN_QUEUE
    side_pools += OTHER_WORKERS * (len(nodes) + sum(len(tenant["nodes"]) for tenant in tenants))
    if limit is None:
        return None
    return Connections(workers, main_pools, side_pools, kit, limit, bool(tenants), pooled)


def pool_size(site: Site) -> Iterator[Problem]:
    """Reject a PgBouncer pool that a few requests can block."""
    size = site.value("pgbouncer_pool_size")
    if site.value("pgbouncer_enabled") and size is not None and size < SMALLEST_POOL:
        yield Problem(
            "connections",
            "pgbouncer_pool_size",
            str(size),
            "a request can hold one connection while it waits for a second, so a few requests could deadlock a pool this small",
            f"set it to {SMALLEST_POOL} or more",
        )


def connections(site: Site) -> Iterator[Problem]:
    """Reject a limit that ordinary requests alone can exceed."""
    found = _connections(site)
    if found and found.main_pools + found.kit > found.limit:
        yield Problem(
            "connections",
            "postgresql_max_connections",
            str(found.limit),
            f"under load, {found.workers} LangFlow workers open {found.main_pools} connections "
            f'and the kit {found.kit}, so requests would fail with "too many clients"',
            found.fix,
        )


def notes(site: Site) -> Iterator[Note]:
    """Warn about a limit that is exceeded only if knowledge bases are busy too."""
    found = _connections(site)
    if found and found.main_pools + found.kit <= found.limit < found.peak:
        yield Note(
            "postgresql_max_connections",
            str(found.limit),
            f"{found.workers} LangFlow workers and the kit can open {found.peak} connections if "
            f"knowledge bases are busy at peak load. To cover that, {found.fix}.",
        )


def copies(site: Site) -> Iterator[Note]:
    """Explain the choice of a site with two database members, until it has chosen."""
    members = site.members("postgresql")
    if len(members) == 2 and "postgresql_two_copies" not in site.hosts[members[0]]:
        yield Note(
            "postgresql_two_copies",
            "not set",
            "With two database members, choose what happens while one is away. false, the default: writes go on with one "
            "copy, and are lost if that node is lost too. true: writes wait until it is back, also in maintenance. "
            "A third member gives you both.",
        )


def passwords(site: Site) -> Iterator[Problem]:
    """Reject passwords that a daemon would not take as they are."""
    for name, (form, reason) in PASSWORDS.items():
        value = site.value(name)
        # A weak password has its own finding, with the same fix.
        if value and not weakness(value) and not form.fullmatch(value):
            yield Problem("secret", name, shown(name, value), reason, ROTATE.format(name=name))


CHECKS = (connections, pool_size, passwords)
