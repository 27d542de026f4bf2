"""`LAB_NAME=demo UPGRADE_TO=VERSION pytest -s molecule/offlineupgrade/tests` upgrades an existing lab."""

from lab_fixtures import *  # noqa: F403
