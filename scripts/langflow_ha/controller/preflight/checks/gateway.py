"""Check the gateway's rate limits and token key."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.secret_values import INIT, ROTATE
from langflow_ha.controller.preflight.model import Problem, Site
from langflow_ha.controller.secrets.catalogue import TOKEN_KEY
from langflow_ha.controller.secrets.token_key import token_public_key

RANGES = {
    "gateway_requests_per_address": (0, 1_000_000),
    "gateway_requests_per_credential": (0, 1_000_000),
    "gateway_window_seconds": (1, 86400),
}
SIGNING = ("LANGFLOW_ALGORITHM", "LANGFLOW_PRIVATE_KEY", "LANGFLOW_PUBLIC_KEY")


def _problem(name: str, value: object, reason: str, fix: str) -> Problem:
    return Problem("gateway", name, shown(name, value), reason, fix)


def numbers(site: Site) -> Iterator[Problem]:
    """Reject limits and windows that are out of range."""
    for name, (minimum, maximum) in RANGES.items():
        value = site.value(name)
        if value is not None and not minimum <= value <= maximum:
            reason = f"is not a whole number from {minimum} to {maximum}"
            yield _problem(name, value, reason, "correct it, or remove it for the default")


def token_key(site: Site) -> Iterator[Problem]:
    """Require a usable key, but only for token verification: an older vault has none."""
    if not site.value("gateway_verify_tokens"):
        return
    if not (key := site.value(TOKEN_KEY)):
        reason = "is not set, and gateway_verify_tokens needs it"
        yield Problem("gateway", TOKEN_KEY, "", reason, INIT + "; it adds the missing secrets")
        return
    try:
        token_public_key(key)
    except ValueError as error:
        yield _problem(TOKEN_KEY, key, str(error), ROTATE.format(name=TOKEN_KEY))


def own_signing(site: Site) -> Iterator[Problem]:
    """Reject settings with which LangFlow would sign tokens that the balancers refuse."""
    if not site.value("gateway_verify_tokens"):
        return
    for variables in site.hosts.values():
        extra = variables.get("langflow_extra_environment")
        for name in SIGNING:
            if isinstance(extra, dict) and name in extra:
                yield Problem(
                    "gateway",
                    "langflow_extra_environment",
                    name,
                    "overrides how gateway_verify_tokens has LangFlow sign its tokens",
                    "remove this entry",
                )


CHECKS = (numbers, token_key, own_signing)
