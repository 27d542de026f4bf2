import gc
from socketserver import BaseServer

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


def pytest_collection_finish():
    """Keep the garbage collector from scanning the collected tests again and again."""
    gc.freeze()
