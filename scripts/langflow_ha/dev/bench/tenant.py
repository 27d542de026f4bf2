"""Address one of a lab's tenants instead of its default LangFlow."""

from __future__ import annotations

from dataclasses import replace

from langflow_ha.controller.filters.tenants import resolve_all
from langflow_ha.controller.site.inventory import Site, SiteError, open_inventory
from langflow_ha.dev.lab.model import Lab


def first(site: Site, lab: Lab) -> tuple[Site, str, str]:
    """Return the site with the first tenant's login and active node, the tenant's host name, and its unit."""
    _, inventory, variables = open_inventory(site.inventory, lab.vault_password_file)
    hosts = inventory.get_hosts("langflow")
    values = variables.get_vars(host=hosts[0])
    tenants = resolve_all(values.get("tenants"), [host.name for host in hosts])
    if not tenants:
        raise SiteError(f"the lab {lab.name} has no tenant; see docs/tenants.md")
    tenant = tenants[0]
    login = {"password": str(values[tenant["secrets"]["superuser_password"]])}
    active = site.node(tenant["nodes"][0])
    return replace(site, credentials=login, nodes=(active,)), tenant["host"], tenant["unit"]
