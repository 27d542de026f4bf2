"""The first run, on the old release, saves an ordinary user's flow. It must work after every later step."""

from __future__ import annotations

import asyncio

import lab_saved_flow
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab.model import Lab


def test_an_ordinary_users_flow_and_file_work_on_every_node(lab: Lab) -> None:
    site = load_site(lab=lab.name)
    if not (lab.directory / lab_saved_flow.RECORD).exists():
        asyncio.run(lab_saved_flow.save(site, lab.directory))
    asyncio.run(lab_saved_flow.check(site, lab.directory))
