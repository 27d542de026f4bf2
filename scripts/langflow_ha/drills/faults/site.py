"""Faults of the site's monitoring services."""

from __future__ import annotations

from langflow_ha.drills.faults.script import Fault

_UNITS = (
    "prometheus",
    "langflow-ha-prometheus-long",
    "prometheus-alertmanager",
    "langflow-ha-log-gate",
    "langflow-ha-log-store",
    "langflow-ha-traces",
)
"""A site may run only some of these units."""
_WATCHING = " ".join(f"{unit}.service" for unit in _UNITS)
_STOPPED = "$DIRECTORY/watching_stopped.units"

FAULTS: tuple[Fault, ...] = (
    Fault(
        "watching_stopped",
        f"systemctl list-units --state=active --plain --no-legend {_WATCHING} | cut -d' ' -f1 > {_STOPPED}\n"
        f"systemctl stop $(cat {_STOPPED})",
        f"test ! -s {_STOPPED} || systemctl start --no-block $(cat {_STOPPED})\nrm -f {_STOPPED}",
    ),
)
