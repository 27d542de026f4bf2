"""Let flows reach the URLs that the site provides, and no other port of their hosts.

LangFlow's own list of allowed private hosts has no ports.
"""

from contextvars import ContextVar
from typing import Any

from langflow_ha.inside.config.provided import SETTING, provided
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

any_port = ContextVar("any_port", default=False)


def is_open(url: Any) -> bool:
    """Tell whether the site provides a URL with this scheme, host and port."""
    return not any_port.get() and provided().opens(str(url))


def validate(call: Call, url: str) -> Any:
    """Leave every other URL to LangFlow."""
    return None if is_open(url) else call()


def validate_and_resolve(call: Call, url: str) -> Any:
    """Pin no address, as for an allowed host."""
    return (url, []) if is_open(url) else call()


def validate_host(call: Call) -> Any:
    """LangFlow checks a bare host as a URL with port 80, but its driver then connects to any port."""
    before = any_port.set(True)
    try:
        return call()
    finally:
        any_port.reset(before)


def require_https(call: Call, base_url: Any) -> Any:
    """The operator may have chosen plain HTTP."""
    return None if is_open(base_url) else call()


REASON = "Flows would need all ports of the hosts of the site's models and MCP servers."
PATCHES = [
    Patch(
        target="lfx.utils.ssrf_protection",
        wraps={
            "validate_url_for_ssrf": validate,
            "validate_and_resolve_url": validate_and_resolve,
            "validate_connector_hostname_for_ssrf": validate_host,
        },
        kind="convenience",
        reason=REASON,
        setting=SETTING,
    ),
    Patch(
        target="lfx.base.models.provider_ssrf",
        wraps={"_require_https_for_credentialed_endpoint": require_https},
        kind="convenience",
        reason=REASON,
        setting=SETTING,
    ),
]
