"""`LAB_NAME=molecule-witness pytest -s molecule/witness/tests` tests an existing lab. Either site may be the writer."""

from lab_fixtures import *  # noqa: F403
from lab_pair import pair, sites  # noqa: F401
