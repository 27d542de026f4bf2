"""Check the settings of single sign-on."""

from __future__ import annotations

import re
from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.secret_values import INIT, ROTATE
from langflow_ha.controller.preflight.model import Problem, Site
from langflow_ha.controller.secrets.catalogue import SSO_COOKIE_KEY

SETTINGS = {
    "sso_issuer_url": "copy `issuer` from the provider's /.well-known/openid-configuration",
    "sso_jwks_url": "copy `jwks_uri` from the provider's /.well-known/openid-configuration",
    "sso_client_id": "copy the client ID from the provider",
    "sso_client_secret": "copy the client secret from the provider, and encrypt it with ansible-vault",
}
"""Variable → where its value comes from."""
_URL = r"https://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:[1-9][0-9]{0,4})?"
FORMS = {
    "sso_issuer_url": (_URL + r"(/(?:(?![?#])[!-~])*)?", "is not an https:// URL without a query"),
    "sso_jwks_url": (_URL + r"(/[!-~]*)?", "is not an https:// URL"),
    # LangFlow would read a comma as a list of audiences.
    "sso_client_id": (r"[^\s,]+", "contains a comma or white space"),
    "sso_client_secret": (r"[ -~]+", "contains a line break or a character outside ASCII"),
}
VERIFICATION = tuple(
    f"LANGFLOW_EXTERNAL_AUTH_{name}"
    for name in ("ENABLED", "ISSUER", "JWKS_URL", "AUDIENCE", "TOKEN_HEADER", "TRUSTED_JWT_DECODE")
)


def settings(site: Site) -> Iterator[Problem]:
    """Require all settings or none, each in its form."""
    values = {name: site.value(name) for name in SETTINGS}
    given = [name for name, value in values.items() if value]
    for name, value in values.items():
        form, reason = FORMS[name]
        if given and value == "":
            yield Problem("sso", name, "", f"is not set, but {given[0]} is", SETTINGS[name])
        elif value and not re.fullmatch(form, value):
            yield Problem("sso", name, shown(name, value), reason, SETTINGS[name])


def cookie_key(site: Site) -> Iterator[Problem]:
    """Require the cookie key, but only for single sign-on: an older vault has none."""
    if not site.value("sso_issuer_url"):
        return
    name, key = SSO_COOKIE_KEY, site.value(SSO_COOKIE_KEY)
    if not key:
        reason = "is not set, and single sign-on needs it"
        yield Problem("sso", name, "", reason, INIT + "; it adds the missing secrets")
    elif len(key.encode()) != 32:
        reason = "does not have 32 characters"
        yield Problem("sso", name, shown(name, key), reason, ROTATE.format(name=name))


def own_verification(site: Site) -> Iterator[Problem]:
    """Reject settings that change which tokens LangFlow accepts."""
    if not site.value("sso_issuer_url"):
        return
    extras = [host.get("langflow_extra_environment") for host in site.hosts.values()]
    names = {str(name).upper() for extra in extras if isinstance(extra, dict) for name in extra}
    for name in sorted(names.intersection(VERIFICATION)):
        reason = "overrides how LangFlow verifies the tokens of single sign-on"
        yield Problem("sso", "langflow_extra_environment", name, reason, "remove this entry")


CHECKS = (settings, cookie_key, own_verification)
