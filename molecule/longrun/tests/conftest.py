"""`LAB_NAME=demo pytest molecule/longrun/tests` tests an existing lab."""

from lab_fixtures import *  # noqa: F403
