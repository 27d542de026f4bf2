"""`LAB_NAME=molecule-tenantsites pytest molecule/tenantsites/tests` tests an existing lab."""

from lab_fixtures import *  # noqa: F403
from lab_pair import sites  # noqa: F401
