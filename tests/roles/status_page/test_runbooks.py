"""The role renders the real runbooks, and the daemon serves them."""

import json
import re
import runpy
from urllib.parse import urldefrag, urljoin

import pytest
from langflow_ha import ROOT
from langflow_ha.node.status_page import runbooks
from langflow_ha.node.status_page.server import Server

from tests.support.status_page import config, get

PLUGIN = ROOT / "roles/status_page/filter_plugins/status_page_runbooks.py"
render = runpy.run_path(str(PLUGIN))["status_page_runbooks"]
INDEX = "/ha/docs/runbooks/"


@pytest.fixture
def port(tmp_path, monkeypatch):
    monkeypatch.setattr(runbooks, "FILE", tmp_path / "runbooks.json")
    server = Server(config())
    server.start()
    yield server.port
    server.stop()


def test_every_alert_has_a_page_and_no_link_or_anchor_is_dead(port):
    runbooks.FILE.write_text(render(str(ROOT)))
    pages, links = {"/ha/": ""}, [INDEX]
    while links:
        path, anchor = urldefrag(links.pop())
        if path not in pages:
            status, headers, body = get(port, path)
            assert status == 200 and "Content-Security-Policy" in headers, path
            pages[path] = body.decode()
            links += [urljoin(path, link) for link in re.findall('href="([^":]+)"', pages[path])]
        assert not anchor or f'id="{anchor}"' in pages[path], (path, anchor)
    rules = "".join(file.read_text() for file in ROOT.glob("roles/prometheus/files/rules/*"))
    assert {f"/ha/{path}" for path in re.findall(r"runbook_url: (\S+)", rules)} < set(pages)
    assert "<code>patronictl list</code>" in pages[f"{INDEX}LangflowNoPrimary.md"]
    assert "<table>" in pages["/ha/docs/nodes.md"]


def test_only_installed_pages_are_served(port):
    assert get(port, INDEX)[0] == 404
    runbooks.FILE.write_text('{"docs/runbooks/A.md": "text"}')
    paths = ("A.md", "B.md", "../../runbooks.json")
    assert [get(port, INDEX + path)[0] for path in paths] == [200, 404, 404]


def test_angle_brackets_stay_text(tmp_path):
    (tmp_path / "docs/runbooks").mkdir(parents=True)
    (tmp_path / "docs/runbooks/A.md").write_text("Open <VIP> or [a playbook](../../a.yml).")
    (page,) = json.loads(render(str(tmp_path))).values()
    assert page == "<p>Open &lt;VIP&gt; or a playbook.</p>\n"
