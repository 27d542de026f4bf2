"""The check before LangFlow's start asks a real Valkey with the release's client. No LangFlow starts."""

import socket
import subprocess
from contextlib import suppress
from threading import Thread

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.rig import release
from langflow_ha.dev.rig.backends import PASSWORD, Valkey
from langflow_ha.dev.rig.processes import listens, wait_for

from tests.support.rig_session import RELEASE

pytestmark = pytest.mark.rig

PING = """
import sys
from langflow_ha.node.langflow.prestart import ping_queue
try:
    ping_queue(sys.argv[1], 30)
except OSError as error:
    print("away:", error)
"""


@pytest.fixture
def _serving():
    """Replaces the fixture that starts LangFlow."""


@pytest.fixture
def valkey(tmp_path):
    server = Valkey(tmp_path / "valkey.log")
    wait_for(lambda: listens(server.port), "Valkey")
    yield server
    server.process.kill()


def ping(port: int, password: str = PASSWORD) -> str:
    url = (
        f"redis://:{password}@127.0.0.1:{port}/1?socket_connect_timeout=2&health_check_interval=15"
    )
    argv = [release.install(RELEASE) / "bin/python", "-Bc", PING, url]
    return subprocess.check_output(argv, env={"PYTHONPATH": str(ROOT / "scripts")}, text=True)


def test_the_queue_is_away_unless_it_accepts_the_password(valkey) -> None:
    assert ping(valkey.port) == ""
    refused = ping(valkey.port, "mistyped")
    assert refused.startswith("away: invalid username-password") and "mistyped" not in refused


def test_the_queue_is_away_while_the_proxy_closes_its_connections() -> None:
    with socket.create_server(("127.0.0.1", 0)) as proxy:

        def close_all() -> None:
            with suppress(OSError):
                while True:
                    proxy.accept()[0].close()

        Thread(target=close_all, daemon=True).start()
        assert ping(proxy.getsockname()[1]).startswith("away: ")
