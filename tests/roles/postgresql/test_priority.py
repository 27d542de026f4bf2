"""Patroni runs at a higher CPU priority than the PostgreSQL that it starts."""

import os
import re
import runpy

from langflow_ha import ROOT

ROLE = ROOT / "roles/postgresql"


def test_postgresql_does_not_inherit_patronis_priority(monkeypatch):
    steps = []
    monkeypatch.setattr(os, "nice", steps.append)
    runpy.run_module("langflow_ha.node.patroni.start", run_name="__mp_main__")
    (raised,) = re.findall(r"^Nice=-(\d+)$", (ROLE / "templates/unit.conf.j2").read_text(), re.M)
    assert steps == [int(raised)]
