"""Decide what a user may do with a flow or a project. Pure."""

from collections.abc import Iterable
from enum import IntEnum
from typing import NamedTuple
from uuid import UUID

from langflow_ha.inside.state.shares import LEVELS


class Level(IntEnum):
    """Each includes those before it."""

    NONE = 0
    VIEW = 1
    RUN = 2
    EDIT = 3


_ON_A_FLOW = {"read": Level.VIEW, "execute": Level.RUN, "write": Level.EDIT}


class Place(NamedTuple):
    """A flow or a project. LangFlow's own examples have no `owner`."""

    kind: str
    id: UUID
    owner: UUID | None
    project: UUID | None
    public: bool = False


class Grants:
    """What others have shared with one user."""

    def __init__(self, user: UUID, shares: Iterable[tuple[str, UUID, UUID | None, str]]) -> None:
        """Each share has a kind, an ID, a project and LangFlow's name of the level."""
        self.user = user
        self.flows: dict[UUID, Level] = {}
        self.projects: dict[UUID | None, Level] = {}
        self.listed: set[UUID] = set()
        """The editor finds a flow only in its project, so the project of a shared flow is listed too."""
        for kind, id_, project, stored in shares:
            level = Level[LEVELS[stored].upper()]
            if kind == "flow":
                self.flows[id_] = max(level, self.flows.get(id_, level))
            else:
                self.projects[id_] = max(level, self.projects.get(id_, level))
            if project:
                self.listed.add(project)

    def shares(self, place: Place) -> bool:
        """Tell whether somebody else's flow or project is shared with the user."""
        return place.owner not in (None, self.user) and self.allows(place, "read")

    def allows(self, place: Place, action: str) -> bool:
        """An unknown action is the owner's alone."""
        if place.owner == self.user:
            return True
        if place.owner is None:
            return action == "read"
        of_project = self.projects.get(place.project, Level.NONE)
        if place.kind == "project":
            listed = action == "read" and place.id in self.listed
            return listed or (action == "create" and of_project is Level.EDIT)
        if action == "delete":
            return of_project is Level.EDIT
        level = max(of_project, self.flows.get(place.id, Level.NONE))
        granted = action in _ON_A_FLOW and level >= _ON_A_FLOW[action]
        return granted or (action == "execute" and place.public)
