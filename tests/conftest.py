from hypothesis import settings

from tests.support.real_postgresql import job_database, postgresql_server  # noqa: F401

# Every run tries the same examples. They have no deadline, because their time depends on the machine's load.
settings.register_profile("kit", derandomize=True, deadline=None)
settings.load_profile("kit")
