"""The editor in Chromium, under the balancer's Content-Security-Policy."""

import base64

import pytest
from langflow_ha.controller.browser import knowledge, projects
from langflow_ha.controller.models.script import EMBEDDING_MODEL
from langflow_ha.dev.rig.backends import PASSWORD

from tests.support import rig_browser, rig_knowledge
from tests.support.rig_browser import HOST
from tests.support.rig_flows import asking, echo
from tests.support.rig_sharing import EDIT, operator, project_of, share

INTRANET, STRANGER = "intranet.example.test", "other.example.test"
LISTED, UNLISTED = "images.example.org", "tracker.example.org"
CDN = "cdn.jsdelivr.net"
COUNTERS = {("connect-src", "api.github.com"), ("connect-src", "discord.com")}
"""The editor asks for the numbers of LangFlow's stars and members."""
THIRD_PARTIES = {
    UNLISTED,
    "fonts.googleapis.com",
    "fonts.gstatic.com",
    "api.github.com",
    "discord.com",
}
PIXEL = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=="
)
# Without a reload, which takes seconds.
GO = "path => { history.pushState({}, '', path); dispatchEvent(new PopStateEvent('popstate')) }"
# What voice mode needs of the browser. The mode itself needs OpenAI.
VOICE = """async () => {
 const code = text => URL.createObjectURL(new Blob([text], {type: 'text/javascript'}))
 await new AudioContext().audioWorklet.addModule(code(''))
 await new Promise((onmessage, onerror) => Object.assign(new Worker(code('postMessage(1)')), {onmessage, onerror}))
 await new Promise(onerror => Object.assign(new WebSocket(`wss://${location.host}/api/v1/voice/none`), {onerror}))
}"""

pytestmark = [pytest.mark.kit, pytest.mark.usefixtures("since_1_13")]


@pytest.fixture(scope="module")
def opened(site, tmp_path_factory):
    with rig_browser.window(
        site,
        tmp_path_factory.mktemp("browser"),
        haproxy_frame_ancestors=[f"https://{INTRANET}"],
        haproxy_content_sources=[f"https://{LISTED}"],
    ) as window:
        window.internet.files["pixel.png"] = "image/png", PIXEL
        yield window


@pytest.fixture
def window(opened):
    opened.forget()
    return opened


def width(image):
    """An image that has not loaded has none."""
    return image.evaluate("image => image.decode().then(() => image.naturalWidth, () => 0)")


def edit_a_template(window):
    with window.step("make a flow from a template") as page:
        page.get_by_test_id("new-project-btn").click()
        page.get_by_test_id("flow-builder-welcome-template-simple-agent").click()
        page.get_by_test_id("title-Agent").click()
    with window.step("read a component's code"):
        page.get_by_test_id("code-button-modal").click()
        page.locator(".ace_keyword").first.wait_for()


def chat_with_images(window, flow):
    images = " ".join(f"![{host}](https://{host}/pixel.png)" for host in (LISTED, UNLISTED))
    assert "You said: look" in window.ask(flow, f"**look** {images}")
    with window.step("look at the answer") as page:
        answer = page.locator("[data-testid^=chat-message-AI-]").last
        assert [width(answer.get_by_alt_text(host)) for host in (LISTED, UNLISTED)] == [1, 0]
    with window.step("attach an image"):
        file = {"name": "own.png", "mimeType": "image/png", "buffer": PIXEL}
        page.locator("input[type=file]").last.set_input_files(file)
        assert width(page.locator("img[src^='blob:']").last) == 1
        page.evaluate(VOICE)


def upload_and_download(window):
    with window.step("upload a file") as page:
        page.evaluate(GO, "/assets/files")
        with page.expect_file_chooser() as chooser:
            page.get_by_role("button", name="Upload Files").click()
        with page.expect_response(lambda a: a.request.method == "POST" and "/files" in a.url):
            chooser.value.set_files({"name": "memo.txt", "mimeType": "text/plain", "buffer": b"hi"})
    with window.step("download it"):
        row = page.get_by_role("row").filter(has_text="memo")
        row.get_by_role("button").last.click()
        with page.expect_download() as download:
            page.get_by_role("menuitem", name="Download").click()
        assert download.value.path().read_bytes() == b"hi"


def open_the_settings(window):
    with window.step("open the settings") as page:
        page.evaluate(GO, "/settings/general")
        assert width(page.locator("img[src*=profile_pictures]").last) > 0
        for name in ("Langflow API Keys", "Global Variables", "Model Providers", "Messages"):
            page.get_by_test_id(f"sidebar-nav-{name}").click()
            page.get_by_test_id("settings-content-scroll").get_by_text(name).first.wait_for()


def test_a_user_works_in_the_editor_and_no_third_party_hears_of_it(site, rig, window):
    user = site.add_user()
    flow = user.save(asking(rig))
    nodes_asked = len(site.store.headers), len(rig.proxy.requests)
    window.log_in(user.name, PASSWORD)
    edit_a_template(window)
    chat_with_images(window, flow)
    upload_and_download(window)
    open_the_settings(window)
    knowledge.add(window, "handbook", EMBEDDING_MODEL, "handbook.txt", "Lunch is at noon.")
    assert (len(site.store.headers), len(rig.proxy.requests)) == nodes_asked
    assert window.requested == {HOST, LISTED}
    assert window.internet.contacted & THIRD_PARTIES == set()
    assert window.blocked - COUNTERS == {("img-src", UNLISTED)}
    # The library Zod tries once whether it may, and works without.
    assert len(window.evaluating) <= 1


def embed(window, parent, path):
    """Open a page of another site that shows one of LangFlow's, and return the frame."""
    html = f'<iframe src="{window.url}{path}" width="1200" height="800"></iframe>'
    window.internet.files["portal"] = "text/html", html.encode()
    window.page.goto(f"https://{parent}/portal")
    return window.page.frames[-1]


def test_a_visitor_chats_in_a_frame_of_a_listed_site(rig, alice, window):
    frame = embed(window, INTRANET, f"/playground/{alice.save(echo(rig), access_type='PUBLIC')}")
    frame.get_by_test_id("input-chat-playground").last.fill("from a frame")
    frame.get_by_test_id("button-send").last.click()
    frame.get_by_test_id("chat-message-AI-from a frame").wait_for()
    assert window.requested == {HOST, INTRANET}
    assert window.internet.contacted & THIRD_PARTIES == set()
    assert window.blocked <= COUNTERS


@pytest.mark.parametrize("path", ["/", "/login", "/playground/1"])
def test_another_site_cannot_show_langflow_in_a_frame(window, path):
    assert embed(window, STRANGER, path).evaluate("location.protocol") == "chrome-error:"


def test_the_apis_page_gets_its_viewer_and_nothing_else(rig, window):
    # LiteLLM has a copy of the viewer.
    (copy,) = rig.venv.glob("lib/*/site-packages/litellm/proxy/swagger")
    for name, kind in (("swagger-ui-bundle.js", "text/javascript"), ("swagger-ui.css", "text/css")):
        window.internet.files[name] = f"{kind}; charset=utf-8", (copy / name).read_bytes()
    window.page.goto(f"{window.url}/docs")
    window.page.get_by_text("/api/v1/version", exact=True).wait_for()
    assert window.requested == {HOST, CDN}
    assert window.blocked <= {("img-src", "fastapi.tiangolo.com")}


@pytest.mark.slow
@pytest.mark.patch(name="shared_flows")
def test_a_colleague_opens_edits_and_runs_a_shared_project(site, rig, window, model):
    owner, colleague = site.add_user(), site.add_user()
    base, project = rig_knowledge.create(owner), project_of(owner)
    assert rig_knowledge.ingested(rig, rig_knowledge.upload(owner, base))
    flow = owner.starter("Knowledge Retrieval", knowledge_base=base)
    owner.call("PATCH", f"/api/v1/flows/{flow}", json={"folder_id": project})
    window.log_in(colleague.name, PASSWORD)
    assert not projects.shows(window, project, flow)
    share(owner, project, colleague, EDIT)
    window.page.goto(window.url)
    projects.open_flow(window, project, "Knowledge Retrieval")
    with window.page.expect_response(lambda answer: answer.request.method == "PATCH"):
        box = window.page.get_by_test_id("title-Chat Output")
        box.drag_to(box, target_position={"x": 5, "y": 90}, force=True, steps=4)
    assert operator(rig, "approve", name=flow, owner="")[0]["result"] == "unchanged"
    projects.fill(window, "pattern", "Found: {content}")
    assert f"Found: {rig_knowledge.LINES[0]}" in window.ask(flow, "Where is the key?")
