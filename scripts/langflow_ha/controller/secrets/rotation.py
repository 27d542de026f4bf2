"""Rotate secrets that are in use: decide what to change in the vault so that requests keep working.

There are four methods, depending on what the server supports:
- two names: the new value belongs to a new user, and the old user works until the playbook removes it
  (MinIO's users, the database's login roles);
- two values: the old value stays in the vault as `<name>_former`, because the server accepts both (Valkey) or
  needs the old one to set the new one (LangFlow's superuser);
- with downtime: all members restart at once because they authenticate each other with the value (MinIO's root user),
  or data must be re-encrypted (LangFlow's key). The old value stays in the vault to mark the rotation as in progress;
- one value: the secret is not used while it changes, or its client gets the new value within a second.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.controller.filters.tenants import secret_kind
from langflow_ha.controller.secrets.catalogue import (
    GENERATORS,
    ROOT_PASSWORD,
    ROOT_USER,
    SSO_COOKIE_KEY,
    TOKEN_KEY,
    rotated_together,
)
from langflow_ha.controller.secrets.init import HEADER, dump, is_missing, paths
from langflow_ha.controller.secrets.vault import Vault, VaultError
from langflow_ha.controller.site.secret_forms import DATABASE_LOGIN, FORMER, PREVIOUS

TWO_VALUES = ("secret_valkey_password", "secret_langflow_superuser_password")
LANGFLOW_KEY = "secret_langflow_secret_key"
"""Has its own playbook and must be rotated alone."""
WITH_A_PAUSE = (ROOT_USER, ROOT_PASSWORD, LANGFLOW_KEY)
"""Excluded from `--all`, because rotating them causes downtime."""
DATABASE = "secret_langflow_database_password"
LOGINS = ("langflow_a", "langflow_b")
"""LangFlow's alternating login roles. Before the first rotation it logs in as the database owner, `langflow`."""
STORE_USER = "secret_object_store_access_key"
"""LangFlow's MinIO user. The old one stays in the vault to mark the rotation as in progress."""

REFUSED = {
    "secret_backup_passphrase": (
        "pgBackRest and restic encrypt a repository with its initial passphrase. Use another target "
        "(backup_target) with a new passphrase, and keep the old one as long as its backups"
    ),
    "secret_tls_ca_key": 'every node trusts this CA. See docs/secrets.md, "Replace the CA"',
    SSO_COOKIE_KEY: 'a new key ends every single sign-on session. See docs/gateway.md, "Single sign-on"',
    TOKEN_KEY: 'LangFlow accepts one key at a time, so a new one logs every user out. See docs/gateway.md, "Replace the key"',
}
"""Secrets that cannot change under load: why, and what to do instead."""

GIVEN_BY_OTHERS = {
    "secret_object_store_access_key": ("storage_backend", "minio"),
    "secret_object_store_secret_key": ("storage_backend", "minio"),
    "secret_backup_access_key": ("backup_target", "minio"),
    "secret_backup_secret_key": ("backup_target", "minio"),
    ROOT_USER: ("storage_backend", "minio"),
    ROOT_PASSWORD: ("storage_backend", "minio"),
}
"""Secrets that the kit can generate only if the setting has this value. Otherwise external object storage issues them."""


class RotationError(Exception):
    """The secrets cannot be rotated; the text says which, why, and what to do."""


@dataclass(frozen=True)
class Rotation:
    """What a rotation writes to the vault: names with a new value, and all changed values."""

    names: tuple[str, ...]
    values: Mapping[str, str]


def all_rotatable(settings: Mapping[str, Any]) -> list[str]:
    """Return the secrets that `rotate --all` takes, in the order of GENERATORS."""
    return [n for n in GENERATORS if n not in WITH_A_PAUSE and not refusal(n, settings)]


def refusal(name: str, settings: Mapping[str, Any]) -> str:
    """Return why a secret cannot be rotated at a site with these settings, "" when it can."""
    if name in REFUSED:
        return REFUSED[name]
    if name == DATABASE and settings.get("external_database_host"):
        return 'the database team sets it. See docs/external-database.md, "Change the password"'
    if secret_kind(name):
        return 'a tenant\'s secrets do not change under load. See docs/secrets.md, "Tenants"'
    setting, required = GIVEN_BY_OTHERS.get(name, ("", ""))
    if setting and settings.get(setting, required) != required:
        return (
            f"with {setting}: {settings[setting]} it belongs to external object storage. Create another key there, "
            "store it with `langflow-ha secrets set`, run site.yml, and then delete the old key"
        )
    return ""


def pending(present: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the names whose old value is still in the vault because their rotation is unfinished."""
    return tuple(sorted(n.removesuffix(FORMER) for n in present if n.endswith(FORMER)))


def playbook(names: Sequence[str]) -> str:
    """Return the playbook that deploys the new values of these secrets."""
    return f"playbooks/rotate_{'langflow_key' if LANGFLOW_KEY in names else 'secrets'}.yml"


def decide(
    present: Mapping[str, Any],
    names: Sequence[str],
    settings: Mapping[str, Any],
    make: Mapping[str, Callable[[], str]] = GENERATORS,
) -> Rotation:
    """Return the vault changes that rotate `names` (full variable names).

    Raises RotationError if a secret cannot be rotated or is missing, or if another rotation is unfinished:
    a third value would displace one that is still in use.
    """
    selected = rotated_together(names)
    refused = [f"{name}: {why}" for name in selected if (why := refusal(name, settings))]
    if refused:
        raise RotationError("\n".join(refused))
    if LANGFLOW_KEY in selected and len(selected) > 1:
        raise RotationError(f"{LANGFLOW_KEY} must be rotated alone, because LangFlow stops for it")
    if absent := [name for name in selected if name != ROOT_USER and is_missing(present.get(name))]:
        raise RotationError(
            f"{', '.join(absent)}: not in the vault yet; `langflow-ha secrets init` makes it"
        )
    if unfinished := pending(present):
        raise RotationError(
            f"a rotation of {', '.join(unfinished)} has not ended: run {playbook(unfinished)} first"
        )
    values: dict[str, str] = {}
    for name in selected:
        values[name] = make[name]()
        if name in (*TWO_VALUES, ROOT_PASSWORD, LANGFLOW_KEY, STORE_USER):
            values[name + FORMER] = str(present[name])
        if name == DATABASE:
            login = str(present.get(DATABASE_LOGIN, "langflow"))
            values[DATABASE_LOGIN] = LOGINS[0] if login != LOGINS[0] else LOGINS[1]
            values[DATABASE_LOGIN + FORMER] = login
    return Rotation(tuple(selected), values)


def rotate_secrets(
    inventory_dir: Path,
    vault_password_file: Path,
    names: Sequence[str],
    settings: Mapping[str, Any],
    *,
    dry_run: bool = False,
) -> Rotation:
    """Write new values of `names` to the vault atomically; with `dry_run`, only return them.

    Raises VaultError if the vault cannot be opened, and RotationError as `decide` does.
    """
    vault = _vault(inventory_dir, vault_password_file)
    present = vault.read()
    rotation = decide(present, names, settings)
    if not dry_run:
        vault.write_text(HEADER + dump({**present, **rotation.values}))
    return rotation


def forget(inventory_dir: Path, vault_password_file: Path) -> tuple[str, ...]:
    """Delete all `_former` values from the vault, and return the names that had one.

    LangFlow's old key stays as previous_<name>, because backups from before the rotation need it.
    """
    vault = _vault(inventory_dir, vault_password_file)
    present = vault.read()
    names = pending(present)
    if names:
        kept = {name: value for name, value in present.items() if not name.endswith(FORMER)}
        if LANGFLOW_KEY in names:
            kept[PREVIOUS + LANGFLOW_KEY] = present[LANGFLOW_KEY + FORMER]
        vault.write_text(HEADER + dump(kept))
    return names


def read_pending(inventory_dir: Path, vault_password_file: Path) -> tuple[str, ...]:
    """Return the secrets with an unfinished rotation in an inventory's vault."""
    return pending(_vault(inventory_dir, vault_password_file).read())


def _vault(inventory_dir: Path, vault_password_file: Path) -> Vault:
    vault = Vault(paths(inventory_dir)[0], vault_password_file)
    if not vault.path.exists():
        raise VaultError(f"{vault.path} does not exist; run `langflow-ha secrets init` first")
    return vault
