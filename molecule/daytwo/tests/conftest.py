"""`LAB_NAME=demo pytest molecule/daytwo/tests` tests an existing lab, and leaves it with the new settings."""

from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
