import gc
import os
from functools import cache
from socketserver import BaseServer

import httpx
import yaml
from hypothesis import settings

from tests.support import quick_yaml
from tests.support.real_postgresql import job_database, postgresql_server  # noqa: F401

# Every run tries the same examples. They have no deadline, because their time depends on the machine's load.
settings.register_profile("kit", derandomize=True, deadline=None)
settings.load_profile("kit")

# A stub server's shutdown() waits for the next poll, by default for up to 0.5 s.
BaseServer.serve_forever.__defaults__ = (0.05,)

yaml.load = quick_yaml.load


@cache
def _default_context(trust_env, *_environment):
    return httpx.create_ssl_context(trust_env=trust_env)


def _ssl_context(verify, cert, trust_env):
    """Each `httpx.get` loads the public CAs. While a test polls for a server, that takes half a core."""
    if verify is True and not cert:
        return _default_context(trust_env, *map(os.environ.get, ("SSL_CERT_FILE", "SSL_CERT_DIR")))
    return httpx.create_ssl_context(verify, cert, trust_env)


httpx._transports.default.create_ssl_context = _ssl_context


def pytest_collection_finish():
    """Keep the garbage collector from scanning the collected tests again and again."""
    gc.freeze()
