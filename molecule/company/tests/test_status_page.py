"""The status page through the VIP: plots of real runs, with two, one and no Prometheus."""

from __future__ import annotations

import re
import ssl
import subprocess
import time
from collections.abc import Callable, Iterator
from html import escape

import httpx
import pytest
from lab_fixtures import until
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.api.flows import echo

UNAVAILABLE = "Prometheus is unavailable"


@pytest.fixture(scope="module")
def page(site: Site) -> Iterator[Callable[[], str]]:
    """Returns the page's current HTML."""
    assert site.lab
    command = [tool("langflow-ha"), "secrets", "show", "status_page", "-i", str(site.inventory)]
    command += ["--vault-password-file", str(site.lab / "vault-password")]
    password = subprocess.run(command, capture_output=True, text=True, check=True).stdout.strip()
    trusted = ssl.create_default_context(cafile=site.ca_file)
    with httpx.Client(
        verify=trusted, auth=("operator", password), trust_env=False, timeout=30
    ) as client:
        yield lambda: client.get(f"{site.url}/ha/").raise_for_status().text


@pytest.mark.anyio
async def test_real_runs_appear_in_the_plots(
    page: Callable[[], str], user: Client, code: str
) -> None:
    name = f"<i>{code}</i> & co"
    flow = await user.add({"name": name, "data": echo()["data"]})
    try:
        deadline = time.monotonic() + 115
        # Latency needs runs in two scrapes, so keep running the flow.
        while not re.search(r"Run latency: median at most [\d.]+ s", text := page()) or (
            escape(name) not in text and not five_busier_flows(text)
        ):
            assert time.monotonic() < deadline, text.partition('id="traffic"')[2][:3000]
            await user.run(flow, code)
            time.sleep(1)
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
    assert name not in text
    peaks = re.findall(r"Runs per second: all at most ([\d.]+)", text)
    assert peaks and float(peaks[0]) > 0
    assert "Failed and shed requests per second: failed (5xx) at most" in text
    until(lambda: page().count('role="img"') == 6, "the plots of both windows", 30)


def five_busier_flows(text: str) -> bool:
    """Return whether earlier tests have filled the hour's list of the busiest flows."""
    return text.partition("Busiest flows")[2].partition("</figure>")[0].count("<bdi") == 5


def test_the_page_answers_with_one_prometheus_and_with_none(
    page: Callable[[], str], site: Site, on: Callable[..., str]
) -> None:
    first, *others = monitoring = [
        n.inventory_name or n.name for n in site.nodes if "monitoring" in n.groups
    ]
    assert others, "this test needs two monitoring nodes"

    def updated() -> str:
        return "".join(re.findall(r"Last hour <[^>]*>until (\d\d:\d\d)", page()))

    try:
        on(first, "systemctl stop prometheus")
        stopped = time.strftime("%H:%M", time.gmtime())
        before = updated()
        until(lambda: updated() not in ("", before, stopped), "plots from the second one", 120)
        assert UNAVAILABLE not in page()
        for node in others:
            on(node, "systemctl stop prometheus")
        until(lambda: UNAVAILABLE in page(), "the page to notice", 60)
        assert "LangFlows ready" in page()
    finally:
        for node in monitoring:
            on(node, "systemctl start prometheus")
    until(lambda: UNAVAILABLE not in page(), "the plots to return", 90)


def test_a_drill_appears_under_last_drills(page: Callable[[], str], site: Site) -> None:
    drill = [tool("langflow-ha"), "drill", "run", "--lab", site.name, "--drill", "haproxy-kill"]
    done = subprocess.run([*drill, "--safety-only"], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    until(lambda: "haproxy-kill" in page().partition("Last drills")[2], "the drill's row", 120)
