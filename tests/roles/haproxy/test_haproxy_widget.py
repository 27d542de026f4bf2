"""A page of another web site, such as a chat widget, in front of a real HAProxy."""

from __future__ import annotations

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from langflow_ha.controller.browser.visit import FLAGS, executable
from playwright.sync_api import sync_playwright

from tests.support.real_haproxy import edge

SHOP = "https://shop.example.org"
RUN = "/api/v1/run/some-flow"
PREFLIGHT = {"access-control-request-method": "POST", "access-control-request-headers": "a,b"}
# The request of LangFlow's chat widget.
FETCH = """async ([url, size, credentials]) => {
 try {
  const headers = {'content-type': 'application/json', 'x-api-key': 'key'};
  const answer = await fetch(url, {method: 'POST', headers, credentials, body: 'a'.repeat(size)});
  await answer.json();
  return [answer.status, answer.headers.get('retry-after')];
 } catch (error) { return error.name }
}"""
FRAME = """url => new Promise(onload =>
 document.body.append(Object.assign(document.createElement('iframe'), {src: url, onload: () => onload()})))"""


def cors(answer):
    return {k: v for k, v in answer.headers.items() if k.startswith("access-control-allow-")}


def test_cors_allows_only_listed_origins_and_only_the_api(tmp_path):
    with edge(tmp_path, haproxy_cors_origins=[SHOP], haproxy_frame_ancestors=SHOP) as found:
        preflight = found.client.options(RUN, headers={"origin": SHOP, **PREFLIGHT})
        assert preflight.status_code == 204
        assert cors(preflight)["access-control-allow-headers"] == "a,b"
        run = found.client.post(RUN, headers={"origin": SHOP})
        assert cors(run) == {"access-control-allow-origin": SHOP}
        assert run.headers["vary"] == "origin"
        for origin, path in [(f"{SHOP}.example.net", RUN), ("null", RUN), (SHOP, "/ha/")]:
            refused = found.client.get(path, headers={"origin": origin})
            assert "access-control-allow-origin" not in refused.headers
        page = found.client.get("/").headers
        assert f"frame-ancestors 'self' {SHOP}" in page.get_list("content-security-policy")
        assert "x-frame-options" not in page
        assert found.client.get("/ha/").headers["x-frame-options"] == "SAMEORIGIN"


@pytest.mark.parametrize(("origins", "allowed"), [([], None), (["*"], SHOP)])
def test_no_origin_is_allowed_by_default_and_all_by_a_star(tmp_path, origins, allowed):
    with edge(tmp_path, haproxy_cors_origins=origins) as found:
        answer = found.client.post(RUN, headers={"origin": SHOP})
        assert answer.headers.get("access-control-allow-origin") == allowed
        assert answer.headers["x-frame-options"] == "SAMEORIGIN"


class EmptyPage(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("content-type", "text/html")
        self.end_headers()
        self.wfile.write(b"<body>")

    def log_message(self, *_):
        pass


@pytest.fixture
def port():
    with ThreadingHTTPServer(("127.0.0.1", 0), EmptyPage) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server.server_port
        server.shutdown()


@pytest.fixture
def page():
    with sync_playwright() as playwright:
        flags = [*FLAGS, "--no-proxy-server", "--ignore-certificate-errors"]
        browser = playwright.chromium.launch(executable_path=executable(), args=flags)
        yield browser.new_page()
        browser.close()


@pytest.mark.browser
def test_a_widget_in_chromium_reads_answers_and_the_balancers_errors(tmp_path, page, port):
    listed, other = f"http://localhost:{port}", f"http://127.0.0.1:{port}"
    with edge(
        tmp_path,
        haproxy_cors_origins=[listed],
        haproxy_frame_ancestors=[listed],
        haproxy_small_body_bytes=1000,
        haproxy_max_body_bytes=2000,
        haproxy_trusted_proxies=["127.0.0.1"],
        haproxy_connections_per_address=1,
    ) as found:
        url = str(found.client.base_url)

        def fetch(path=RUN, size=2, credentials="omit"):
            return page.evaluate(FETCH, [url + path, size, credentials])

        def framed():
            page.evaluate(FRAME, f"{url}/")
            return page.frames[-1].evaluate("location.href") == f"{url}/"

        page.goto(other)
        assert (fetch(), framed()) == ("TypeError", False)
        page.goto(listed)
        assert (fetch(), framed()) == ([200, None], True)
        assert fetch(credentials="include") == "TypeError"
        assert fetch(size=3000) == [413, None]
        # A new path needs a new preflight request.
        with found.client.stream("GET", "/api/v1/webhook-events/x"):
            assert fetch(f"{RUN}-429") == [429, "5"]
        assert found.command.main(["drain", "n1", "0"]) == 0
        assert fetch(f"{RUN}-503") == [503, "5"]
