"""Run Ansible's linear strategy through Mitogen where possible.

Mitogen keeps one Python process on each node instead of starting one for each task.
"""

from __future__ import annotations

from importlib import import_module
from typing import Any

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


def mixins() -> tuple[type, ...]:
    """Set up Mitogen and return its strategy class, or warn and return none."""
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
    return (mitogen.StrategyMixin,)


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
