"""Run Ansible's linear strategy with fewer new processes.

Mitogen keeps one Python process on each node instead of starting one for each task. On the controller, no worker is forked for a
task that is skipped.
"""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from importlib import import_module
from types import SimpleNamespace
from typing import Any, NoReturn
from unittest.mock import patch

from ansible.executor.task_executor import TaskExecutor
from ansible.executor.task_queue_manager import FinalQueue
from ansible.plugins.loader import get_plugin_loader_namespace, lookup_loader
from ansible.plugins.strategy.linear import StrategyModule as Linear
from ansible.release import __version__ as ansible_version
from ansible.utils.display import Display

DOCUMENTATION = """
name: accelerated
short_description: The linear strategy through Mitogen, with a fallback
description:
  - Falls back to the plain linear strategy, with a warning, where Mitogen is missing, is not tested with this ansible-core,
    or lacks the become method of a host.
  - Set ANSIBLE_STRATEGY=linear to turn it off.
"""

TESTED = "2.19"
"""Both mixins rely on ansible-core's internals. Mitogen does not refuse a release that it does not know."""
BECOME_METHODS = frozenset({"sudo", "su", "doas", "community.general.doas"})


def warn(reason: str) -> None:
    """Announce the fallback. Ansible prints equal warnings once."""
    Display().warning(
        f"Running without Mitogen, which is slower: {reason}. "
        "ANSIBLE_STRATEGY=linear hides this warning."
    )


class NeedsWorker(BaseException):
    """The task is not skipped, or only a worker may find that out. Ansible would turn an `Exception` into a failed task."""


def needs_worker(*_: Any, **__: Any) -> NoReturn:
    """Stop a `DryExecutor`."""
    raise NeedsWorker


class DryExecutor(TaskExecutor):  # type: ignore[misc]
    """Ansible's own executor, stopped at the first step after a true condition."""

    def _execute_internal(self, templar: Any, variables: Any) -> Any:
        self._task.post_validate = needs_worker
        return super()._execute_internal(templar, variables)


def report_of_skip(
    strategy: Any, host: Any, task: Any, task_vars: Any, play_context: Any
) -> list[Any]:
    """Return the messages that a worker would send for a skipped task, or none if the task needs a worker."""
    from ansible._internal._task import TaskContext
    from ansible.executor.task_result import _RawTaskResult

    messages: list[Any] = []
    queue = SimpleNamespace(put=messages.append)
    queue.send_callback = partial(FinalQueue.send_callback, queue)
    copy = task.copy(exclude_parent=True)
    copy._parent = task._parent
    shared = (strategy._loader, get_plugin_loader_namespace(), queue, strategy._variable_manager)
    executor = DryExecutor(host, copy, dict(task_vars), play_context.copy(), *shared)
    # A lookup may have side effects, so it must not run twice.
    without_lookups = patch.object(lookup_loader, "get", needs_worker)
    with suppress(NeedsWorker), TaskContext(copy), without_lookups:
        result = executor.run()
        if result.get("skipped") and not result.get("failed"):
            FinalQueue.send_task_result(
                queue, _RawTaskResult(host, copy, result, copy.dump_attrs())
            )
            return messages
    return []


class SkipMixin:
    """Skips tasks in the main process. They are a third of all tasks, and a fork costs more than their conditions."""

    def _queue_task(self: Any, host: Any, task: Any, task_vars: Any, play_context: Any) -> None:
        queued = {"host": host, "task": task, "task_vars": task_vars, "play_context": play_context}
        messages = report_of_skip(self, **queued) if task.when else []
        if not messages:
            super()._queue_task(**queued)  # type: ignore[misc]
            return
        self._queued_task_cache[host.name, task._uuid] = queued
        self._tqm.send_callback("v2_runner_on_start", host, task)
        self._pending_results += 1
        for message in messages:
            self._final_q.put(message)


def mixins() -> tuple[type, ...]:
    """Return the mixins that can be used, and warn if Mitogen's cannot."""
    if not ansible_version.startswith(f"{TESTED}."):
        warn(f"it is tested with ansible-core {TESTED}, and this is {ansible_version}")
        return ()
    try:
        return (SkipMixin, import_module("ansible_mitogen.strategy").StrategyMixin)
    except ImportError as error:
        warn(f"{error} (`make setup` installs it)")
        return (SkipMixin,)


class StrategyModule(*mixins(), Linear):  # type: ignore[misc]
    """Provide the strategy plugin under the class name that Ansible requires."""

    def run(self, iterator: Any, play_context: Any) -> Any:
        """Run one play."""
        methods = {
            self._variable_manager.get_vars(host=host, include_hostvars=False).get(
                "ansible_become_method", iterator._play.become_method
            )
            for host in self._inventory.get_hosts(iterator._play.hosts)
        }
        if unknown := methods - BECOME_METHODS:
            warn(f"it does not support the become method {', '.join(sorted(unknown))}")
            return Linear.run(self, iterator, play_context)
        return super().run(iterator, play_context)
