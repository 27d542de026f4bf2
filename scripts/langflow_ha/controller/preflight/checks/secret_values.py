"""Check that secrets are set, strong, distinct and in the required format."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Problem, Site, Unset, contains_placeholder
from langflow_ha.controller.site.secret_forms import FORMER, is_fernet_key, weakness

INIT = "run: langflow-ha secrets init --inventory <directory of this inventory>"
ROTATE = "run: langflow-ha secrets init --inventory <directory of this inventory> --rotate {name}"
GIVEN_BY_OTHERS = {
    "secret_object_store_access_key": "storage_backend",
    "secret_object_store_secret_key": "storage_backend",
    "secret_backup_access_key": "backup_target",
    "secret_backup_secret_key": "backup_target",
}
"""Secret → the setting that, when `s3`, means the external object storage issues the secret."""


def _values(site: Site) -> dict[str, str]:
    """Return the secrets that are set and filled in."""
    found = {name: site.value(name) for name in site.specs.secrets}
    return {name: value for name, value in found.items() if value}


def missing(site: Site) -> Iterator[Problem]:
    """Report missing secrets, as a single problem if all are missing."""
    required = [name for name, option in site.specs.secrets.items() if option.required]
    absent = [name for name in required if site.raw(name) is Unset or site.raw(name) in ("", None)]
    if len(absent) == len(required):
        yield Problem(
            "secret",
            "secret_*",
            "",
            f"none of the {len(absent)} secrets is set; the inventory has no vault yet",
            INIT + "; it makes them all",
        )
        return
    for name in absent:
        yield Problem("secret", name, "", "is not set", INIT + "; it adds the missing secrets")


def weak(site: Site) -> Iterator[Problem]:
    """Reject secrets that are easy to guess."""
    for name, value in _values(site).items():
        if name in {"secret_langflow_secret_key", "secret_tls_ca_key"}:
            continue
        if name in GIVEN_BY_OTHERS and site.value(GIVEN_BY_OTHERS[name]) == "s3":
            continue
        reason = weakness(value)
        if reason:
            yield Problem("secret", name, shown(name, value), reason, ROTATE.format(name=name))


def equal(site: Site) -> Iterator[Problem]:
    """Reject a value that is used for two secrets: leaking one would leak both."""
    owners: dict[str, list[str]] = {}
    for name, value in _values(site).items():
        owners.setdefault(value, []).append(name)
    for value, names in owners.items():
        if len(names) > 1:
            yield Problem(
                "secret",
                names[1],
                shown(names[1], value),
                f"has the same value as {names[0]}",
                ROTATE.format(name=names[1]),
            )


def fernet(site: Site) -> Iterator[Problem]:
    """Require a Fernet key: LangFlow starts with any other key, but then cannot decrypt what it stored."""
    name = "secret_langflow_secret_key"
    value = site.value(name)
    if value and not is_fernet_key(value):
        yield Problem(
            "secret",
            name,
            shown(name, value),
            "is not a Fernet key (32 bytes in URL-safe base64, 44 characters)",
            "copy the key of the old installation unchanged, or for a new site "
            + ROTATE.format(name=name),
        )


def unfinished(site: Site) -> Iterator[Problem]:
    """Reject an unfinished rotation of LangFlow's key: the database may still be encrypted with the previous key."""
    name = "secret_langflow_secret_key" + FORMER
    if site.raw(name) is not Unset:
        yield Problem(
            "secret",
            name,
            shown(name, site.raw(name)),
            "a rotation of LangFlow's secret key has not finished",
            "run playbooks/rotate_langflow_key.yml first; it finishes the rotation and removes this value",
        )


def text_only(site: Site) -> Iterator[Problem]:
    """Reject secrets that YAML did not parse as strings."""
    for name in site.specs.secrets:
        raw = site.raw(name)
        if isinstance(raw, str) and contains_placeholder(raw):
            continue
        if raw is not Unset and raw not in ("", None) and not isinstance(raw, str):
            yield Problem(
                "secret",
                name,
                "",
                f"is of type {type(raw).__name__}, so YAML has altered the value",
                "put the value in quotes",
            )


CHECKS = (missing, weak, equal, fernet, unfinished, text_only)
