"""The scripts that inject and revert faults, with one module per section of the catalogue."""

from __future__ import annotations

from langflow_ha.drills.faults import (
    database,
    edge,
    host,
    kernel,
    langflow,
    queue,
    site,
    store,
)
from langflow_ha.drills.faults.prepare import PREPARATIONS, PREPARE_S
from langflow_ha.drills.faults.script import (
    Around,
    Fault,
    active_script,
    injection_script,
    undo_file,
    undo_script,
)

__all__ = [
    "FAULTS",
    "PREPARATIONS",
    "PREPARE_S",
    "Around",
    "Fault",
    "active_script",
    "injection_script",
    "undo_file",
    "undo_script",
]

FAULTS: dict[str, Fault] = {
    fault.id: fault
    for section in (host, edge, langflow, database, queue, store, site, kernel)
    for fault in section.FAULTS
}
