"""A route of LangFlow's is either used by a feature test, or listed in excluded/ with the reason."""

from pathlib import Path

import pytest
import yaml
from langflow_ha.controller.bundle.langflow import VERSION
from langflow_ha.inside.supervisor.relay import RUNS

from tests.support.run_routes import BUILDS, NOT_RELAYED, RELAYED

AT_LEAST = 226


def excluded():
    files = (Path(__file__).parent / "excluded").glob("*.yml")
    return {
        route
        for f in files
        for listed in yaml.safe_load(f.read_text()).values()
        for route in listed
    }


def test_each_route_is_used_or_excluded(after_all_tests, site):
    routes, served = site.routes.all(), site.routes.served()
    print(f"{len(served)} of {len(routes)} routes were used")
    assert sorted(routes - served - excluded()) == [], "test these routes, or exclude them"
    assert len(served) >= AT_LEAST


def test_the_relay_is_tested_for_each_route_of_a_run(site):
    posts = {route.removeprefix("POST ") for route in site.routes.all()}
    runs = {route for route in posts if RUNS.match(route)}
    assert runs == {*RELAYED, *BUILDS, *NOT_RELAYED}, "update tests/support/run_routes.py"


@pytest.mark.kit
def test_no_exclusion_is_stale(site):
    assert sorted(excluded() & site.routes.served()) == [], "a test uses these routes"
    # The lists may name routes that only other releases have.
    if site.rig.version == VERSION:
        assert sorted(excluded() - site.routes.all()) == [], "LangFlow lacks these routes"
