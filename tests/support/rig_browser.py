"""Chromium on the feature tests' site, through the role's own balancer. All other host names lead to one mock."""

from __future__ import annotations

import re
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx
from langflow_ha.controller.browser.visit import FLAGS, STEP_MS, Browser, executable
from langflow_ha.dev import local_haproxy
from langflow_ha.dev.rig.default_site import DefaultSite
from langflow_ha.dev.rig.mocks import Answer, Mock
from playwright.sync_api import BrowserContext, sync_playwright

HOST = "flows.example.test"
REPORT = """addEventListener('securitypolicyviolation', event => reportViolation(
 event.effectiveDirective, event.blockedURI, `${event.sourceFile}:${event.lineNumber}:${event.columnNumber}`))"""


@contextmanager
def _balancer(site: DefaultSite, directory: Path, **settings: Any) -> Iterator[str]:
    """Yield the site's address for a browser. The rig's nodes, which take turns, count as one server."""
    ports = {f"haproxy_{n}_port": local_haproxy.free_port() for n in ("http", "https", "stats")}
    nodes = urlsplit(site.url)
    text = local_haproxy.configuration(
        directory,
        haproxy_servers=[{"name": "n1", "address": nodes.hostname}],
        haproxy_server_port=nodes.port,
        # A busy test machine must neither shed a request nor fail a check.
        haproxy_admission_control=False,
        **ports,
        **settings,
    )
    text = re.sub(r"default-server inter .*", "default-server inter 1h fall 1000", text)
    port = ports["haproxy_https_port"]
    with (
        local_haproxy.running(directory, text) as log,
        httpx.Client(base_url=f"https://127.0.0.1:{port}", verify=False, trust_env=False) as http,
    ):
        local_haproxy.wait(http, log)
        yield f"https://{HOST}:{port}"


class Internet(Mock):
    """Stands for every other web site. It sees each TLS handshake, also one that no request follows."""

    def __init__(self, certificate: Path) -> None:
        self.contacted: set[str] = set()
        """Includes the hosts that Chromium contacts for itself."""
        self.files: dict[str, tuple[str, bytes]] = {}
        """Content type and content, by the last part of the path."""
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self._tls.load_cert_chain(certificate)
        self._tls.sni_callback = lambda _, name, __: self.contacted.add(name)
        super().__init__()

    def finish_request(self, request: Any, client_address: Any) -> None:
        with self._tls.wrap_socket(request, server_side=True) as secured:
            super().finish_request(secured, client_address)

    def answer(self, request: BaseHTTPRequestHandler, body: bytes) -> Answer:
        kind, content = self.files.get(request.path.rpartition("/")[2], ("text/plain", b""))
        return 200 if content else 404, content, {"content-type": kind}

    def handle_error(self, *_: Any) -> None:
        """Chromium drops connections that it does not need."""


class Window(Browser):
    """Records what its pages try to load."""

    def __init__(self, context: BrowserContext, url: str, directory: Path, internet: Internet):
        self.internet = internet
        self.requested: set[str] = set()
        """The hosts of the requests that the policy has let through."""
        self.blocked: set[tuple[str, str]] = set()
        """The directive and the host of each violation of the policy."""
        self.evaluating: set[str] = set()
        """The places where a script was not allowed to make code from text."""
        context.set_default_timeout(STEP_MS)
        context.expose_function("reportViolation", self._violated)
        context.add_init_script(REPORT)
        context.on("response", lambda answer: self._sent(answer.url))
        context.on("requestfailed", lambda r: r.failure == "csp" or self._sent(r.url))
        super().__init__(context.new_page(), url, directory / "page.png", print)

    def forget(self) -> None:
        """Start anew on an empty page."""
        self.page.goto("about:blank")
        self.page.context.clear_cookies()
        for record in (self.requested, self.blocked, self.evaluating, self.internet.contacted):
            record.clear()

    def _sent(self, url: str) -> None:
        if url.startswith("http"):
            self.requested.add(_host(url))

    def _violated(self, directive: str, url: str, place: str) -> None:
        if url == "eval":
            self.evaluating.add(place)
        else:
            self.blocked.add((directive, _host(url)))


def _host(url: str) -> str:
    return urlsplit(url).hostname or url


@contextmanager
def window(site: DefaultSite, directory: Path, **settings: Any) -> Iterator[Window]:
    """`settings` are variables of the role haproxy."""
    with (
        _balancer(site, directory, **settings) as url,
        Internet(directory / "edge.pem") as internet,
        sync_playwright() as playwright,
    ):
        rules = f"MAP {HOST} 127.0.0.1, MAP * {urlsplit(internet.url).netloc}"
        own = ["--no-proxy-server", f"--host-resolver-rules={rules}", "--ignore-certificate-errors"]
        # With a profile, as users have one: a private window opens no connection in advance.
        with playwright.chromium.launch_persistent_context(
            directory / "profile",
            executable_path=executable(),
            args=FLAGS + own,
            locale="en-US",
            viewport={"width": 1440, "height": 900},
        ) as context:
            yield Window(context, url, directory, internet)
