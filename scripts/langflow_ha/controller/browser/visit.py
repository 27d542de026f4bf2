"""Drive the distribution's Chromium in headless mode with Playwright.

The selectors are for LangFlow 1.13. Test IDs are preferred, because texts change more often.
"""

from __future__ import annotations

import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from playwright.sync_api import Page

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
STEP_MS = 45_000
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


def visit(
    url: str, user: str, password: str, flow_id: str, question: str, screenshot: Path, say: Say
) -> None:
    """Log in, open the flow, send `question` in the playground, wait for the answer and take a screenshot.

    Certificate errors are ignored, because a browser accepts a CA only from the user's own trust store.
    The drills' client, which accepts a CA file, verifies the certificate instead.
    """
    try:
        from playwright.sync_api import Error, sync_playwright
    except ImportError:
        raise BrowserError(
            "the Python package playwright is missing: pip install playwright"
        ) from None
    screenshot.parent.mkdir(parents=True, exist_ok=True)
    step = "start the browser"
    with (
        tempfile.TemporaryDirectory(prefix="langflow-ha-browser-") as profile,
        sync_playwright() as p,
    ):
        context = p.chromium.launch_persistent_context(
            profile,
            executable_path=executable(),
            args=FLAGS,
            headless=True,
            ignore_https_errors=True,
            locale="en-US",
            viewport={"width": 1280, "height": 800},
        )
        page = context.new_page()
        page.set_default_timeout(STEP_MS)
        actions: list[tuple[str, Callable[[], None]]] = [
            ("log in", lambda: _log_in(page, url, user, password)),
            ("open the flow", lambda: _open(page, url, flow_id)),
            ("run it in the playground", lambda: _ask(page, question, say)),
        ]
        try:
            for step, action in actions:
                say(step)
                action()
            page.screenshot(path=screenshot)
        except Error as error:
            failed = screenshot.with_name(f"{screenshot.stem}-failed.png")
            page.screenshot(path=failed)
            first = str(error).splitlines()[0]
            raise BrowserError(f"{step}: {first}; a screenshot is in {failed}") from error
        finally:
            context.close()


def _log_in(page: Page, url: str, user: str, password: str) -> None:
    page.goto(f"{url}/login")
    page.get_by_placeholder("Username").fill(user)
    page.get_by_placeholder("Password").fill(password)
    page.get_by_role("button", name="Sign in").click()
    page.wait_for_url(lambda address: "/login" not in address)


def _open(page: Page, url: str, flow_id: str) -> None:
    page.goto(f"{url}/flow/{flow_id}")
    page.get_by_test_id("playground-btn-flow-io").wait_for()


def _ask(page: Page, question: str, say: Say) -> None:
    page.get_by_test_id("playground-btn-flow-io").click()
    page.get_by_test_id("input-chat-playground").last.fill(question)
    with page.expect_response("**/api/v2/workflows") as run:
        page.get_by_test_id("button-send").last.click()
    if not run.value.ok:
        raise BrowserError(f"running the flow answered {run.value.status}")
    page.get_by_test_id("button-stop").last.wait_for(state="hidden", timeout=ANSWER_MS)
    page.wait_for_timeout(1500)
    # Earlier answers may be on the page: only the last message counts.
    last = page.locator("[data-testid^=chat-message-AI-], [data-testid^=chat-message-User-]").last
    answer = last.and_(page.locator("[data-testid^=chat-message-AI-]"))
    say(f"answer: {answer.inner_text()}")
