"""Single sign-on in Chromium, against the provider that ../prepare.yml starts."""

from __future__ import annotations

import re
import secrets
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
from lab_fixtures import until
from lab_oidc import PORT
from langflow_ha.controller.browser import visit
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills.api import flows
from playwright.sync_api import Error, Page, expect, sync_playwright

On = Callable[..., str]
NAME = f"user-{secrets.token_hex(4)}"
WHOAMI = "/api/v1/users/whoami"
FETCH = """async ([path, body]) => {
    const post = {method: "POST", body: JSON.stringify(body)};
    const headers = {"content-type": "application/json"};
    const answer = await fetch(path, {...(body ? post : {}), headers, signal: AbortSignal.timeout(30000)});
    return {status: answer.status, ...await answer.json()};
}"""


@pytest.fixture
def browse() -> Iterator[Callable[[Callable[[Page], None]], None]]:
    """Runs a function with a new browser, in a thread, because the other tests keep an event loop in this one."""

    def run(steps: Callable[[Page], None]) -> None:
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(
                executable_path=visit.executable(), args=visit.FLAGS
            )
            page = browser.new_page(ignore_https_errors=True, locale="en-US")
            page.set_default_timeout(120_000)
            # The editor also asks public sites, such as GitHub for its stars.
            page.route(re.compile(r"^https?://(?![\d.]+[:/])"), lambda route: route.abort())
            steps(page)

    with ThreadPoolExecutor(1) as pool:
        yield lambda steps: pool.submit(run, steps).result()


def call(page: Page, path: str, body: object = None) -> dict[str, Any]:
    """Call the API as the editor does."""
    try:
        return dict(page.evaluate(FETCH, [path, body]))
    except Error as error:
        return {"status": 0, "error": str(error)}


def sign_in(page: Page, site: Site) -> None:
    page.goto(f"{site.url}/flows")
    assert f":{PORT}/" in page.url
    page.get_by_label("Name").fill(NAME)
    page.get_by_role("button", name="Continue").click()
    page.get_by_test_id("user-profile-settings").wait_for()
    me = call(page, WHOAMI)
    assert (me.get("username"), me.get("is_superuser")) == (NAME, False), me


def test_a_user_signs_in_runs_a_flow_and_logs_out(site: Site, browse: Any, code: str) -> None:
    def steps(page: Page) -> None:
        sign_in(page, site)
        flow = call(page, "/api/v1/flows/", {"name": code, "data": flows.echo()["data"]})
        page.goto(f"{site.url}/flow/{flow['id']}")
        page.get_by_test_id("playground-btn-flow-io").click()
        page.get_by_test_id("input-chat-playground").last.fill(code)
        page.get_by_test_id("button-send").last.click()
        answer = page.locator("[data-testid^=chat-message-AI-]").last
        expect(answer).to_contain_text(code, timeout=120_000)

        page.goto(f"{site.url}/flows")
        # The editor shows no login form after a logout that meets its first requests.
        page.get_by_text(code).first.wait_for()
        copy = page.context.cookies()
        page.get_by_test_id("user-profile-settings").click()
        page.get_by_role("menuitem", name="Logout").click()
        page.get_by_placeholder("Username").wait_for()
        assert call(page, WHOAMI)["status"] == 403
        page.context.clear_cookies(name="__Host-langflow_signed_out")
        page.context.add_cookies(copy)
        assert call(page, WHOAMI)["status"] == 401
        page.goto(site.url)
        page.get_by_placeholder("Username").wait_for()
        # The provider still knows the user.
        page.goto(site.url)
        page.get_by_test_id("user-profile-settings").wait_for()
        assert call(page, WHOAMI)["username"] == NAME

    browse(steps)


def test_the_administrator_logs_in_with_a_password(site: Site, browse: Any) -> None:
    def steps(page: Page) -> None:
        page.goto(f"{site.url}/login")
        page.get_by_placeholder("Username").fill(site.superuser)
        page.get_by_placeholder("Password").fill(site.credentials["password"])
        page.get_by_role("button", name="Sign in").click()
        page.wait_for_url(lambda address: "/login" not in address)
        page.reload()
        assert call(page, WHOAMI)["is_superuser"]

    browse(steps)


def test_a_session_survives_a_move_of_the_vip_and_is_logged_nowhere(
    site: Site, on: On, browse: Any
) -> None:
    balancers = [node.name for node in site.nodes if "balancer" in node.groups]

    def owners() -> list[str]:
        return [name for name in balancers if f" {site.vip4}/" in on(name, "ip -o -4 address")]

    def steps(page: Page) -> None:
        sign_in(page, site)
        session = [c["value"][:40] for c in page.context.cookies() if "langflow_sso" in c["name"]]
        assert session
        (owner,) = owners()
        try:
            on(owner, "systemctl stop keepalived.service")
            until(lambda: owners() not in ([], [owner]), "another owner")
            until(lambda: call(page, WHOAMI).get("username") == NAME, "the same user", 90)
        finally:
            on(owner, "systemctl start keepalived.service")
        for node in balancers:
            secret = on(node, "grep _secret /etc/langflow-ha/sso.toml | cut -d'\"' -f2").split()
            log = on(node, "journalctl -u haproxy -u langflow-ha-sso -u langflow --since -10min")
            # Every ID token starts with these characters.
            assert not [word for word in (*session, *secret, "eyJhbGci") if word in log]

    browse(steps)
