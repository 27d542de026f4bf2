"""The page in Chromium, at phone and desktop widths. Run with `make test-browser`; it fails without Chromium."""

from __future__ import annotations

import http.server
import threading
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import pytest
from langflow_ha.controller.browser.visit import FLAGS, executable
from langflow_ha.node.status_page import render
from langflow_ha.node.status_page.assets import POLICY
from langflow_ha.node.status_page.model import Page
from playwright.sync_api import sync_playwright

from tests.support.status_page import FLOW, alerting, half_down, healthy, made, one_down, plots

if TYPE_CHECKING:
    from playwright.sync_api import Browser

pytestmark = pytest.mark.browser
PAGES = {
    "healthy": made(healthy()),
    "one down": made(one_down(), alerting()),
    "half down": made(half_down()),
}
PHONE, DESK = {"width": 360, "height": 740}, {"width": 1280, "height": 800}
TIMEOUT_MS = 120_000

# The contrast (WCAG 2, 1.4.3) of every element that has its own text, against the nearest
# background.
CONTRAST = """() => {
 const lum = c => { const [r,g,b] = c.map(v => { v/=255; return v<=.03928 ? v/12.92 : ((v+.055)/1.055)**2.4 });
  return .2126*r+.7152*g+.0722*b };
 const parse = s => s.match(/[\\d.]+/g).map(Number);
 const found = [];
 for (const e of document.body.querySelectorAll('*')) {
  if (!e.checkVisibility() || ![...e.childNodes].some(n => n.nodeType===3 && n.data.trim())) continue;
  let b = e, back;
  do { back = parse(getComputedStyle(b).backgroundColor); b = b.parentElement } while (back[3]===0 && b);
  if (back[3]===0) back = [255,255,255];
  const [x,y] = [lum(parse(getComputedStyle(e).color).slice(0,3)), lum(back.slice(0,3))];
  const ratio = (Math.max(x,y)+.05)/(Math.min(x,y)+.05);
  if (ratio < 4.5) found.push(`${e.tagName}.${e.className} ${ratio.toFixed(2)}: ${e.textContent.slice(0,30)}`);
 }
 return found }"""


class Site(http.server.ThreadingHTTPServer):
    """Serves the page with the daemon's security policy. None simulates an unreachable daemon."""

    daemon_threads = True
    shown: Page | None = PAGES["healthy"]
    answering = threading.Event()


class Handler(http.server.BaseHTTPRequestHandler):
    server: Site

    def do_GET(self) -> None:
        self.server.answering.wait(TIMEOUT_MS / 1000)
        shown = self.server.shown
        if shown is None:
            self.connection.close()
            return
        body = render.html(shown, plots())
        self.send_response(200)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Security-Policy", POLICY)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
        """Log nothing."""


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with Site(("127.0.0.1", 0), Handler) as server:
        server.answering.set()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with sync_playwright() as playwright:
        flags = [*FLAGS, "--no-proxy-server"]
        opened = playwright.chromium.launch(
            executable_path=executable(), args=flags, headless=True, timeout=TIMEOUT_MS
        )
        yield opened
        opened.close()


@pytest.mark.parametrize("name", PAGES)
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_the_page_fits_the_screen_has_contrast_and_loads_nothing_else(
    site: Site, browser: Browser, name: str, scheme: Any
) -> None:
    site.shown = PAGES[name]
    url = f"http://127.0.0.1:{site.server_port}/ha/"
    context = browser.new_context(viewport=PHONE, color_scheme=scheme)  # type: ignore[arg-type]
    page = context.new_page()
    page.set_default_timeout(TIMEOUT_MS)
    requests: list[str] = []
    browser_errors: list[str] = []
    page.on("request", lambda request: requests.append(request.url))
    page.on("console", lambda message: browser_errors.append(message.text))
    page.on("pageerror", lambda error: browser_errors.append(str(error)))
    page.clock.install()  # the page must not refresh during the measurement
    page.goto(url)
    for viewport in (PHONE, DESK):
        page.set_viewport_size(viewport)  # type: ignore[arg-type]
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth"), viewport
        # The verdict and its first reason are seen without scrolling.
        box = page.locator(".verdict h1").bounding_box()
        assert box and box["y"] + box["height"] < viewport["height"] / 2
    assert page.evaluate(CONTRAST) == []
    assert browser_errors == [], (
        "the browser reported a Content Security Policy violation or a script error"
    )
    assert {r for r in requests if not r.startswith("data:")} == {url}
    context.close()


def test_failures_and_usage_are_charts_and_tables_in_which_markup_is_text(site, browser):
    site.shown = PAGES["healthy"]
    with browser.new_context(viewport=PHONE) as context:
        page = context.new_page()
        page.clock.install()
        page.goto(f"http://127.0.0.1:{site.server_port}/ha/", timeout=TIMEOUT_MS)
        section = page.locator("section[aria-labelledby=users]")
        for summary in section.locator("summary").all():
            summary.click()

        def texts(rows, cells):
            return [row.locator(cells).all_text_contents() for row in section.locator(rows).all()]

        name = f"{FLOW[:80]}…"
        assert texts("figure", "bdi, b") == [
            ["ann", "5", name, "4"],
            ["(none)", "4", name, "3", "Agent", "2"],
            [name, "1,000,000", "ann", "1,000"],
        ]
        assert texts("#table-failures tbody tr", "td")[1] == ["ann", name, name, "3"]
        assert texts("#table-usage tbody tr", "td")[1] == ["ann", "2", "900", "100"]
        assert "<" in FLOW and section.locator("bdi *, form, input, button").count() == 0
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        assert page.evaluate(CONTRAST) == []


def test_the_page_refreshes_warns_when_stale_and_can_be_paused(
    site: Site, browser: Browser
) -> None:
    site.shown = PAGES["healthy"]
    context = browser.new_context(viewport=PHONE)  # type: ignore[arg-type]
    page = context.new_page()
    page.set_default_timeout(TIMEOUT_MS)
    page.clock.install()
    page.goto(f"http://127.0.0.1:{site.server_port}/ha/")
    heading, stale = page.locator("h1"), page.locator("#stale")
    assert "Yes" in heading.inner_text() and stale.is_hidden()

    site.shown = PAGES["half down"]
    page.clock.run_for(6000)
    page.locator("h1", has_text="Broken now").wait_for()
    assert page.title() == "✗ BROKEN – blue"
    assert "Broken now" in (page.locator("#live").text_content() or "")

    # A section opened by keyboard stays open and keeps the focus when the page refreshes.
    page.locator("#more-events").focus()
    page.keyboard.press("Enter")
    page.evaluate("document.getElementById('plots-day').open = true")
    page.clock.run_for(6000)
    page.wait_for_timeout(300)
    assert page.evaluate("document.getElementById('plots-day').open")
    assert page.evaluate("document.getElementById('other-events').open")
    assert page.evaluate("document.activeElement.id") == "more-events"

    site.shown = None
    page.clock.run_for(20_000)
    # Until the request has failed, the warning says that the page is waiting.
    stale.filter(has_text="cannot be reached").wait_for()
    site.shown = PAGES["healthy"]
    page.clock.run_for(6000)
    page.locator("h1", has_text="Yes").wait_for()
    stale.wait_for(state="hidden")

    button = page.get_by_role("button", name="Pause updates")
    button.focus()
    # A request that is pending at the pause must not change the page either.
    site.answering.clear()
    with page.expect_request("**/ha/"):
        page.clock.run_for(6000)
    page.keyboard.press("Enter")
    assert page.locator("#pause").get_attribute("aria-pressed") == "true"
    site.shown = PAGES["one down"]
    site.answering.set()
    page.clock.run_for(12_000)
    page.wait_for_timeout(300)
    assert "Yes" in heading.inner_text()
    page.keyboard.press("Enter")
    page.locator("h1", has_text="No:").wait_for()
    context.close()


def test_the_page_reloads_without_javascript(site: Site, browser: Browser) -> None:
    site.shown = PAGES["healthy"]
    context = browser.new_context(viewport=PHONE, java_script_enabled=False)  # type: ignore[arg-type]
    page = context.new_page()
    page.set_default_timeout(TIMEOUT_MS)
    page.goto(f"http://127.0.0.1:{site.server_port}/ha/")
    assert page.locator("#pause").is_hidden()
    site.shown = PAGES["one down"]
    page.locator("h1", has_text="No:").wait_for()
    context.close()
