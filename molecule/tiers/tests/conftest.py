from lab_fixtures import *  # noqa: F403
