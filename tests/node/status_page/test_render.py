"""The rendered page is one well-formed, self-contained file."""

from __future__ import annotations

import itertools
import json
import re
from html.parser import HTMLParser
from typing import Any

import pytest
from langflow_ha.node.cluster_status.model import as_data
from langflow_ha.node.status_page import assets, render
from langflow_ha.node.status_page.decide import firing, page
from langflow_ha.node.status_page.model import Alerting, Answer, Level

from tests.support.status_page import (
    AT,
    DRILLS,
    GROUPS,
    NODES,
    RUNBOOKS,
    SWITCH,
    alert,
    alerting,
    config,
    drill,
    event,
    half_down,
    healthy,
    made,
    one_down,
    plots,
    report,
)

VOID = {"meta", "link", "br"}
PAGES = {
    "healthy": made(healthy()),
    "one down": made(one_down(), alerting()),
    "half down": made(half_down(), Alerting(configured=True, error="198.18.79.11:9093: refused")),
}


class Reader(HTMLParser):
    """A strict parser that requires every element to be closed in the right place."""

    def __init__(self, text: bytes) -> None:
        super().__init__()
        self.open: list[str] = []
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.texts: dict[str, list[str]] = {}
        self.feed(text.decode())
        self.close()
        assert self.open == []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        assert len(dict(attrs)) == len(attrs), f"{tag} has a duplicate attribute"
        self.elements.append((tag, dict(attrs)))
        if tag not in VOID:
            self.open.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        self.texts.setdefault(self.open[-1] if self.open else "", []).append(data)

    def values(self, attribute: str) -> list[str]:
        return [value for _, attrs in self.elements if (value := attrs.get(attribute))]


@pytest.fixture(params=PAGES)
def read(request: pytest.FixtureRequest) -> Reader:
    return Reader(render.html(PAGES[request.param], plots()))


def test_the_page_has_landmarks_labelled_sections_and_ordered_headings(read: Reader) -> None:
    tags = [tag for tag, _ in read.elements]
    for landmark in ("header", "main", "footer", "h1", "title"):
        assert tags.count(landmark) == 1, landmark
    ids = read.values("id")
    assert len(set(ids)) == len(ids)
    sections = [attrs for tag, attrs in read.elements if tag == "section"]
    assert all(attrs["aria-labelledby"] in ids for attrs in sections)
    assert dict(read.elements)["html"]["lang"] == "en"
    # Headings go down by one level at most.
    levels = [int(tag[1]) for tag in tags if re.fullmatch(r"h[1-6]", tag)]
    assert levels[0] == 1 and all(b - a <= 1 for a, b in itertools.pairwise(levels))


def test_the_page_loads_no_external_resources(read: Reader) -> None:
    assert read.values("src") == []
    # A runbook link loads nothing until it is clicked.
    links = [h for h in read.values("href") if not h.startswith(("data:", RUNBOOKS))]
    assert links == ["docs/runbooks/", "status.json"]
    style, script = read.texts["style"], read.texts["script"]
    assert "url(" not in "".join(style) and "@import" not in "".join(style)
    assert "http" not in "".join(script)


def test_the_policy_allows_this_style_and_script_and_no_other(read: Reader) -> None:
    (style,), (script,) = read.texts["style"], read.texts["script"]
    assert assets.digest(style) in assets.POLICY
    assert assets.digest(script) in assets.POLICY
    assert "unsafe" not in assets.POLICY
    # Attributes would need their own permission.
    assert [
        a for _, attrs in read.elements for a in attrs if a == "style" or a.startswith("on")
    ] == []


def test_every_status_colour_comes_with_a_symbol() -> None:
    for name, level in (("healthy", "ok"), ("one down", "unknown"), ("half down", "bad")):
        text = render.html(PAGES[name]).decode()
        chips = re.findall(
            rf'<li class="chip {level}"><span aria-hidden="true">(.)</span> <b>', text
        )
        assert chips and set(chips) == {render.SIGNS[Level(level)]}


def test_the_verdict_comes_first_and_is_in_the_title() -> None:
    for name, title, said in (
        ("healthy", "✓ ok – blue", "Yes: a failover is possible now"),
        ("one down", "✗ NO failover – blue", "No: a failover is not possible now"),
        ("half down", "✗ BROKEN – blue", "Broken now, and no failover is possible"),
    ):
        text = render.html(PAGES[name]).decode()
        read = Reader(text.encode())
        assert read.texts["title"] == [title]
        assert "".join(read.texts["h1"]).strip() == said
        assert text.index("<h1") < text.index("<h2")


def test_zero_alerts_is_shown_only_while_a_prometheus_reports() -> None:
    quiet = render.html(made(healthy(), firing([[SWITCH]]))).decode()
    assert "Alerts firing (0)" in quiet and "None." in quiet
    unknown = render.html(made(healthy(), firing([[]]))).decode()
    assert "No Prometheus reports" in unknown
    assert "firing (0)" not in unknown and "None." not in unknown
    left = render.html(made(healthy(), firing([[alert("NodeDown", "critical", "gone")]]))).decode()
    assert "No Prometheus reports" in left and "Alerts firing (1)" in left


def test_the_page_lists_alerts_or_says_why_alerting_is_unavailable() -> None:
    text = {name: render.html(shown).decode() for name, shown in PAGES.items()}
    assert "No alerting configured." in text["healthy"]
    assert "Alerts firing (2)" in text["one down"]
    assert text["one down"].index("NodeDown") < text["one down"].index("BackupTooOld")
    assert "No Alertmanager answers, so no notifications are sent" in text["half down"]


@pytest.mark.parametrize(
    ("runbook", "shown"),
    [
        (f"{RUNBOOKS}X.md", f'<a id="runbook-0" href="{RUNBOOKS}X.md">What to do</a>'),
        ("docs/runbooks/X.md", '<a id="runbook-0" href="docs/runbooks/X.md">What to do</a>'),
        (
            "https://vip/ha/docs/runbooks/X.md",
            '<a id="runbook-0" href="docs/runbooks/X.md">What to do</a>',
        ),
        ("wiki/X.md", "What to do: <code>wiki/X.md</code>"),
        ("javascript:alert(1)", "What to do: <code>javascript:alert(1)</code>"),
        ("", "UTC</small>\n</p>"),
    ],
)
def test_an_alert_links_to_or_names_its_runbook(runbook: str, shown: str) -> None:
    alerts = firing([[alert("X", "critical", "gone", annotations={"runbook_url": runbook})]])
    assert shown in render.html(made(healthy(), alerts)).decode()


def _drills(answers: dict[str, Answer]) -> str:
    """Return the text of the page's section about drills."""
    section = (
        render.html(made(answers)).decode().split('<h2 id="drills">')[1].split("</section>")[0]
    )
    return re.sub(r"<[^>]+>", "", section.replace("</li>", "\n"))


def test_drills_are_shown_with_their_budget_and_failures_first() -> None:
    _, first, second, *others = _drills(healthy()).splitlines()
    assert first == (
        "2026-11-24 01:30 failed postgres-kill longest outage: 6.25 s (budget 5.00 s); 2 acknowledged writes lost"
    )
    assert second.endswith("failed etcd-kill longest outage: no recovery (budget 1.50 s)")
    assert "2026-11-24 02:30 passed vip-power longest outage: 0.80 s (budget 1.50 s)" in "\n".join(
        others
    )
    assert "skipped valkey-kill longest outage: nothing measured" in "\n".join(others)
    assert "passed haproxy-a failed requests: 0 (budget 0)" in "\n".join(others)


def test_the_newest_run_of_a_drill_on_any_node_is_shown() -> None:
    """n2 was down when the drill ran again."""
    newer = drill("vip-power", 60, 3.0, success=0.0, failed=1.0)
    answers = healthy() | {"n2": report("n2", drills=DRILLS), "n1": report("n1", drills=[newer])}
    assert _drills(answers).count("vip-power") == 1
    assert "failed vip-power longest outage: 3.00 s" in _drills(answers)


def test_the_page_says_when_there_is_no_drill_result() -> None:
    none: dict[str, Answer] = {name: report(name, drills=[]) for name in NODES}
    assert "No reachable node has a drill result." in _drills(none)


def test_text_from_nodes_is_html_escaped() -> None:
    evil = '<script>alert(1)</script>"&'
    answers: dict[str, Answer] = {
        **one_down(),
        "n1": evil,
        "n3": report("n3", events=[event(0, evil, evil, evil)], versions={"patroni": evil}),
    }
    text = render.html(made(answers)).decode()
    assert "<script>alert" not in text
    assert len([tag for tag, _ in Reader(text.encode()).elements if tag == "script"]) == 1


def test_the_page_stays_small_for_a_large_site_with_many_failures() -> None:
    names = [f"node-{i:02}" for i in range(24)]
    nodes = [{"name": n, "address": f"192.0.2.{i}", "groups": GROUPS} for i, n in enumerate(names)]
    events = [event(i, "warning", "check_down", "x" * 150) for i in range(25)]
    bad = {"error": "[Errno 111] Connection refused"}
    answers: dict[str, Answer] = {n: report(n, events=events, etcd=bad, minio=bad) for n in names}
    shown = page(config(nodes=nodes, node=names[0]), answers, alerting(), AT)
    assert len(render.html(shown)) < 60_000
    assert len(render.html(PAGES["half down"])) < 25_000


@pytest.mark.parametrize("name", PAGES)
def test_the_json_view_has_the_same_data_as_the_page(name: str) -> None:
    shown = PAGES[name]
    document: dict[str, Any] = json.loads(render.data(shown))
    status_data = json.loads(json.dumps(as_data(shown.cluster)))
    assert {key: document[key] for key in status_data} == status_data
    assert document["wrong_now"] == list(shown.wrong)
    assert document["alerting"]["configured"] is shown.alerting.configured
    assert len(document["events"]) == len(shown.events)
    assert [drill["drill"] for drill in document["drills"]][-1] == "etcd-kill"
