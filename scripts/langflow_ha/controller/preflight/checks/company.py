"""Check the settings of docs/company.md, and the other text that goes into HAProxy's and LangFlow's configuration."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any
from urllib.parse import urlsplit

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.checks.settings import bad_url
from langflow_ha.controller.preflight.model import Problem, Site, parse_address, truth, whole

HOST = r"[\w-]+(\.[\w-]+)*"
# Browsers leave out a default port, so an origin with one would never match.
ORIGIN = rf"(?!https://.*:443$|http://.*:80$)https?://({HOST}|\[[0-9a-f:]+\])(:\d+)?"
NO_PATH = "without a path, a final slash or a default port"
SITES = rf"{ORIGIN}|https?://\*\.{HOST}(:\d+)?"
LIKE_SITES = f"write it like https://www.example.org or https://*.example.org, {NO_PATH}"
ONE_LINE = (r"[^\r\n\x00]*", "remove the line break, which may be at its end")
FORMS = {
    "haproxy_cors_origins": (rf"\*|{ORIGIN}", f"write it like https://www.example.org, {NO_PATH}"),
    "haproxy_frame_ancestors": (SITES, LIKE_SITES),
    "haproxy_content_sources": (rf"\*|{SITES}", LIKE_SITES),
    "langflow_no_proxy_hosts": (
        rf"\.?{HOST}|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:]*",
        "give a name, a domain like .example.org or an address; networks, ports and * do not work",
    ),
    "langflow_mcp_allowed_packages": (r"[@\w][\w./-]*", "give a package's name without a version"),
    "langflow_mcp_allowed_variables": (r"[A-Za-z_]\w*", "give a name like GITHUB_TOKEN"),
    "haproxy_node_header": (r"[\w-]*", "use letters, digits and hyphens"),
    "haproxy_status_user": (r"[^:\x00-\x1f]+", "use one line without a colon"),
    "secret_status_page_password": ONE_LINE,
    "secret_haproxy_stats_password": ONE_LINE,
    "langflow_cpu_quota": (r"(\d+(\.\d+)?%)?", "write it like 200%"),
}
PROXIES = ("haproxy_trusted_proxies", "haproxy_proxy_protocol_networks")
MINIMUMS = {"langflow_logins_per_minute": 1, "langflow_run_timeout_seconds": 30}
SWITCHES = (
    "langflow_mcp_servers_locked",
    "langflow_mcp_sse_enabled",
    "langflow_listeners_enabled",
    "langflow_share_storage_keys",
)


def _values(site: Site, name: str) -> Iterator[Any]:
    """Yield a role variable's value on every host that sets it; of a list, each entry."""
    for variables in site.hosts.values():
        value = variables.get(name, [])
        yield from value if isinstance(value, list) else [value]


def _problem(name: str, value: Any, reason: str, fix: str) -> Problem:
    return Problem("company", name, shown(name, value), reason, fix)


def _network(value: Any) -> IPv4Network | IPv6Network | None:
    try:
        return ip_network(str(value))
    except ValueError:
        return None


def forms(site: Site) -> Iterator[Problem]:
    """Reject text, numbers and booleans of the wrong form."""
    for name, (pattern, fix) in FORMS.items():
        for value in _values(site, name):
            if value is None or not re.fullmatch(pattern, str(value), re.ASCII):
                yield _problem(name, value, "does not have the right form", fix)
    for name, minimum in MINIMUMS.items():
        for value in _values(site, name):
            if (whole(value) or 0) < minimum:
                reason = f"is not a whole number of {minimum} or more"
                yield _problem(name, value, reason, "correct it, or remove it for the default")
    for name in SWITCHES:
        for value in _values(site, name):
            if truth(value) is None:
                yield _problem(name, value, "is not a boolean", "set it to true or false")


def proxies_in_front(site: Site) -> Iterator[Problem]:
    """Reject invalid networks, and those that would trust everyone or lock the nodes out."""
    vip = parse_address(str(site.value("vip_ipv4")).partition("/")[0])
    if site.behind_balancer:
        vip = None
    own = [address for address in (*map(site.address, site.hosts), vip) if address]
    only_proxies = "list only the addresses of the proxies"
    for name in (*PROXIES, "haproxy_unlimited_networks"):
        for value in _values(site, name):
            network = _network(value)
            if network is None:
                fix = "write it like 192.0.2.7 or 192.0.2.0/28"
                yield _problem(name, value, "is not an address or a network", fix)
            elif name in PROXIES and network.prefixlen == 0:
                yield _problem(
                    name, value, "would let every client claim any address", only_proxies
                )
            elif name == "haproxy_proxy_protocol_networks" and any(a in network for a in own):
                reason = "includes the cluster's nodes, which connect without the PROXY protocol"
                yield _problem(name, value, reason, only_proxies)


def urls(site: Site) -> Iterator[Problem]:
    """Reject URLs that LangFlow's HTTP clients cannot use."""
    for name, fix in (
        (
            "langflow_proxy_url",
            "write it like http://proxy.example.org:3128, and percent-encode a password",
        ),
        ("langflow_flows_s3_endpoint", "write it like https://s3.example.org"),
    ):
        for value in _values(site, name):
            text = str(value)
            if text and (
                bad_url(text) or re.search(r"[\s#?]", text) or urlsplit(text).path.strip("/")
            ):
                # A malformed login cannot be distinguished from the rest, so none of it is shown.
                visible = f"({len(text)} characters)" if "@" in text else value
                yield _problem(name, visible, "is not an HTTP or HTTPS URL without a path", fix)


def root_path(site: Site) -> Iterator[Problem]:
    """Reject LangFlow under a path: its requests would bypass the balancer's routing and queues."""
    for environment in _values(site, "langflow_extra_environment"):
        path = environment.get("LANGFLOW_ROOT_PATH") if isinstance(environment, Mapping) else None
        if path and path != "/":
            yield _problem(
                "langflow_extra_environment.LANGFLOW_ROOT_PATH",
                path,
                "is not supported: the balancer routes, queues and limits requests by their path",
                "remove it, and give LangFlow a host name of its own with vip_fqdn",
            )


CHECKS = (forms, proxies_in_front, urls, root_path)
