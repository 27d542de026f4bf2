"""Run Ansible's linear strategy through Mitogen where possible.

Mitogen keeps one Python process on each node instead of starting one for each task. The controller also
starts no worker for a task whose condition is false.
"""

from __future__ import annotations

from copy import copy
from importlib import import_module
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.loader import action_loader, module_loader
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
"""Mitogen patches ansible-core's internals, and does not refuse a release that it does not know."""
BECOME_METHODS = frozenset({"sudo", "su", "doas", "community.general.doas"})


def warn(reason: str) -> None:
    """Announce the fallback. Ansible prints equal warnings once."""
    Display().warning(
        f"Running without Mitogen, which is slower: {reason}. "
        "ANSIBLE_STRATEGY=linear hides this warning."
    )


def remember_builtin_paths(loader: Any) -> None:
    """Search for each `ansible.builtin` plugin once. ansible-core caches only short names, and a task needs several searches."""
    search, found = loader.find_plugin_with_context, {}

    def find(name: str, *arguments: Any, **options: Any) -> Any:
        if not name.startswith("ansible.builtin."):
            return search(name, *arguments, **options)
        if (key := repr((name, arguments, options))) not in found:
            found[key] = search(name, *arguments, **options)
        return copy(found[key])

    loader.find_plugin_with_context = find


class SkipEarly(Linear):  # type: ignore[misc]
    """Skip a task without forking a worker, which costs far more than the condition. A third of site.yml's tasks are skipped."""

    def _queue_task(self, host: Any, task: Any, task_vars: Any, play_context: Any) -> None:
        from ansible.executor.task_result import _RawTaskResult

        if not (result := self._skipped_result(host, task, task_vars, play_context)):
            super()._queue_task(host, task, task_vars, play_context)
            return
        queued = {"host": host, "task": task, "task_vars": task_vars, "play_context": play_context}
        self._queued_task_cache[host.name, task._uuid] = queued
        self._tqm.send_callback("v2_runner_on_start", host, task)
        self._pending_results += 1
        with self._results_lock:
            self._results.append(_RawTaskResult(host, task, result, {}))

    def _skipped_result(
        self, host: Any, task: Any, task_vars: Any, play_context: Any
    ) -> dict[str, Any] | None:
        """Return the result that a worker would report for a false condition, or None if the task needs a worker."""
        from ansible._internal._templating._engine import TemplateEngine

        # The variables of loops and of delegation exist only in a worker.
        if not task.when or task.loop is not None or task.delegate_to:
            return None
        search_path = [*task.get_search_path(), self._loader.get_basedir()]
        variables = {**task_vars, "ansible_search_path": search_path}
        templar = TemplateEngine(loader=self._loader, variables=variables)
        result = {"changed": False, "skipped": True, "skip_reason": "Conditional result was False"}
        try:
            connection = play_context.set_task_and_variable_override(task, variables, templar)
            connection.post_validate(templar)
            connection.remote_addr = connection.remote_addr or host.address
            connection.update_vars(variables)
            if task._resolve_conditional(task.when, variables, result_context=result):
                return None
        except AnsibleError:
            # The worker meets the same error and fails the task.
            return None
        # An omitted no_log changes the task, which the hosts share.
        copy(task).update_result_no_log(templar, result)
        return result


def mixins() -> tuple[type, ...]:
    """Set up the speed-ups that depend on ansible-core's internals and return their classes, or warn and return none."""
    if not ansible_version.startswith(f"{TESTED}."):
        warn(f"it is tested with ansible-core {TESTED}, and this is {ansible_version}")
        return ()
    try:
        mitogen = import_module("ansible_mitogen.strategy")
    except ImportError as error:
        warn(f"{error} (`make setup` installs it)")
        return ()
    # Mitogen's own policy reserves CPUs. With two, it pins the controller and all workers to the same one.
    affinity: Any = import_module("ansible_mitogen.affinity")
    affinity.policy = affinity.Policy()
    remember_builtin_paths(action_loader)
    remember_builtin_paths(module_loader)
    return (mitogen.StrategyMixin, SkipEarly)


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
