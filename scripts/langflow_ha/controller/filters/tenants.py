"""Derive each tenant's names, ports and limits from its entry in `tenants`. Preflight has validated the entries."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from langflow_ha.controller.filters import connections
from langflow_ha.controller.filters.members import member_name
from langflow_ha.controller.filters.values import as_list

FIRST_PORT = 17000
# LangFlow silently takes the next port if its own is in use, so the next ones stay free.
PORTS = {"port": 0, "metrics_port": 5, "proxy_port": 6, "runs_port": 7, "tls_port": 8}
PORTS_PER_TENANT = 10
DEFAULTS: dict[str, Any] = {
    "memory_max": "2G",
    "cpu_quota": "100%",
    "database_connections": 10,
    "custom_components": "admin_only",
    "environment": {},
    "requests": 0,
    "requests_per_credential": 0,
    "certificate_file": "",
    "private_key_file": "",
}
SECRETS = (
    "key",
    "superuser_password",
    "database_password",
    "access_key",
    "secret_key",
    "token_key",
)
PROVIDED = ("models", "shared_variables", "mcp_servers")
NAME = "[a-z][a-z0-9]{1,15}"
NAME_RULE = "2 to 16 lower-case letters and digits, beginning with a letter"


def is_name(value: object) -> bool:
    """Tell whether a tenant's name is safe in the names of units, users, databases and buckets."""
    return isinstance(value, str) and re.fullmatch(NAME, value) is not None


def mebibytes(size: object) -> int:
    """Return a size like 1536M or 2G in MiB, or 0 if it has another form."""
    match = re.fullmatch(r"([0-9]+(?:\.[0-9]+)?)([MG])", str(size))
    return int(float(match[1]) * (1024 if match[2] == "G" else 1)) if match else 0


def secret_kind(variable: str) -> str:
    """Return which of a tenant's SECRETS a variable holds, or "" for any other variable."""
    match = re.fullmatch(f"secret_tenant_{NAME}_({'|'.join(SECRETS)})", variable)
    return match[1] if match else ""


def secret_name(tenant: str, secret: str) -> str:
    """Return the vault variable of one of a tenant's SECRETS."""
    return f"secret_tenant_{tenant}_{secret}"


def resolve(entry: Mapping[str, Any], langflow_nodes: Sequence[str]) -> dict[str, Any]:
    """Return an entry with its defaults and derived values. `nodes` holds member names, the active node first."""
    name, number = entry["name"], int(entry["number"])
    nodes = as_list(entry.get("nodes"))
    if not nodes:
        # Tenants start on different nodes.
        first = number % max(len(langflow_nodes), 1)
        nodes = [*langflow_nodes[first:], *langflow_nodes[:first]]
    return {
        **DEFAULTS,
        "bucket": f"tenant-{name}",
        # These hold keys, and many tasks loop over the result.
        **{key: value for key, value in entry.items() if key not in PROVIDED},
        **{key: FIRST_PORT + PORTS_PER_TENANT * number + step for key, step in PORTS.items()},
        "number": number,
        "host": entry["host"].lower(),
        "nodes": [member_name(node) for node in nodes],
        "sandbox_allow": as_list(entry.get("sandbox_allow")),
        "unit": f"langflow@{name}.service",
        "user": f"tenant-{name}",
        "role": f"tenant_{name}",
        "database": f"tenant_{name}",
        "vector_database": f"tenant_{name}_kb",
        "secrets": {secret: secret_name(name, secret) for secret in SECRETS},
    }


def resolve_all(
    entries: Iterable[Mapping[str, Any]] | None, langflow_nodes: Sequence[str]
) -> list[dict[str, Any]]:
    """Resolve every entry of `tenants`."""
    return [resolve(entry, list(langflow_nodes)) for entry in entries or []]


def provided(entries: Iterable[Mapping[str, Any]] | None) -> dict[str, dict[str, Any]]:
    """Return what each tenant provides to its users, by its name."""
    return {entry["name"]: {key: entry.get(key, []) for key in PROVIDED} for entry in entries or []}


def roles(
    tenants: Sequence[Mapping[str, Any]], passwords: Sequence[str], configuration: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return each resolved tenant's entry of `postgresql_roles`."""
    return [
        {
            "name": tenant["role"],
            "password": password,
            "databases": [tenant["database"], tenant["vector_database"]],
            "configuration": configuration,
            "connection_limit": connections.of_tenant(tenant),
        }
        for tenant, password in zip(tenants, passwords, strict=True)
    ]


def databases(tenants: Sequence[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return each resolved tenant's two entries of `postgresql_databases`."""
    found = []
    for tenant in tenants:
        main = {"name": tenant["database"], "owner": tenant["role"], "private": True}
        found += [main, {**main, "name": tenant["vector_database"], "extensions": ["vector"]}]
    return found


def buckets(
    tenants: Sequence[Mapping[str, Any]], access_keys: Sequence[str], secret_keys: Sequence[str]
) -> list[dict[str, Any]]:
    """Return each resolved tenant's entry of `minio_further_buckets`."""
    return [
        {"name": tenant["bucket"], "versioned": True, "access_key": access, "secret_key": secret}
        for tenant, access, secret in zip(tenants, access_keys, secret_keys, strict=True)
    ]


def routes(
    tenants: Sequence[Mapping[str, Any]], public_keys: Sequence[str]
) -> list[dict[str, Any]]:
    """Return `haproxy_tenants`. `public_keys` is empty if the balancers verify no tokens."""
    return [
        {
            **{key: tenant[key] for key in ("name", "host", "nodes")},
            "port": tenant["tls_port"],
            **{key: int(tenant[key]) for key in ("requests", "requests_per_credential")},
            "token_public_key": public_key,
        }
        for tenant, public_key in zip(tenants, public_keys or [""] * len(tenants), strict=True)
    ]
