"""The steps on LangFlow's page of projects, and an edit of a flow."""

from __future__ import annotations

from langflow_ha.controller.browser.visit import Browser, accepted


def open_flow(browser: Browser, project_id: str, name: str) -> None:
    """Find a flow in a project of the sidebar, and open it."""
    with browser.step("open a flow from its project") as page:
        page.get_by_test_id(f"sidebar-nav-{project_id}").click()
        page.get_by_test_id("list-card").filter(has_text=name).click()
        page.get_by_test_id("playground-btn-flow-io").wait_for()


def fill(browser: Browser, field: str, text: str) -> None:
    """Replace a text field of the open flow, and wait until the editor has saved it."""
    with browser.step(f"change the field {field}") as page:
        with page.expect_response(
            lambda answer: (
                answer.request.method == "PATCH" and text in str(answer.request.post_data)
            )
        ) as save:
            page.get_by_test_id(f"textarea_str_{field}").fill(text)
        accepted(save.value)


def shows(browser: Browser, project_id: str, flow_id: str) -> bool:
    """Tell whether the editor gets a project or a flow, when it opens the flow's address."""
    with browser.step("try the address of a flow") as page:
        with page.expect_response("**/api/v1/projects/") as listed:
            page.goto(f"{browser.url}/flow/{flow_id}")
        accepted(listed.value)
        status = page.evaluate(
            "id => fetch(`/api/v1/flows/${id}`, {headers: {}}).then(answer => answer.status)",
            flow_id,
        )
        return project_id in listed.value.text() or status != 404
