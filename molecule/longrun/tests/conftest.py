"""`LAB_NAME=demo pytest molecule/longrun/tests` tests an existing lab."""

from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
