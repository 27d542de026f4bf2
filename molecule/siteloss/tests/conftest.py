"""`LAB_NAME=molecule-siteloss pytest -s molecule/siteloss/tests` tests an existing lab. Either site may be the writer."""

from lab_fixtures import *  # noqa: F403
from lab_pair import pair, sites  # noqa: F401
