"""`LAB_NAME=demo pytest molecule/pools/tests` tests an existing lab."""

from lab_fixtures import *  # noqa: F403
