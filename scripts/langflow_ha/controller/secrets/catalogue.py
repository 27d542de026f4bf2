"""What secrets a site has and how each one is made. Pure apart from the random source."""

from __future__ import annotations

import secrets
import string
from collections.abc import Callable, Iterable, Sequence

from cryptography.fernet import Fernet

from langflow_ha.controller.filters.tenants import secret_kind, secret_name
from langflow_ha.controller.secrets.authority import new_authority_key
from langflow_ha.controller.secrets.token_key import new_token_key

# Letters and digits only: the values end up in URLs, HAProxy configuration and
# YAML, and a quoting mistake there costs more than a few characters of length.
ALPHABET = string.ascii_letters + string.digits

CA_KEY = "secret_tls_ca_key"
TOKEN_KEY = "secret_langflow_token_key"  # noqa: S105
SSO_COOKIE_KEY = "secret_sso_cookie_key"
ROOT_PASSWORD = "secret_minio_root_password"  # noqa: S105
ROOT_USER = "secret_minio_root_user"
"""Made only together with ROOT_PASSWORD: older vaults lack it, and a new name restarts all MinIO members at once."""


def password(length: int = 32) -> str:
    """Return a random password of `length` letters and digits, with at least one of each kind."""
    while True:
        value = "".join(secrets.choice(ALPHABET) for _ in range(length))
        if (
            any(c.islower() for c in value)
            and any(c.isupper() for c in value)
            and any(c.isdigit() for c in value)
        ):
            return value


def _access_key() -> str:
    """Return an S3 access key: 20 upper-case letters and digits, as the S3 tools expect."""
    return "".join(secrets.choice(string.ascii_uppercase + string.digits) for _ in range(20))


def _fernet_key() -> str:
    return Fernet.generate_key().decode("ascii")


GENERATORS: dict[str, Callable[[], str]] = {
    "secret_postgresql_superuser_password": password,
    "secret_postgresql_replication_password": password,
    "secret_postgresql_rewind_password": password,
    "secret_patroni_rest_password": password,
    "secret_langflow_database_password": password,
    "secret_valkey_password": password,
    ROOT_USER: _access_key,
    ROOT_PASSWORD: password,
    "secret_object_store_access_key": _access_key,
    "secret_object_store_secret_key": lambda: password(40),
    "secret_langflow_secret_key": _fernet_key,
    "secret_langflow_cache_signing_key": lambda: password(64),
    TOKEN_KEY: new_token_key,
    "secret_langflow_superuser_password": lambda: password(24),
    "secret_haproxy_stats_password": password,
    SSO_COOKIE_KEY: password,
    "secret_status_page_password": lambda: password(24),
    "secret_monitoring_password": lambda: password(24),
    "secret_backup_passphrase": lambda: password(40),
    "secret_backup_access_key": _access_key,
    "secret_backup_secret_key": lambda: password(40),
    CA_KEY: new_authority_key,
}
"""Every secret of a site, by variable name, with the function that makes a new value."""

TENANT_GENERATORS: dict[str, Callable[[], str]] = {
    "key": _fernet_key,
    "superuser_password": lambda: password(24),
    "database_password": password,
    "access_key": _access_key,
    "secret_key": lambda: password(40),
    "token_key": new_token_key,
}


def generators(tenants: Iterable[str]) -> dict[str, Callable[[], str]]:
    """Return GENERATORS plus the secrets of these tenants."""
    return GENERATORS | {
        secret_name(tenant, kind): make
        for tenant in tenants
        for kind, make in TENANT_GENERATORS.items()
    }


TOGETHER: tuple[frozenset[str], ...] = (
    frozenset({"secret_object_store_access_key", "secret_object_store_secret_key"}),
    frozenset({"secret_backup_access_key", "secret_backup_secret_key"}),
    frozenset({ROOT_USER, ROOT_PASSWORD}),
)
"""Secrets that rotate as a pair. With a new access key for a bucket, the old pair keeps working until all clients have switched."""


SHORT = {
    # Plain `superuser` means LangFlow's. PostgreSQL's must be named in full.
    "superuser": "langflow_superuser",
    "database": "langflow_database",
    "store": "object_store_secret",
    "backup": "backup_secret",
    "store_root": "minio_root",
}
"""Short name → the secret's name without the `secret_` prefix and its suffix."""


def rotated_together(names: Sequence[str]) -> list[str]:
    """Return the names plus the secrets that rotate with them, in the order of GENERATORS, tenants' last."""
    selected = set(names)
    for pair in TOGETHER:
        if pair & selected:
            selected |= pair
    return [name for name in GENERATORS if name in selected] + sorted(selected - set(GENERATORS))


def full_name(name: str) -> str:
    """Return the variable for a short name: `superuser`, `valkey`, `tenant-acme-superuser` or the full name.

    Raises KeyError with the candidates when the name is unknown or fits several.
    """
    if name in GENERATORS or secret_kind(name):
        return name
    normalized = name.replace("-", "_")
    normalized = SHORT.get(normalized, normalized)
    for exact in (
        f"secret_{normalized}",
        f"secret_{normalized}_password",
        f"secret_{normalized}_key",
    ):
        if exact in GENERATORS or secret_kind(exact):
            return exact
    matches = [candidate for candidate in GENERATORS if normalized in candidate]
    if matches == [ROOT_USER, ROOT_PASSWORD]:
        return ROOT_PASSWORD
    if len(matches) == 1:
        return matches[0]
    raise KeyError(
        f"{name!r} does not match exactly one secret; the candidates are: "
        + ", ".join(matches or GENERATORS)
    )
