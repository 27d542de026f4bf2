"""The feature tests use one site with default settings, as its users do. These fixtures replace those of the parent."""

import json
from pathlib import Path

import pytest
from langflow_ha.dev.rig import default_site
from langflow_ha.dev.rig.kit import STOCK

from tests.support.rig_commands import commands
from tests.support.rig_session import CHOICE, KIT, showing_log

HERE = Path(__file__).parent
BROWSER = HERE / "test_browser.py"
COLLECTED, LEFT_OUT = pytest.StashKey[set](), pytest.StashKey[list]()


def _is_core(test):
    """A site that tries a release need not have Chromium, and a renamed button must not stop its upgrade."""
    return not test.get_closest_marker("slow") and test.path != BROWSER


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    """Most feature tests are core tests of the rig. The test of the routes comes last."""
    config.stash[COLLECTED] = {test.path for test in items}
    items.sort(key=lambda test: test.path == HERE / "test_routes.py")
    for test in items:
        if test.path.is_relative_to(HERE):
            test.add_marker("rig")
            if _is_core(test):
                test.add_marker("core")
            if KIT == STOCK and (
                test.get_closest_marker("kit") or test.get_closest_marker("patch")
            ):
                test.add_marker(pytest.mark.xfail(reason="needs the kit"))


def pytest_deselected(items):
    for test in items:
        _leave_out(test)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if not report.passed:
        _leave_out(item)
    return report


def _leave_out(test):
    needed = test.path.name != "test_routes.py" and _is_core(test)
    if needed and test.path.is_relative_to(HERE):
        test.config.stash.setdefault(LEFT_OUT, []).append(test.name)


@pytest.fixture
def after_all_tests(request):
    """Skip unless each core feature test was chosen and has passed."""
    files = set(HERE.glob("test_*.py")) - {BROWSER} - request.config.stash[COLLECTED]
    single = [name for name in request.config.args if "::" in name]
    if missing := [*(f.name for f in files), *single, *request.config.stash.get(LEFT_OUT, [])]:
        pytest.skip(f"needs all feature tests to pass first, and lacks {missing[:3]}")


@pytest.fixture(scope="session")
def site():
    with default_site.running(*CHOICE) as site:
        site.routes.forget_requests()
        yield site


@pytest.fixture(scope="session")
def rig(site):
    return site.rig


@pytest.fixture
def n1(site):
    return site.nodes[0]


@pytest.fixture
def n2(site):
    return site.nodes[1]


@pytest.fixture
def command(site, monkeypatch):
    return commands(site.nodes, monkeypatch)


@pytest.fixture
def ask(command):
    def rows(line):
        (found,) = json.loads(command(f"{line} --json")).values()
        return found

    return rows


@pytest.fixture(scope="session")
def admin(site):
    return site.admin


@pytest.fixture(scope="session")
def alice(site):
    return site.add_user()


@pytest.fixture(scope="session")
def bob(site):
    return site.add_user()


@pytest.fixture(scope="session")
def _model(site):
    """The fixture `model` is the site's here."""
    return site.model


@pytest.fixture(autouse=True)
def _serving(site):
    """Show the nodes' logs of a test that fails."""
    with showing_log(site.nodes[0]), showing_log(site.nodes[1]):
        yield
    site.rig.gates.open_all()
