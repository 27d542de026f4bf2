"""`LAB_NAME=demo pytest molecule/company/tests` tests an existing lab."""

from lab_fixtures import *  # noqa: F403
