"""Expose the filters from langflow_ha.controller.filters, where they are typed and tested."""

from __future__ import annotations

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.controller.bundle.components import node_packages
from langflow_ha.controller.filters import (
    backends,
    database,
    egress,
    firewall,
    members,
    pgbouncer,
    scrapes,
    tenants,
    values,
)
from langflow_ha.controller.secrets.token_key import token_public_key
from langflow_ha.controller.site.secret_forms import kit_password
from langflow_ha.controller.users import payload
from langflow_ha.inside.config.sealed import seal
from langflow_ha.node.lib.members import url_host


class FilterModule:
    """Provide the filter plugin under the class name that Ansible requires."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filters of this file by name."""
        return {
            "as_list": values.as_list,
            "backend_sets": backends.backend_sets,
            "cluster_members": members.cluster_members,
            "component_packages": node_packages,
            "database_url": database.url,
            "dns_name": members.dns_name,
            "egress_destination": egress.destination,
            "egress_endpoint": egress.endpoint,
            "egress_private_except": egress.private_except,
            "egress_with_local": egress.with_local,
            "host_values": members.host_values,
            "inventory_name": members.inventory_name,
            "is_address": members.is_address,
            "kit_password": kit_password,
            "member_name": members.member_name,
            "member_scrapes": scrapes.member_scrapes,
            "member_urls": members.member_urls,
            "missing_session_limits": database.missing_session_limits,
            "node_address": members.node_address,
            "node_rules": firewall.node_rules,
            "nodes_with_groups": members.nodes_with_groups,
            "pgbouncer_pools": pgbouncer.pools,
            "resolve_tenants": tenants.resolve_all,
            "seal": seal,
            "tenant_buckets": tenants.buckets,
            "tenant_databases": tenants.databases,
            "tenant_provided": tenants.provided,
            "tenant_roles": tenants.roles,
            "tenant_routes": tenants.routes,
            "tenant_scrapes": scrapes.tenant_scrapes,
            "token_public_key": token_public_key,
            "url_host": url_host,
            "users_program": payload.program,
        }
