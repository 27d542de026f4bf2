from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
