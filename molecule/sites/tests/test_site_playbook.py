"""`site.yml` never undoes a promotion."""

from __future__ import annotations

import os
import re

import pytest
from lab_pair import Pair
from langflow_ha import ROOT
from langflow_ha.controller.site.remote import execute
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio


async def test_it_changes_nothing_at_either_site_after_a_promotion(pair: Pair) -> None:
    writer, standby = await pair.states()
    if writer.site is pair.sites[0]:
        await pair.run("switchover", standby)
        await pair.healthy()
    environment = [f"ANSIBLE_CONFIG={ROOT}/ansible.cfg", "ANSIBLE_FORCE_COLOR=0"]
    environment.append(f"ANSIBLE_VAULT_PASSWORD_FILE={pair.lab.vault_password_file}")
    for site in pair.sites:
        playbook = [tool("ansible-playbook"), "-i", site.inventory, ROOT / "playbooks/site.yml"]
        done = await execute(["env", *environment, *map(os.fspath, playbook)], timeout=3600)
        assert done.code == 0, done.stdout[-5000:] + done.stderr
        changes = re.findall(r"^TASK \[(.*)\].*\n(?:.+\n)*?changed:", done.stdout, re.MULTILINE)
        assert set(re.findall(r"changed=(\d+)", done.stdout)) == {"0"}, changes
    assert (await pair.healthy())[0].site is pair.sites[1]
