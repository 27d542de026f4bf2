"""Send SSRF-protected requests through the outbound proxy."""

import os
from types import ModuleType
from typing import Any

from langflow_patches.core.patch import Patch


def apply(module: ModuleType) -> None:
    """Change both transports, if the site has a proxy."""
    if proxy := os.environ.get("LANGFLOW_HA_PROXY_URL"):
        route_through(proxy, module.SSRFProtectedTransport, "handle_async_request")
        route_through(proxy, module.SSRFProtectedSyncTransport, "handle_request")


def route_through(proxy: str, transport: Any, method: str) -> None:
    """Make a pinning transport use the proxy, except for hosts in NO_PROXY. It still refuses unchecked hosts."""
    from urllib.request import proxy_bypass

    pin, send = transport.__init__, getattr(transport, method)

    def initialize(self: Any, pinned_ips: dict[str, list[str]], **options: Any) -> None:
        pin(self, pinned_ips, **options)
        proxied = bool(pinned_ips) and not any(map(proxy_bypass, pinned_ips))
        self.checks_host = proxied and options.pop("fail_closed", True)
        if proxied:
            super(transport, self).__init__(**options | {"proxy": proxy})

    def handle(self: Any, request: Any) -> Any:
        host = request.url.raw_host.decode("ascii")
        if self.checks_host and host not in self.pinned_ips:
            raise RuntimeError(f"SSRF protection has not checked the host {host}")
        return send(self, request)

    transport.__init__ = initialize
    setattr(transport, method, handle)


PATCHES = [
    Patch(
        target="lfx.utils.ssrf_transport",
        needs=(
            "SSRFProtectedTransport.__init__(pinned_ips)",
            "SSRFProtectedTransport.pinned_ips",
            "SSRFProtectedSyncTransport.__init__(pinned_ips)",
            "SSRFProtectedSyncTransport.pinned_ips",
        ),
        kind="security",
        reason="The transports that pin a host to its checked addresses ignore the proxy variables.",
        apply=apply,
    )
]
