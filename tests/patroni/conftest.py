import tempfile
from contextlib import ExitStack
from pathlib import Path
from types import SimpleNamespace

import pytest
from langflow_ha.dev.rig.backends import installation

from tests.support.node import packed
from tests.support.real_patroni import PINS, PYTHON, RELEASES, Etcd, Member, Relay, install


@pytest.fixture(scope="session")
def programs():
    """The kit's archive and Patroni's dependencies, where PostgreSQL's user can read them."""
    with tempfile.TemporaryDirectory() as name:
        Path(name).chmod(0o755)
        packed(Path(name))
        install((PINS / "requirements.txt").read_text(), Path(name, "dependencies"))
        yield Path(name)


@pytest.fixture(scope="session", params=RELEASES)
def release(request, programs):
    install(RELEASES[request.param], programs / request.param)
    return programs / request.param


@pytest.fixture(params=[True, False], ids=["corrected", "stock"])
def corrected(request):
    return request.param


@pytest.fixture
def site(programs, release, corrected):
    with ExitStack() as stack:
        options = stack.enter_context(installation())
        home = Path(options["cwd"])
        options["env"]["PYTHONPATH"] = f"{release}:{programs}/dependencies"
        stack.callback(lambda: [print(log.read_text()) for log in home.glob("n?.log")])
        etcd = Etcd(home)
        stack.callback(etcd.process.kill)
        etcd.wait()
        relay = stack.enter_context(Relay(etcd))
        stack.callback(relay.shutdown)
        command = [PYTHON, programs / "langflow-ha-node" if corrected else "-m", "patroni"]

        def start(name, **settings):
            member = Member(name, command, relay.server_address[1], options, settings)
            stack.callback(member.kill)
            return member

        yield SimpleNamespace(etcd=etcd, relay=relay, start=start)
