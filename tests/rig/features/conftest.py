"""The feature tests use one site with default settings, as its users do. These fixtures replace those of the parent."""

from pathlib import Path

import pytest
from langflow_ha.dev.rig import default_site
from langflow_ha.dev.rig.kit import STOCK

from tests.support.rig_session import CHOICE, KIT, showing_log

HERE = Path(__file__).parent


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(items):
    """Every feature test is a core test of the rig."""
    for test in items:
        if test.path.is_relative_to(HERE):
            test.add_marker("rig")
            test.add_marker("core")
            if KIT == STOCK and (
                test.get_closest_marker("kit") or test.get_closest_marker("patch")
            ):
                test.add_marker(pytest.mark.xfail(reason="needs the kit"))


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
