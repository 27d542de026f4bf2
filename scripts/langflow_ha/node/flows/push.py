"""Push the tree's flows to LangFlow, and roll back if one fails to run."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager

from langflow_ha.node.flows.api import Langflow, afterwards
from langflow_ha.node.flows.model import Flow, FlowsError, State, Step, Tree
from langflow_ha.node.flows.plan import aside, canary, shared

Log = Callable[[str], None]


def try_out(langflow: Langflow, key: str, tree: Tree, flow: Flow, as_: Flow, log: Log) -> None:
    """Run the smoke test on a flow or its canary, and raise FlowsError if it fails."""
    smoke = tree.smoke(flow)
    if smoke.skip:
        log(f"smoke test skipped by smoke.toml: {as_.name}")
        return
    started = time.monotonic()
    try:
        answer = langflow.run(as_.id, key, smoke.input, smoke.timeout)
    except FlowsError as error:
        raise FlowsError(f"{flow.path}: {as_.name!r} does not run: {error}") from error
    if not re.search(smoke.expect, answer):
        raise FlowsError(
            f"{flow.path}: {as_.name!r} ran, but {smoke.expect!r} is not in its answer: {answer[:400]}"
        )
    log(f"runs, {time.monotonic() - started:.1f} s: {as_.name}")


@contextmanager
def _canaries(langflow: Langflow, project: str) -> Iterator[str]:
    """Provide a temporary project for canaries, which is deleted afterwards with its contents."""
    for identity, name in langflow.projects().items():
        if name == project:
            langflow.remove_project(identity)
    project_id = langflow.make_project(project)
    with afterwards(lambda: langflow.remove_project(project_id)):
        yield project_id


def _rehearse(
    langflow: Langflow, key: str, tree: Tree, changes: Sequence[Flow], project: str, log: Log
) -> None:
    with _canaries(langflow, project) as place:
        for flow in changes:
            copy = canary(flow, project)
            langflow.put(copy, place)
            try_out(langflow, key, tree, flow, copy, log)


class _Flows:
    """LangFlow's flows during a push, tracked for rollback."""

    def __init__(self, langflow: Langflow, before: Iterable[Flow]) -> None:
        self._langflow = langflow
        self._projects = {name: identity for identity, name in langflow.projects().items()}
        self._before = {flow.id: flow for flow in before}
        self._now = dict(self._before)

    def put(self, flow: Flow) -> None:
        """Create or replace a flow, after freeing its name and endpoint if another flow has them."""
        for other in list(self._now.values()):
            if other.id != flow.id and (keys := shared(flow, other)):
                self._put(aside(other, keys))
        self._put(flow)

    def _put(self, flow: Flow) -> None:
        if flow.project not in self._projects:
            self._projects[flow.project] = self._langflow.make_project(flow.project)
        before = self._now.get(flow.id)
        # Record the change first, because a failed request may still have taken effect.
        self._now[flow.id] = flow
        self._langflow.put(flow, self._projects[flow.project], before)

    def put_back(self, log: Log) -> None:
        """Roll back all changed flows in reverse order, and raise FlowsError for those that fail."""
        errors = []
        for flow in reversed(list(self._now.values())):
            before = self._before.get(flow.id)
            if flow is before:
                continue
            try:
                if before:
                    self.put(before)
                else:
                    self._langflow.remove(flow.id)
                    del self._now[flow.id]
                log(f"put back: {(before or flow).name}")
            except FlowsError as error:
                errors.append(f"{(before or flow).name}: {error}")
        if errors:
            raise FlowsError("\n".join(errors))


def push(
    langflow: Langflow,
    tree: Tree,
    planned: Sequence[Step],
    project: str,
    *,
    prune: bool,
    log: Log,
) -> None:
    """Test every changed flow as a canary in `project`, then push and test each flow, then prune.

    If a flow fails, all pushed flows are rolled back and FlowsError is raised.
    """
    changes = [step.flow for step in planned if step.state in (State.CREATE, State.CHANGE)]
    extras = [step.flow for step in planned if step.state is State.EXTRA] if prune else []
    with langflow.api_key() as key:
        if changes:
            _rehearse(langflow, key, tree, changes, project, log)
        flows = _Flows(langflow, (step.before for step in planned if step.before))
        try:
            for flow in changes:
                flows.put(flow)
                try_out(langflow, key, tree, flow, flow, log)
        except FlowsError as error:
            try:
                flows.put_back(log)
            except FlowsError as second:
                raise FlowsError(
                    f"{error}\nand the rollback failed: {second}. Once LangFlow answers, push the previous commit"
                ) from error
            raise
    for flow in extras:
        langflow.remove(flow.id)
        log(f"removed: {flow.name}")
