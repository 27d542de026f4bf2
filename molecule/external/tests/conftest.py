"""`LAB_NAME=molecule-external pytest -s molecule/external/tests` tests an existing lab. Each test also runs alone."""

from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
