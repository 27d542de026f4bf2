"""Two rigs for all tests outside features/. CONTRIBUTING.md lists the variables that choose their release and their patches."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, nullcontext

import pytest
from langflow_ha.dev.rig.site import running
from packaging.version import Version

from tests.support.rig_session import CHOICE, RELEASE, showing_log
from tests.support.rig_special import SpecialSite

LIMITS = {
    "langflow_component_cpu_seconds": 4,
    "langflow_run_memory_megabytes": 400,
    "langflow_repeat_policy": "without_side_effects",
}
# Knowledge bases in local files, because this rig's PostgreSQL has no pgvector.
ENVIRONMENT = {
    "LANGFLOW_TRIGGER_DISPATCHER_POLL_INTERVAL_S": "0.5",
    "LANGFLOW_TRIGGER_LEASE_TTL_S": "4",
    "LANGFLOW_FS_FLOWS_POLLING_INTERVAL": "300",
    "LANGFLOW_KNOWLEDGE_BASES_DIR": "knowledge",
    "PGVECTOR_CONNECTION_STRING": "",
    # In the node's directory, for CAs that a test adds.
    "SSL_CERT_DIR": "trusted",
    "LANGFLOW_HA_MEMORY_MARKER": "memory-high",
}


@pytest.fixture(scope="session")
def _rigs(request):
    """The second rig starts in the background, and only if a chosen test needs it."""
    needed = {name for test in request.session.items for name in test.fixturenames}
    with running(*CHOICE) as first, ExitStack() as cleanup, ThreadPoolExecutor() as background:
        node, second = first.add_node(langflow_extra_environment=ENVIRONMENT, **LIMITS), None
        if "special" in needed:
            site = SpecialSite(cleanup.enter_context(running(*CHOICE)), cleanup)
            second = background.submit(site.start, after_earlier_kit="rollout" in needed)
        node.ready()
        yield first, second


@pytest.fixture(scope="session")
def rig(_rigs):
    return _rigs[0]


@pytest.fixture
def special(_rigs):
    site = _rigs[1].result()
    with showing_log(site.node), showing_log(site.old) if site.old else nullcontext():
        yield site
    site.rig.gates.open_all()


@pytest.fixture
def node(rig):
    return rig.nodes[0]


@pytest.fixture(scope="session")
def alice(rig):
    return rig.add_user()


@pytest.fixture(scope="session")
def bob(rig):
    return rig.add_user()


@pytest.fixture(scope="session")
def _model(rig, alice):
    return rig.add_model(alice)


@pytest.fixture
def model(_model):
    """Alice's model, with an open gate."""
    answer = _model.answer
    _model.requests.clear()
    yield _model
    _model.open().answer = answer


@pytest.fixture
def gate(rig):
    return rig.gates.new()


@pytest.fixture
def since_1_13():
    if Version(RELEASE) < Version("1.13.dev0"):
        pytest.skip(f"LangFlow {RELEASE} lacks the feature")


@pytest.fixture(autouse=True)
def _serving(rig):
    """Start each test with a node that serves, and show the node's log of a test that fails."""
    with showing_log(rig.nodes[0].ready()):
        yield
    rig.gates.open_all()
