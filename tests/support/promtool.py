"""Finds promtool, amtool and Alertmanager. Tests fail instead of skipping when they are missing."""

from __future__ import annotations

import shutil

from langflow_ha import ROOT

_UNPACKED = ROOT / ".cache/prometheus/usr/bin"


def _found(program: str) -> str:
    if here := shutil.which(program):
        return here
    # `make setup` creates this path. If it is missing, the error names it.
    return str(_UNPACKED / program)


PROMTOOL = _found("promtool")
AMTOOL = _found("amtool")
ALERTMANAGER = _found("prometheus-alertmanager")
PROMETHEUS = _found("prometheus")
