"""Check the settings of an external PostgreSQL, and refuse the features that need the kit's own."""

from __future__ import annotations

import re
from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Problem, Site, Unset, listing

CHECK = "external_database"
HOST, NAME, VECTOR = (f"external_database_{part}" for part in ("host", "name", "vector_name"))
IDENTIFIER = (r"[A-Za-z_][A-Za-z0-9_-]{0,62}", "up to 63 letters, digits, _ and -, a letter first")
FORMS = {
    HOST: (r"[\w-]{1,63}(\.[\w-]{1,63})*", "one host name or IPv4 address, without a port"),
    "external_database_ca_file": (r"/.+", "the absolute path of the CA's certificate"),
    "external_database_user": IDENTIFIER,
    NAME: IDENTIFIER,
    VECTOR: IDENTIFIER,
    "secret_langflow_database_password": (r"[!-~]{0,200}", "up to 200 ASCII characters, no spaces"),
}
CONFLICTS = {
    "peer_inventory": "two sites replicate and fence the database through Patroni",
    "tenants": "the kit creates each tenant's login and databases as a superuser",
    "pgbouncer_enabled": "the kit's PgBouncer runs on its database nodes",
    "fast_failover": "fast failover acts on Patroni and etcd",
}


def values(site: Site) -> Iterator[Problem]:
    """Require values that stay plain text in URLs, SQL and libpq's service file."""
    if not site.has_external_database:
        return
    for name, (form, wanted) in FORMS.items():
        value = site.value(name)
        if value is not None and not re.fullmatch(form, value, re.ASCII):
            reason = "cannot be used to connect to the external database"
            yield Problem(CHECK, name, shown(name, value), reason, f"use {wanted}")
    port = site.value("external_database_port")
    if port is not None and not 0 < port < 2**16:
        yield Problem(CHECK, "external_database_port", str(port), "is no port", "use 1 to 65535")
    if (name := site.value(NAME)) and name == site.value(VECTOR):
        reason = "is also LangFlow's own database, whose schema check allows no other tables"
        yield Problem(CHECK, VECTOR, name, reason, "name a second database")


def combinations(site: Site) -> Iterator[Problem]:
    """Reject what cannot work without Patroni, etcd or a superuser."""
    if not site.has_external_database:
        return
    for name, why in CONFLICTS.items():
        if site.raw(name) is not Unset and (value := site.value(name)):
            text = "" if isinstance(value, list) else str(value)
            reason = f"does not work with an external database: {why}"
            yield Problem(CHECK, name, text, reason, f"remove it, or remove {HOST}")
    for group in ("postgresql", "etcd"):
        if members := site.members(group):
            reason = "a site with an external database runs neither Patroni nor etcd"
            fix = f"on a new site, empty the group; on a deployed one, remove {HOST}"
            yield Problem(CHECK, f"group {group}", listing(members), reason, fix)


CHECKS = (values, combinations)
