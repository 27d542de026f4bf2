"""Pure functions that plan a push."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any
from uuid import UUID

from langflow_ha.node.flows.documents import differences, normalized, variables
from langflow_ha.node.flows.model import Flow, State, Step, Tree


def steps(tree: Tree, live: Mapping[str, Flow]) -> list[Step]:
    """Compare the tree with LangFlow by flow id, listing the tree's flows first and then extra flows in its projects."""
    found = []
    for flow in tree.flows:
        before = live.get(flow.id)
        if before is None:
            found.append(Step(State.CREATE, flow, None))
            continue
        lines = differences(before.document, flow.document)
        if before.project != flow.project:
            lines.insert(0, f"project: {before.project} -> {flow.project}")
        found.append(Step(State.CHANGE if lines else State.SAME, flow, before, tuple(lines)))
    tree_ids, projects = {flow.id for flow in tree.flows}, {flow.project for flow in tree.flows}
    extra = [flow for flow in live.values() if flow.project in projects and flow.id not in tree_ids]
    return found + [
        Step(State.EXTRA, flow, flow) for flow in sorted(extra, key=lambda flow: flow.name)
    ]


def different(planned: Iterable[Step], *, prune: bool) -> int:
    """Count the flows that a push would change, including extra flows only with `prune`."""
    states = {State.CREATE, State.CHANGE} | ({State.EXTRA} if prune else set())
    return sum(step.state in states for step in planned)


def shared(flow: Flow, other: Flow) -> list[str]:
    """Return the settings that two flows share although LangFlow requires them to be unique."""
    return [
        key
        for key in ("name", "endpoint_name")
        if flow.document.get(key) and flow.document[key] == other.document.get(key)
    ]


def refusals(
    planned: Sequence[Step], live: Mapping[str, Flow], known: set[str], user: str, *, prune: bool
) -> list[str]:
    """Return the reasons why LangFlow would reject the flows or fail to run them."""
    found = []
    ours = {step.flow.id for step in planned if prune or step.state is not State.EXTRA}
    remaining = [flow for flow in live.values() if flow.id not in ours]
    changing = [step.flow for step in planned if step.state in (State.CREATE, State.CHANGE)]
    for flow in changing:
        found += [
            f"{flow.path}: LangFlow has another flow with the {key} {flow.document[key]!r} ({other.id}, project {other.project}): "
            "change that value, delete the other flow in LangFlow, or pull it into the repository"
            for other in remaining
            for key in shared(flow, other)
        ]
        for name, field in variables(flow.document).items():
            if name not in known:
                found.append(
                    f"{flow.path}: node {field.node}, field {field.name}: {user} has no global variable {name}: create it in LangFlow"
                )
    return found


def aside(flow: Flow, keys: Iterable[str]) -> Flow:
    """Return the flow with the unique settings `keys` freed for another flow (see `shared`)."""
    spare = {"name": f"{flow.name} (being replaced)", "endpoint_name": None}
    return replace(flow, document={**flow.document, **{key: spare[key] for key in keys}})


def canary_id(flow: str) -> str:
    """Return a deterministic id for a flow's canary, as a version 4 UUID because LangFlow 1.13 rejects version 5."""
    return str(UUID(bytes=hashlib.sha256(f"canary of {flow}".encode()).digest()[:16], version=4))


def canary(flow: Flow, project: str) -> Flow:
    """Return a copy that can coexist with the flow: another id and name, and no endpoint."""
    document: dict[str, Any] = normalized(flow.document)
    for key in ("endpoint_name", "mcp_enabled", "action_name", "action_description", "locked"):
        document.pop(key, None)
    document |= {"id": canary_id(flow.id), "name": f"canary of {flow.name}"}
    return replace(flow, project=project, document=document)
