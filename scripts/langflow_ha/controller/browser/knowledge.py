"""The steps on LangFlow's Knowledge page. A user who has no flow gets a welcome page instead."""

from __future__ import annotations

from langflow_ha.controller.browser.visit import Browser, BrowserError, accepted

PAGE = "/assets/knowledge-bases"
ADD = "Add Knowledge"


def add(browser: Browser, name: str, embedding_model: str, file: str, text: str) -> None:
    """Create a knowledge base from one text file, and wait until the page shows it as ready."""
    with browser.step("create a knowledge base") as page:
        page.goto(browser.url + PAGE)
        page.get_by_role("button", name=ADD).click()
        page.get_by_test_id("kb-source-name-input").fill(name)
        page.get_by_role("combobox", name="Embedding Model").click()
        page.get_by_role("option", name=embedding_model).click()
        page.locator("#file-input").set_input_files(
            {"name": file, "mimeType": "text/plain", "buffer": text.encode()}
        )
        page.get_by_role("button", name="Next Step").click()
        with page.expect_response(f"**/{name}/ingest") as upload:
            page.get_by_role("button", name="Create", exact=True).click()
        accepted(upload.value)
    with browser.step("wait until the knowledge base is ready"):
        # The page lists the bases while the upload is still under way, and refreshes only one that it has seen ingesting.
        page.reload()
        cells = page.get_by_role("row").filter(has_text=name).get_by_role("gridcell")
        status = cells.get_by_text("Ready", exact=True).or_(cells.get_by_text("Failed", exact=True))
        if status.inner_text() != "Ready":
            raise BrowserError(f"the page shows {' | '.join(cells.all_inner_texts())}")


def listed(browser: Browser) -> str:
    """Return the text of the page's list."""
    with browser.step("open the Knowledge page") as page:
        with page.expect_response("**/api/v1/knowledge_bases/") as bases:
            page.goto(browser.url + PAGE)
        accepted(bases.value)
        page.get_by_role("gridcell").first.or_(page.get_by_text("No knowledge bases")).wait_for()
        return page.get_by_role("main").inner_text()
