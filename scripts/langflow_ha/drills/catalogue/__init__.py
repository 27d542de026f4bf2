"""The drills as data, one module per area.

To add a drill, add an entry here and a row to "The catalogue" in `docs/drills.md`.
A new fault goes in `faults/`. The budgets are the kit's own targets.
"""

from __future__ import annotations

from langflow_ha.drills.catalogue import (
    database,
    edge,
    kernel,
    langflow,
    queue,
    safety,
    site,
    store,
    two_sites,
    users,
)
from langflow_ha.drills.catalogue.classes import ALL, QUEUE, WIDE
from langflow_ha.drills.model import Drill

__all__ = ["ALL", "CATALOGUE", "KNOWN", "PROFILES", "QUEUE", "WIDE", "chosen"]

PROFILES = ("short", "full", "kernel", two_sites.PROFILE)
"""`kernel` holds the drills that most labs would skip, because their nodes share a kernel. `sites` needs two sites."""

CATALOGUE: tuple[Drill, ...] = tuple(
    drill
    for section in (site, edge, langflow, database, safety, queue, store, kernel, users)
    for drill in section.DRILLS
)
"""In execution order: the control run and site-wide drills first, then the load balancers. The careless flow is last, because its runs outlive it."""
KNOWN = (*CATALOGUE, *two_sites.DRILLS)
"""The drills of one site, then those of a pair of sites."""


def chosen(ids: list[str], profile: str) -> tuple[Drill, ...]:
    """Return the drills with these ids, or those of a profile; `full` includes `short`, the others stand alone.

    Raises KeyError with the unknown id.
    """
    known = {drill.id: drill for drill in KNOWN}
    if ids:
        return tuple(known[id_] for id_ in ids)
    profiles = ("short", "full") if profile == "full" else (profile,)
    return tuple(drill for drill in KNOWN if drill.profile in profiles)
