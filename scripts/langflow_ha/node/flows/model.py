"""Data types shared by this package's modules."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

Document = Mapping[str, Any]
"""A flow in the format of LangFlow's API."""


class FlowsError(Exception):
    """An operation failed; the message names the flow and the fix."""


@dataclass(frozen=True, slots=True)
class Flow:
    """One flow, in the tree or in LangFlow. `path` is `<project>/<file>`, or "" for one that is only in LangFlow."""

    path: str
    project: str
    document: Document

    @property
    def id(self) -> str:
        return str(self.document["id"])

    @property
    def name(self) -> str:
        return str(self.document["name"])


@dataclass(frozen=True, slots=True)
class Smoke:
    """A flow's smoke test: one run with `input`, whose output must match the regular expression `expect`."""

    input: str = "ping"
    expect: str = ""
    skip: bool = False
    timeout: float = 120.0
    """Seconds."""


@dataclass(frozen=True, slots=True)
class Tree:
    """A validated directory of flows."""

    flows: tuple[Flow, ...]
    smokes: Mapping[str, Smoke]
    """By path without `.json`."""

    def smoke(self, flow: Flow) -> Smoke:
        """Return this flow's smoke test."""
        return self.smokes.get(flow.path.removesuffix(".json"), Smoke())


class State(StrEnum):
    """A flow of the tree compared with LangFlow's."""

    SAME = "same"
    CREATE = "create"
    CHANGE = "change"
    EXTRA = "extra"
    """The flow exists only in LangFlow, in a project that the tree manages."""


@dataclass(frozen=True, slots=True)
class Step:
    """What a push would do to one flow."""

    state: State
    flow: Flow
    before: Flow | None
    differences: tuple[str, ...] = ()
    """One line per difference, never with the value of a secret field."""
