"""Find the tenants of an inventory, which may not have a vault yet."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import get_file_vault_secret
from ansible.plugins.loader import init_plugin_loader
from ansible.utils.collection_loader import AnsibleCollectionConfig

from langflow_ha.controller.filters.tenants import NAME_RULE, is_name
from langflow_ha.controller.site import peer
from langflow_ha.controller.site.inventory import forget_variable_files


def tenant_names(inventory_dir: Path, vault_password_file: Path) -> list[str]:
    """Return the names in `tenants`, wherever the inventory sets it. Raises ValueError."""
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    loader = DataLoader()
    try:
        secret = get_file_vault_secret(filename=str(vault_password_file.resolve()), loader=loader)
        secret.load()
        loader.set_vault_secrets([("default", secret)])
        inventory = peer.load(inventory_dir, loader)
        site = inventory.hosts[inventory.groups["cluster"][0]]
        entries = site.raw.get("tenants") or []
        if isinstance(entries, str):
            entries = site["tenants"]
        # Only the names are evaluated: other keys may refer to secrets that do not exist yet.
        names = site.render([e.get("name") if isinstance(e, Mapping) else e for e in entries])
    except peer.PeerError as error:
        raise ValueError(error.reason) from error
    except (AnsibleError, TypeError) as error:
        raise ValueError(f"tenants cannot be read: {error}") from error
    finally:
        # The caller may create the vault next.
        forget_variable_files()
    for name in names:
        if not is_name(name):
            raise ValueError(f"tenants: the name {name!r} is not {NAME_RULE}")
    return [str(name) for name in names]
