"""Read a site's LangFlow version and additional packages from its inventory."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

from langflow_ha.controller.bundle import langflow, site_packages
from langflow_ha.controller.bundle.site_packages import INDEXES, REQUIREMENTS, SitePackages
from langflow_ha.controller.site.inventory import lab_description

DEFAULTS = {"inventory_dir": "", "langflow_version": langflow.VERSION, REQUIREMENTS: []}


class InventoryError(ValueError):
    """Ansible cannot read the inventory, so it is unknown whether the site has packages of its own."""


def vault_password_file(inventory: Path) -> str:
    """Return the path of the inventory's vault password, or "" if none is set."""
    lab = inventory.parent / "lab.json"
    own = lab_description(lab).get("vault_password_file") if lab.is_file() else ""
    return str(own or os.environ.get("ANSIBLE_VAULT_PASSWORD_FILE", ""))


def _host_settings(inventory: Path, defaults: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the variables named in `defaults` for each LangFlow node, templates rendered."""
    from ansible.errors import AnsibleError
    from ansible.inventory.manager import InventoryManager
    from ansible.parsing.dataloader import DataLoader
    from ansible.parsing.vault import get_file_vault_secret
    from ansible.plugins.loader import init_plugin_loader
    from ansible.template import Templar
    from ansible.utils.collection_loader import AnsibleCollectionConfig
    from ansible.vars.manager import VariableManager

    from langflow_ha.controller.filters.values import plain

    # Needed for lookup plugins from collections, such as a password lookup in HashiCorp Vault.
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    loader = DataLoader()
    found = []
    try:
        if password_file := vault_password_file(inventory):
            secret = get_file_vault_secret(filename=password_file, loader=loader)
            secret.load()
            loader.set_vault_secrets([("default", secret)])
        manager = InventoryManager(loader=loader, sources=[str(inventory.absolute())])
        variables = VariableManager(loader=loader, inventory=manager)
        for name in manager.get_groups_dict().get("langflow", []):
            values = variables.get_vars(host=manager.get_host(name))
            render = Templar(loader=loader, variables=values).template
            found.append({n: plain(render(values.get(n, d))) for n, d in defaults.items()})
    except AnsibleError as error:
        fix = "; set ANSIBLE_VAULT_PASSWORD_FILE" if "vault" in str(error).lower() else ""
        raise InventoryError(f"{inventory}: {str(error).rstrip('.')}{fix}") from error
    return found


def read(inventory: Path) -> tuple[str, SitePackages]:
    """Return a site's LangFlow version and its own packages; ValueError names what is wrong."""
    if not inventory.exists():
        raise InventoryError(f"inventory {inventory} does not exist")
    hosts = _host_settings(inventory, DEFAULTS | {INDEXES: []})
    if not hosts:
        raise InventoryError(f"{inventory}: the group `langflow` has no hosts")
    first = hosts[0]
    if any(host[REQUIREMENTS] != first[REQUIREMENTS] for host in hosts):
        raise ValueError(
            f"{REQUIREMENTS} differs between the LangFlow nodes of {inventory}: set it once, in group_vars/all"
        )
    packages = site_packages.parse(
        Path(first["inventory_dir"]), first[REQUIREMENTS], first[INDEXES]
    )
    return str(first["langflow_version"]), packages
