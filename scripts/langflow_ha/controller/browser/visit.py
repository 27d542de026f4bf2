"""Drive the distribution's Chromium in headless mode with Playwright.

The selectors are for LangFlow 1.13. Test IDs are preferred, because texts change more often.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

if TYPE_CHECKING:
    from playwright.sync_api import Page, Response

BROWSERS = ("chromium", "chromium-browser", "google-chrome")
# QUIC would bypass the balancer's TCP port. The flags after it stop the browser from contacting other hosts.
FLAGS = [
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]
STEP_MS = 120_000
LOGINS, LOGIN_PAUSE_MS = 6, 15_000
"""LangFlow allows five logins a minute from one address."""
ANSWER_MS = 300_000
QUESTION = "Hello through the virtual IP"

Say = Callable[[str], None]


class BrowserError(Exception):
    """The browser check failed; the message names the step."""


def executable() -> str:
    """Return the browser's path; raise BrowserError with the install command if there is none."""
    for name in BROWSERS:
        if found := shutil.which(name):
            return found
    raise BrowserError("there is no Chromium on this machine; install it: apt-get install chromium")


class Browser:
    """One user's window on LangFlow. Each method is a step, and raises BrowserError with a screenshot if it fails."""

    def __init__(self, page: Page, url: str, screenshot: Path, say: Say) -> None:
        self.page, self.url, self._screenshot, self._say = page, url, screenshot, say

    @contextmanager
    def step(self, name: str) -> Iterator[Page]:
        """Announce a step, and name it in its errors."""
        from playwright.sync_api import Error

        self._say(name)
        try:
            yield self.page
        except (Error, BrowserError) as error:
            failed = self._screenshot.with_name(f"{self._screenshot.stem}-failed.png")
            self.page.screenshot(path=failed)
            first = " ".join(line.strip() for line in str(error).splitlines()[:3])
            raise BrowserError(f"{name}: {first}; a screenshot is in {failed}") from error

    def log_in(self, user: str, password: str) -> None:
        """Log in with the form."""
        with self.step("log in") as page:
            page.goto(f"{self.url}/login")
            page.get_by_placeholder("Username").fill(user)
            page.get_by_placeholder("Password").fill(password)
            for _ in range(LOGINS):
                with page.expect_response("**/api/v1/login") as login:
                    page.get_by_role("button", name="Sign in").click()
                if login.value.status != 429:
                    break
                page.wait_for_timeout(LOGIN_PAUSE_MS)
            accepted(login.value)
            page.wait_for_url(lambda address: "/login" not in address)

    def ask(self, flow_id: str, question: str) -> str:
        """Open a flow, and return its answer in the playground."""
        with self.step("open the flow") as page:
            page.goto(f"{self.url}/flow/{flow_id}")
            page.get_by_test_id("playground-btn-flow-io").wait_for()
        with self.step("run it in the playground"):
            page.get_by_test_id("playground-btn-flow-io").click()
            page.get_by_test_id("input-chat-playground").last.fill(question)
            with page.expect_response("**/api/v2/workflows") as run:
                page.get_by_test_id("button-send").last.click()
            accepted(run.value)
            page.get_by_test_id("button-stop").last.wait_for(state="hidden", timeout=ANSWER_MS)
            page.wait_for_timeout(1500)
            # Earlier answers may be on the page: only the last message counts.
            answers, questions = (f"[data-testid^=chat-message-{by}-]" for by in ("AI", "User"))
            last = page.locator(f"{answers}, {questions}").last
            answer = last.and_(page.locator(answers)).inner_text()
        self._say(f"answer: {answer}")
        return answer


def accepted(response: Response) -> None:
    """Raise BrowserError if LangFlow refused a request of the page."""
    if not response.ok:
        path = urlsplit(response.url).path
        raise BrowserError(f"{path} answered {response.status}: {response.text()[:400]}")


@contextmanager
def opened(url: str, screenshot: Path, say: Say, *, offline: bool = False) -> Iterator[Browser]:
    """Start a browser without cookies, and take a screenshot at the end. `offline`, it reaches only the site's host.

    Certificate errors are ignored, because a browser accepts a CA only from the user's own trust store.
    The drills' client, which accepts a CA file, verifies the certificate instead.
    """
    try:
        from playwright.sync_api import sync_playwright
    except ImportError:
        raise BrowserError(
            "the Python package playwright is missing: pip install playwright"
        ) from None
    screenshot.parent.mkdir(parents=True, exist_ok=True)
    only_site = f"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE {urlsplit(url).hostname}"
    with (
        tempfile.TemporaryDirectory(prefix="langflow-ha-browser-") as profile,
        sync_playwright() as p,
        p.chromium.launch_persistent_context(
            profile,
            executable_path=executable(),
            args=FLAGS + (["--no-proxy-server", only_site] if offline else []),
            headless=True,
            ignore_https_errors=True,
            locale="en-US",
            viewport={"width": 1280, "height": 800},
        ) as context,
    ):
        page = context.new_page()
        page.set_default_timeout(STEP_MS)
        yield Browser(page, url, screenshot, say)
        page.screenshot(path=screenshot)
