"""Flows and their verdicts."""

from typing import Literal, NamedTuple

Status = Literal["stops", "unchecked", "broken", "updated", "fine"]


class Flow(NamedTuple):
    """A stored flow, without its graph."""

    id: str
    name: str
    owner: str
    superuser: bool


class Verdict(NamedTuple):
    """What a release does with a flow."""

    status: Status
    reason: str = ""


class ReportError(Exception):
    """No report is possible; the message says why."""
