"""`LAB_NAME=molecule-sitesdaytwo pytest -s molecule/sitesdaytwo/tests` tests an existing lab. Either site may be the writer.

The upgrade test needs the older LangFlow, so it passes only once per lab.
"""

from __future__ import annotations

import pytest
from lab_fixtures import *  # noqa: F403
from lab_pair import Pair
from langflow_ha.dev.lab.model import Lab


@pytest.fixture
async def pair(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> Pair:
    """Two healthy sites. The inventories are read for each test, because a rotation changes the superuser's password."""
    # rotate_secrets.yml needs it to delete the previous values from the vault.
    monkeypatch.setenv("ANSIBLE_VAULT_PASSWORD_FILE", str(lab.vault_password_file))
    made = Pair.of(lab)
    await made.healthy()
    return made
