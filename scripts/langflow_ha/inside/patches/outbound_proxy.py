"""Send SSRF-protected requests through the outbound proxy."""

from functools import cache
from typing import Any

from langflow_ha.inside.config.settings import PROXY_URL, settings
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def use_proxy(call: Call, self: Any, pinned_ips: Any, verify: Any, fail_closed: bool) -> None:
    """Make a pinning transport use the proxy, except for hosts in NO_PROXY. It still refuses unchecked hosts."""
    from urllib.request import proxy_bypass

    call()
    direct = self._pool.create_connection

    @cache
    def proxied() -> Any:
        stock = next(base for base in type(self).__mro__ if base.__module__ == "httpx")
        return stock(verify=verify, proxy=settings().proxy_url)._pool

    # Decide for each connection: an allowed host has no pin, and A2A Agent adds pins later.
    def connect(origin: Any) -> Any:
        host = origin.host.decode("ascii")
        if proxy_bypass(host) or (fail_closed and pinned_ips and host not in pinned_ips):
            # LangFlow's own connection refuses the unchecked host.
            return direct(origin)
        return proxied().create_connection(origin)

    self._pool.create_connection = connect


PATCHES = [
    Patch(
        target="lfx.utils.ssrf_transport",
        wraps={
            "SSRFProtectedTransport.__init__": use_proxy,
            "SSRFProtectedSyncTransport.__init__": use_proxy,
        },
        needs=("SSRFProtectedTransport._pool", "SSRFProtectedSyncTransport._pool"),
        kind="security",
        reason="The transports that pin a host to its checked addresses ignore the proxy variables.",
        setting=PROXY_URL,
    )
]
