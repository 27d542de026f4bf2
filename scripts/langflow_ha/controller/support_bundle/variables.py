"""Read the inventory's variables, and find out which of them are encrypted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleUndefinedVariable
from ansible.parsing.vault import EncryptedString, is_encrypted_file
from ansible.template import Templar

from langflow_ha.controller.site.inventory import Site, SiteError, lab_description, open_inventory
from langflow_ha.controller.support_bundle.mask import texts

_MAGIC = ("groups", "hostvars", "omit", "vars")
_PUBLIC = ("database_login", "tls_ca_certificate")


def _rendered(value: Any, templar: Any, encrypted: set[str]) -> Any:
    """Return plain data, and add its inline vault values to `encrypted`."""
    if isinstance(value, Mapping):
        return {str(key): _rendered(item, templar, encrypted) for key, item in value.items()}
    if isinstance(value, list):
        return [_rendered(item, templar, encrypted) for item in value]
    if isinstance(value, EncryptedString):
        encrypted.add(str(value))
        return str(value)
    try:
        return templar.template(value)
    except AnsibleUndefinedVariable:
        return "[known only to a playbook]"


def _vault_values(directory: Path, loader: Any) -> Iterator[str]:
    # The second pattern enters directories that are links.
    for path in {*directory.glob("*_vars/*"), *directory.glob("*_vars/*/**/*")}:
        if path.is_file() and path.suffix in ("", ".yml", ".yaml", ".json"):
            with path.open("rb") as file:
                values = loader.load_from_file(str(path)) if is_encrypted_file(file) else None
            if isinstance(values, Mapping):
                yield from texts([value for name, value in values.items() if name not in _PUBLIC])


def read(site: Site, password_file: Path | None) -> tuple[dict[str, Any], set[str]]:
    """Return the variables by host, and the values that ansible-vault protects. Raises SiteError."""
    if site.lab and (own := lab_description(site.lab / "lab.json").get("vault_password_file")):
        password_file = Path(own)
    directory = site.inventory if site.inventory.is_dir() else site.inventory.parent
    hosts: dict[str, dict[str, Any]] = {}
    reading = "the vault"
    try:
        loader, inventory, manager = open_inventory(site.inventory, password_file)
        encrypted = set(_vault_values(directory.resolve(), loader))
        for node in filter(None, (*site.nodes, site.witness)):
            host = node.inventory_name or node.name
            values = manager.get_vars(host=inventory.get_host(host))
            templar = Templar(loader=loader, variables=values)
            hosts[host] = {}
            for name in sorted(values.keys() - _MAGIC):
                reading = f"{name} of {host}"
                hosts[host][name] = _rendered(values[name], templar, encrypted)
    except (AnsibleError, OSError) as error:
        raise SiteError(f"cannot read {reading}, so it could not be masked: {error}") from error
    return hosts, encrypted
